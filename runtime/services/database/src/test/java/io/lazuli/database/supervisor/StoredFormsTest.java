package io.lazuli.database.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Event;
import io.lazuli.kernel.files.ChecksummedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a release has stored stays readable. {@code stored-forms.txt} only gets more lines. */
class StoredFormsTest {

    private static final Path FILE = Path.of("src/test/resources/stored-forms.txt");
    private static final String COPY = "copy";

    @Test
    void eventsAndSnapshotsKeepTheirForms() throws IOException {
        StoredSerializer serializer = new StoredSerializer();
        DatabaseState state = DatabaseState.UNDEFINED;
        Set<Class<?>> kinds = new HashSet<>();
        for (String[] line : lines().filter(line -> !line[0].equals(COPY)).toList()) {
            Object stored = serializer.fromBinary(line[1].getBytes(StandardCharsets.UTF_8), line[0]);
            assertEquals(line[0], serializer.manifest(stored));
            assertEquals(line[1], new String(serializer.toBinary(stored), StandardCharsets.UTF_8));
            if (stored instanceof Event event) {
                kinds.add(event.getClass());
                state = state.apply(event);
            } else {
                assertEquals(stored, state);
            }
        }
        assertEquals(Set.of(Event.class.getPermittedSubclasses()), kinds);
    }

    @Test
    void recordOfACopyKeepsItsFormAndIsNotBelievedWhenChanged(@TempDir Path directory) throws IOException {
        String content = ChecksummedText.wrap(lines().filter(line -> line[0].equals(COPY)).findAny().orElseThrow()[1]);
        Path file = Files.writeString(directory.resolve(CopyRecord.FILE), content);
        CopyRecord.read(directory).orElseThrow().write(directory);
        assertEquals(content, Files.readString(file));
        Files.writeString(file, content.replace("\"epoch\":7", "\"epoch\":3"));
        assertEquals(Optional.empty(), CopyRecord.read(directory));
    }

    private static Stream<String[]> lines() throws IOException {
        return Files.readAllLines(FILE).stream().map(line -> line.split(" ", 2));
    }
}
