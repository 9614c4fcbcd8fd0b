package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a release has stored under Java names stays readable. The node's {@code DESIGN.md} tells how the types are found. */
class StoredFormsTest {

    private static final Path RESOURCES = Path.of("src/test/resources");

    @Test
    void eachStoredTypeHasAGoldenFileAndKeepsItsForm() throws IOException, ReflectiveOperationException {
        List<CompiledClass> product = Stream.of(Layer.values()).flatMap(layer -> layer.modules().stream())
                .flatMap(module -> module.classNames().stream().map(name -> CompiledClass.read(module.classesDirectory(), name)))
                .toList();
        Set<String> exempt = exemptions().map(line -> line.split(" ")[0]).collect(Collectors.toSet());
        boolean write = System.getProperty("lazuli.golden", "").equals("write");

        List<String> problems =
                new GoldenFiles(RESOURCES.resolve("stored-forms"), write).problems(new StoredTypes(product, exempt));

        assertTrue(problems.isEmpty(), () -> "\n" + String.join("\n", problems) + "\n");
    }

    @Test
    void eachExemptionHasAReason() throws IOException {
        assertEquals(List.of(), exemptions().filter(line -> !line.strip().contains(" ")).toList());
    }

    private static Stream<String> exemptions() throws IOException {
        return Files.readAllLines(RESOURCES.resolve(GoldenFiles.EXEMPTIONS)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }
}
