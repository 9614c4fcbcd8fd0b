package io.lazuli.storage.chunk.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskSettingsTest {

    @Test
    void oddPathsAreRefusedWithTheirCause() {
        Map.of(List.of("disk"), "absolute", List.of("/a/../b"), "'..'", List.of("/a\0"), "control",
                List.of("/a", "/a/./"), "twice", List.of("/a/b", "/a"), "/a/b lies within", List.of("/"), "data directory",
                List.of("/data/a"), "data directory").forEach((paths, cause) -> {
                    String message = assertThrows(SettingsException.class, () -> read(paths)).getMessage();
                    assertTrue(message.contains(cause), message);
                });
        assertEquals(List.of(Path.of("/data2"), Path.of("/a b")), read(List.of("/data2/", "/a b")).paths());
    }

    private static DiskSettings read(List<String> paths) {
        return DiskSettings.of(
                ConfigFactory.parseMap(Map.of("lazuli.node.disks", paths)).withFallback(ConfigFactory.load()), Path.of("/data"));
    }
}
