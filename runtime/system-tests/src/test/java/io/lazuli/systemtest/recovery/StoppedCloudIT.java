package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.Processes;
import io.lazuli.systemtest.support.SharedCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** One cloud of three real nodes comes back from a power cut, from damaged small files, and at other addresses. */
@Order(5)
@Tag(Area.RECOVERY)
@ExtendWith(Fixtures.class)
class StoppedCloudIT {

    private static final long PATIENCE_MILLIS = 180_000;
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String QUEUE = "postcards";
    /** Large enough for chunks. */
    private static final int BLOB_BYTES = 1_500_000;

    @TempDir
    private Path files;
    private LazuliCloud cloud;

    private final SharedCloud sharedCloud = Fixtures.get(SharedCloud.Everyday.class);

    @Test
    void aStoppedCloudSaysWhatItWaitsForAndKeepsAllCopiesAtOtherAddresses() throws IOException {
        try (LazuliCloud started = sharedCloud.take()) {
            cloud = started;
            cloud.keepLogs();
            byte[] blob = new byte[BLOB_BYTES];
            new Random(1).nextBytes(blob);
            cloud.command("blob", "put", Files.write(files.resolve("large"), blob).toString(), "papers");
            cloud.command("queue", "create", QUEUE);
            cloud.command("queue", "put", QUEUE, "before");
            List<String> old = raftAddresses();
            NODES.forEach(cloud::kill);

            theFirstNodeSaysForWhomItWaits(old);
            upMendsSmallFilesAndDownStopsANodeThatItDidNotStart();
            otherAddressesAreNamed(old);
            theMovedCloudHasAllCopies(old);

            cloud.command("blob", "get", "papers/large", files.resolve("back").toString());
            assertArrayEquals(blob, Files.readAllBytes(files.resolve("back")));
            assertHas(cloud.command("queue", "peek", QUEUE, "-n", "10").text(), "before", "after");
            cloud.deleteLogs();
        }
    }

    private void theFirstNodeSaysForWhomItWaits(List<String> addresses) throws IOException {
        cloud.byHand("node", "--config=node-1/node.conf").directory(cloud.data().toFile())
                .redirectOutput(files.resolve("terminal").toFile()).start();
        String waits = "node-1 runs and waits for a majority: group 0 has 1 of its 3 copies and needs 1 of node-2 ("
                + addresses.get(1) + "), node-3 (" + addresses.get(2) + ")";
        await(() -> cloud.command("status").text(), waits);
        assertEquals(List.of("waiting", "down", "down"), cloud.status().path("nodes").findValuesAsText("state"));
        String doctor = cloud.run("doctor").text();
        assertHas(doctor, "FAILURE (nodes): " + waits);
        assertFalse(doctor.contains("works without it") || doctor.contains("do its work"), doctor);
    }

    private void upMendsSmallFilesAndDownStopsANodeThatItDidNotStart() throws IOException {
        ProcessHandle byHand = ProcessHandle.of(cloud.pid("node-1")).orElseThrow();
        List<Path> zeroed = List.of(file("node-2", "node.id"), file("node-2", "members"), file("node-3", "format-level"));
        for (Path file : zeroed) {
            Files.write(file, new byte[(int) Files.size(file)]);
        }
        String warnings = cloud.command("up").error();
        zeroed.forEach(file -> assertHas(warnings, "warning: " + file));
        assertEquals(byHand.pid(), cloud.pid("node-1"));
        assertHas(cloud.command("down").text(), "Stopped node-1, node-2, node-3");
        assertFalse(Processes.isRunning(byHand));
    }

    private void otherAddressesAreNamed(List<String> old) throws IOException {
        for (int i = 0; i < NODES.size(); i++) {
            configure(NODES.get(i), "lazuli.node.host = \"127.0.0.1" + (i + 1) + "\"");
        }
        List<String> now = raftAddresses();
        List<String> told = new ArrayList<>();
        for (int i = 0; i < NODES.size(); i++) {
            told.add(NODES.get(i) + " has the address " + now.get(i) + " now, but the cloud knows its copies by the address "
                    + old.get(i));
        }
        assertHas(cloud.run("doctor").text(), told.toArray(String[]::new));
        assertHas(cloud.command("status").text(), told.toArray(String[]::new));

        // Older versions have not written this file.
        Files.delete(file("node-3", "voter-name"));
        assertEquals(1, cloud.run("up", "--timeout", "1").status());
        await(() -> cloud.command("status").text(), told.toArray(String[]::new));
        String doctor = cloud.run("doctor").text();
        assertHas(doctor, told.toArray(String[]::new));
        assertFalse(doctor.contains("start the nodes that are down"), doctor);
        assertHas(Files.readString(file("node-3", "log/console.log")), told.getLast());
        NODES.forEach(cloud::kill);
    }

    private void theMovedCloudHasAllCopies(List<String> old) throws IOException {
        List<String> now = raftAddresses();
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < NODES.size(); i++) {
            entries.add('"' + old.get(i) + "=" + now.get(i) + '"');
        }
        for (String node : NODES) {
            configure(node, "lazuli.cloud.moved = " + entries);
        }
        cloud.awaitWhole(PATIENCE_MILLIS);
        JsonNode status = cloud.status();
        assertEquals(Set.copyOf(now), Set.copyOf(status.path("groups").findValuesAsText("address")));
        assertEquals(0, status.path("problems").size(), status::toString);
        assertFalse(cloud.run("doctor").text().contains("127.0.0.1:"), "a former address is still in use");

        // A write needs both other copies now.
        cloud.kill("node-1");
        cloud.command("queue", "put", QUEUE, "after");
    }

    private List<String> raftAddresses() {
        return new CloudDirectory(cloud.data()).nodes().stream().map(node -> node.conf().endpoints().get("raft")).toList();
    }

    private Path file(String node, String name) {
        return cloud.data().resolve(node).resolve(name);
    }

    private void configure(String node, String line) throws IOException {
        Files.writeString(file(node, "node.conf"), line + "\n", StandardOpenOption.APPEND);
    }

    private static void assertHas(String text, String... parts) {
        List.of(parts).forEach(part -> assertTrue(text.contains(part), () -> "no '" + part + "' in:\n" + text));
    }

    private static void await(Supplier<String> output, String... parts) {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        String text = output.get();
        while (!List.of(parts).stream().allMatch(text::contains) && System.nanoTime() - endNanos < 0) {
            Processes.pauseLong();
            text = output.get();
        }
        assertHas(text, parts);
    }
}
