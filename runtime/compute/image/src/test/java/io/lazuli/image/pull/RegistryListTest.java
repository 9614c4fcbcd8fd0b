package io.lazuli.image.pull;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.image.RegistryApi.Options;
import io.lazuli.api.image.RegistryApi.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistryListTest {

    @Test
    void theListKeepsTheFormThatCloudsAndBackupsHave() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/golden/registries.json")).strip();
        RegistryList list = new RegistryList(List.of(
                new Registry("mirror.example:5000", new Options(true, "", List.of("docker.io=hub"))),
                new Registry("registry.example", new Options(false, "PEM", List.of()))));

        assertEquals(stored, list.document());
        assertEquals(list, RegistryList.read(Optional.of(stored)));
    }
}
