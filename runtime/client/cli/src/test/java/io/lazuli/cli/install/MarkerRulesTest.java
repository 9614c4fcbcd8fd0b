package io.lazuli.cli.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.cluster.NodeApi.Loss;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code leave} finds on a disk without the help of its cloud. */
class MarkerRulesTest {

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"{\"state\":\"DIRTY\"}", "{\"state\":\"LATER\"}", "{\"state\":\"CLE", "", "null"})
    void onlyAMarkerThatNamesASnapshotProvesThatFilesAreStored(String marker) throws IOException {
        addVolume("01", marker);

        assertEquals(1, MarkerRules.unstored(NodeDiskScan.of(data)).size());
        assertEquals(List.of(true), pending(List.of(listed("01", null)), true));
        assertEquals(List.of(false), pending(List.of(listed("01", null)), false));
        assertEquals(List.of(false), pending(List.of(), true));
    }

    @Test
    void aCleanDirectoryNeedsASoundSnapshotInTheCloud() throws IOException {
        addVolume("01", "{\"state\":\"CLEAN\"}");
        addVolume("02", "{\"state\":\"SPARE\"}");
        addVolume("03.deleted", "");
        Files.delete(addVolume("04", "").resolve("data/page"));

        assertEquals(List.of(), pending(List.of(listed("01", null)), false));
        assertEquals(List.of(false), pending(List.of(listed("01", "the newest snapshot is damaged: why")), false));
        assertEquals(List.of(false), pending(List.of(), false));
    }

    @Test
    void filesThatWaitForANewVolumeAreALoss() throws IOException {
        Path takeovers = Files.createDirectories(data.resolve("host/takeovers"));
        assertEquals(List.of(), pending(List.of(), true));
        Files.createDirectories(takeovers.resolve("wiki.web.0/work"));

        assertEquals(List.of(false), pending(List.of(), true));
        assertTrue(MarkerRules.unstored(NodeDiskScan.of(data)).getFirst().startsWith(takeovers + " may have the only copy"));
    }

    @Test
    void aDiskOfALaterVersionIsRefused() throws IOException {
        assertEquals(List.of(), pending(List.of(), false));
        Files.writeString(data.resolve("format-level"), FormatLevel.UNDERSTOOD.highest() + 1 + "\n");

        assertTrue(MarkerRules.losses(NodeDiskScan.of(data), List.of(), true).getFirst().text().contains("does not understand"));
    }

    @Test
    void theListingHasNoFileOfAProgramAndFollowsNoLink(@TempDir Path outside) throws IOException {
        Path marker = addVolume("01", "").resolve(NodeDisk.MARKER);
        Files.delete(marker);
        Files.createSymbolicLink(marker, Files.writeString(outside.resolve("key"), "secret"));
        Files.createSymbolicLink(data.resolve("other"), outside);

        NodeDisk disk = NodeDiskScan.of(data);

        assertEquals(List.of("other", "volumes", "volumes/01", "volumes/01/data", "volumes/01/marker.json"),
                disk.entries().stream().map(NodeDisk.DiskEntry::path).sorted().toList());
        assertFalse(disk.toString().contains("secret"));
    }

    private Path addVolume(String name, String marker) throws IOException {
        Path top = data.resolve("volumes").resolve(name);
        Files.writeString(Files.createDirectories(top.resolve("data")).resolve("page"), "text");
        Files.writeString(top.resolve(NodeDisk.MARKER), marker);
        return top;
    }

    private List<Boolean> pending(List<VolumeApi.Summary> volumes, boolean up) throws IOException {
        return MarkerRules.losses(NodeDiskScan.of(data), volumes, up).stream().map(Loss::pending).toList();
    }

    private static VolumeApi.Summary listed(String id, String problem) {
        return new VolumeApi.Summary("wiki", "web", 0, "data", id, "default", "data", "in-use", "node-1", null, 0, 0, 0, null, 0,
                null, null, problem, false, null, null, null);
    }
}
