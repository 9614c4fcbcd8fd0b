package io.lazuli.systemtest.api;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.net.listen.Listeners;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The management API answers as it was released. The golden files hold requests with their answers, in the form of
 * {@link Exchange}. For a new endpoint, write its requests into a file, run this with {@code -Dlazuli.golden.write}, and read the
 * difference: no line that was there may change.
 */
class GoldenApiTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden-api");

    private static Vertx vertx;

    @TempDir
    Path uploads;

    @BeforeAll
    static void open() {
        vertx = Listeners.vertx();
    }

    @AfterAll
    static void close() {
        vertx.close().await();
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void everyAnswerIsAsItWasReleased(Path file) throws IOException {
        List<Executable> comparisons = new ArrayList<>();
        StringJoiner seen = new StringJoiner("\n\n", "", "\n");
        try (ScriptedCloud cloud = new ScriptedCloud(vertx, uploads)) {
            for (Exchange golden : Exchange.readAll(file)) {
                Exchange actual = Replay.run(cloud, golden);
                seen.add(actual.text());
                comparisons.add(() -> assertEquals(golden.text(), actual.text()));
            }
        }
        if (System.getProperty("lazuli.golden.write") != null) {
            Files.writeString(file, seen.toString());
        }
        assertAll(comparisons);
        assertEquals(List.of(), List.of(uploads.toFile().list()));
    }
}
