package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node whose process may open few files. */
@Needs(Prerequisite.PRLIMIT)
@Tag(Area.RECOVERY)
class FileDescriptorsIT {

    private static final String NODE = "node-1";
    private static final int LIMIT = 1_024;
    private static final int IDLE_PER_PORT = 300;
    private static final String CONTENT = "bytes of a chunk".repeat(20_000);

    private final List<Socket> idle = new ArrayList<>();

    @AfterEach
    void closeIdle() throws IOException {
        for (Socket socket : idle) {
            socket.close();
        }
    }

    @Test
    void idleClientsLeaveAReserveAndAShortageIsNamedAndCostsNoData() throws Exception {
        try (LazuliCloud cloud = LazuliCloud.start(1, "-Dlazuli.net.body-rate-interval=10m")) {
            cloud.keepLogs();
            // It keeps its one connection.
            BlobContainerClient blobs = new BlobContainerClientBuilder().connectionString(cloud.connectionString(NODE))
                    .retryOptions(new RequestRetryOptions(RetryPolicyType.FIXED, 1, 60, null, null, null))
                    .containerName("files").buildClient();
            blobs.create();
            write(blobs, "first");

            limit(cloud, 3);
            assertThrows(BlobStorageException.class, () -> read(blobs, "first"));
            Await.until("the log names the shortage", () -> log(cloud).contains("too few file descriptors (its limit is 3)"));
            limit(cloud, LIMIT);
            Await.until("the node knows its limit", () -> log(cloud).contains("(its limit is " + LIMIT));
            assertEquals(CONTENT, read(blobs, "first"));

            int logged = log(cloud).length();
            JsonNode endpoints = cloud.status().path("nodes").path(0).path("endpoints");
            for (String port : List.of("gateway", "blob", "queue", "table", "identity", "webdav", "workflow")) {
                String address = endpoints.required(port).asText();
                for (int i = 0; i < IDLE_PER_PORT; i++) {
                    idle.add(new Socket("127.0.0.1", Integer.parseInt(address.replaceAll(".*:([0-9]+).*", "$1"))));
                }
                write(blobs, port);
                assertEquals(CONTENT, read(blobs, port));
            }
            for (String command : List.of("status", "doctor")) {
                String told = cloud.run(command).toString();
                assertTrue(told.contains("too few file descriptors") && told.contains("LimitNOFILE"), told);
            }
            String log = log(cloud);
            assertTrue(log.contains("too few file descriptors for more clients"), log);
            // The end of a warning of the first shortage may be logged late, and repeats its text.
            assertTrue(log.substring(logged).lines().filter(line -> !line.contains("no longer so: "))
                    .noneMatch(line -> line.contains("Too many open files")), log);
            List.of("sick", "damaged", "failing", "lacks the").forEach(word -> assertFalse(log.contains(word), log));
            cloud.deleteLogs();
        }
    }

    private static void write(BlobContainerClient blobs, String name) {
        blobs.getBlobClient(name).upload(BinaryData.fromString(CONTENT));
    }

    private static String read(BlobContainerClient blobs, String name) {
        return blobs.getBlobClient(name).downloadContent().toString();
    }

    private static void limit(LazuliCloud cloud, int files) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder("prlimit", "--pid=" + cloud.pid(NODE), "--nofile=" + files + ":").start().waitFor());
    }

    private static String log(LazuliCloud cloud) {
        try {
            return Files.readString(cloud.data().resolve(NODE).resolve("log/node.log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
