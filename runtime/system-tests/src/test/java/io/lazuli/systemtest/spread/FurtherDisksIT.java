package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The life of a further disk, in a cloud of one node, where no other copy can hide a loss. */
@Tag(Area.SPREAD)
class FurtherDisksIT {

    /** All chunks of such a blob lie on one of two disks once in eight million runs. */
    private static final int BLOB_BYTES = 24 << 20;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;
    private final byte[] content = new byte[BLOB_BYTES];

    @Test
    void aDiskIsAddedMissedTakenBackRecoveredAndEmptied() throws Exception {
        new Random(TestSeed.get()).nextBytes(content);
        Path disk = Files.createDirectory(root.resolve("disk"));
        try (LazuliCloud cloud = LazuliCloud.start(1)) {
            cloud.keepLogs();
            Path node = cloud.data().resolve("node-1");
            assertEquals(0, cloud.launch("disk", "add", disk.toString()).status());
            Files.writeString(node.resolve("node.conf"), "\nlazuli.node.disks = [\"" + disk + "\"]\n", StandardOpenOption.APPEND);
            cloud.kill("node-1");
            cloud.up();
            Await.until("the disk is open",
                    () -> cloud.command("disk", "list", "--json").json().path(0).path("state").asText().equals("open"));
            container(cloud).create();
            container(cloud).getBlobClient("first").upload(BinaryData.fromBytes(content));

            cloud.kill("node-1");
            startWithout(disk, cloud);
            assertReads(cloud, "first");
            cloud.kill("node-1");

            String report = recover(cloud, "--from", node);
            assertTrue(report.contains("NOT GIVEN: the disk " + disk) && report.contains("first: chunks without a copy"), report);
            Path newDisk = Files.createDirectory(root.resolve("new disk"));
            report = recover(cloud, "--from", node, disk, "--to", root.resolve("new"), "--to-disk", newDisk, "--confirm");
            assertTrue(report.contains("without a copy: 0"), report);
            emptyInRecoveredCloud(newDisk);
            cloud.deleteLogs();
        }
    }

    /** Returns when the disk is back. */
    private void startWithout(Path disk, LazuliCloud cloud) throws IOException {
        Path away = Files.move(disk, root.resolve("away"));
        Files.createDirectory(disk);
        cloud.up();
        cloud.awaitStatus("the node warns", status -> status.toString().contains("is not mounted"));
        container(cloud).getBlobClient("second").upload(BinaryData.fromBytes(content));
        assertEquals(List.of(), DurableFiles.list(disk));
        Files.move(away, disk, StandardCopyOption.ATOMIC_MOVE);
        cloud.awaitStatus("the warning ends", status -> !status.toString().contains("is not mounted"));
    }

    private void emptyInRecoveredCloud(Path disk) throws IOException {
        assertFalse(DurableFiles.list(new DiskDirectory(disk).chunkDirectories().getFirst().resolve("extents")).isEmpty());
        try (LazuliCloud cloud = new LazuliCloud(root.resolve("new"), 1, "")) {
            cloud.keepLogs();
            cloud.up();
            assertReads(cloud, "first");
            assertEquals("emptied",
                    cloud.command("disk", "empty", disk.toString(), "--wait", "--json").json().path("state").asText());
            DurableFiles.deleteTree(disk);
            assertReads(cloud, "first");
            assertReads(cloud, "second");
        }
    }

    private void assertReads(LazuliCloud cloud, String blob) {
        assertArrayEquals(content, container(cloud).getBlobClient(blob).downloadContent().toBytes());
    }

    private static BlobContainerClient container(LazuliCloud cloud) {
        return new BlobContainerClientBuilder().connectionString(cloud.connectionString("node-1"))
                .httpClient(new JdkHttpClientBuilder().build()).containerName("files").buildClient();
    }

    private String recover(LazuliCloud cloud, Object... arguments) throws IOException, InterruptedException {
        Path output = root.resolve("recover.out");
        String[] words = Stream.concat(Stream.of("recover"), Stream.of(arguments)).map(Object::toString).toArray(String[]::new);
        int status = cloud.byHand(words).redirectOutput(output.toFile()).start().waitFor();
        assertEquals(0, status, Files.readString(output));
        return Files.readString(output);
    }
}
