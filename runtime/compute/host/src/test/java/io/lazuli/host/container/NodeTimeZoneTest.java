package io.lazuli.host.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeTimeZoneTest {

    @TempDir
    private Path root;

    @BeforeEach
    void makeZones() throws IOException {
        Files.createDirectory(root.resolve("etc"));
        Path zones = Files.createDirectories(root.resolve("usr/share/zoneinfo/Asia"));
        Files.writeString(zones.resolve("Tokyo"), "tokyo");
        Files.writeString(zones.resolve("Dubai"), "dubai");
    }

    @Test
    void theVariableGoesBeforeTheLinkAndTheLinkBeforeAStaleName() throws IOException {
        Files.createSymbolicLink(root.resolve("etc/localtime"), Path.of("../usr/share/zoneinfo/Asia/Tokyo"));
        assertEquals("Asia/Tokyo tokyo", found("../../../etc/localtime"));
        Files.writeString(root.resolve("etc/timezone"), "Asia/Dubai\n");
        assertEquals("Asia/Tokyo tokyo", found(""));
        assertEquals("Asia/Dubai dubai", found(":Asia/Dubai"));
    }

    @Test
    void theNameServesWithoutALink() throws IOException {
        Files.writeString(root.resolve("etc/timezone"), "Asia/Dubai\n");
        assertEquals("Asia/Dubai dubai", found(""));
        Files.writeString(root.resolve("etc/localtime"), "copy");
        assertEquals("Asia/Dubai copy", found(""));
    }

    @Test
    void aNodeWithoutAZoneHasUtc() throws IOException {
        assertEquals("Etc/UTC TZif" + "\0".repeat(35) + "\1\0\0\0\4" + "\0".repeat(6) + "UTC\0", found(""));
    }

    private String found(String variable) throws IOException {
        NodeTimeZone zone = NodeTimeZone.find(root, Optional.of(variable));
        return zone.name() + " " + new String(zone.rules(), ISO_8859_1);
    }
}
