package io.lazuli.storage.conformance.cloud;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.PeekedMessageItem;
import com.azure.storage.queue.models.QueueMessageItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nodes whose clock is a month ahead, by Debian's {@code faketime}. */
class WrongClockIT {

    private static final String LIBRARY = "libfaketimeMT.so.1";
    private static final long PATIENCE_MILLIS = 300_000;
    private static final int MESSAGES = 20;
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(6);
    private static Path library;

    @BeforeAll
    static void findLibrary() throws IOException {
        Optional<Path> found = Optional.empty();
        if (Files.isDirectory(Path.of("/usr/lib"))) {
            try (Stream<Path> directories = Files.list(Path.of("/usr/lib"))) {
                found = directories.map(directory -> directory.resolve("faketime").resolve(LIBRARY))
                        .filter(Files::exists).findAny();
            }
        }
        assumeTrue(found.isPresent(), LIBRARY + " is missing; Debian's package faketime has it");
        library = found.get();
    }

    @Test
    void aNodeWithAWrongClockLeadsNothingAndDestroysNothing() {
        LazuliCloud cloud = LazuliCloud.start(3);
        try (cloud) {
            cloud.keepLogs();
            String right = cloud.connectionString("node-2");
            String wrong = cloud.connectionString("node-1");
            List<QueueClient> queues = Stream.of("first", "second", "third", "fourth", "fifth", "sixth")
                    .map(name -> client(right, name)).toList();
            queues.forEach(QueueClient::create);
            queues.forEach(WrongClockIT::put);
            cloud.kill("node-1");
            cloud.command(monthAhead(), "up");

            String warning = "the clock of node-1 is 30 days ahead of the others'";
            await("status warns", () -> cloud.asked("/status")
                    .filter(status -> status.path("nodes").toString().contains(warning)).isPresent());
            assertTrue(cloud.command("status").text().contains(warning), "for people, too");
            await("the others lead everything", () -> cloud.asked("/status").filter(cloud::isWhole)
                    .filter(status -> !status.path("groups").findValuesAsText("leader").contains("node-1"))
                    .isPresent());
            for (QueueClient queue : queues) {
                QueueClient there = client(wrong, queue.getQueueName());
                assertIsNow(there.sendMessage("new").getInsertionTime());
                await("all messages are there", () -> countVisible(there) == MESSAGES + 1);
            }
            cloud.deleteLogs();
        }
    }

    @Test
    void aCloudThatWasStartedOnceWithAWrongClockGetsWell() {
        LazuliCloud cloud = LazuliCloud.start(1);
        try (cloud) {
            cloud.keepLogs();
            String connection = cloud.connectionString("node-1");
            QueueClient kept = client(connection, "kept");
            kept.create();
            put(kept);
            cloud.command("down");

            cloud.command(monthAhead(), "up");
            String visible = cloud.command(monthAhead(), "queue", "peek", "kept").text();
            assertEquals("", visible.strip(), "what has expired by that date is hidden");
            cloud.command(monthAhead(), "queue", "put", "kept", "of next month");
            cloud.command("down");

            cloud.up();
            assertIsNow(kept.sendMessage("new").getInsertionTime());
            assertEquals(MESSAGES + 2, countVisible(kept));
            timeoutsLastAsLongAsInANewQueue(kept, client(connection, "new"));
            cloud.deleteLogs();
        }
    }

    /** What is received first, for as long, is visible first. */
    private static void timeoutsLastAsLongAsInANewQueue(QueueClient old, QueueClient fresh) {
        fresh.create();
        fresh.sendMessage("message");
        List<QueueMessageItem> received = old.receiveMessages(32, VISIBILITY_TIMEOUT, null, null).stream().toList();
        assertEquals(MESSAGES + 2, received.size());
        assertIsNow(received.getFirst().getTimeNextVisible());
        assertEquals(1, fresh.receiveMessages(1, VISIBILITY_TIMEOUT, null, null).stream().count());
        await("the new queue's message is visible again", () -> fresh.peekMessage() != null);
        assertEquals(MESSAGES + 2, old.peekMessages(32, null, null).stream().count());
    }

    /** Without the last setting, which is for old versions of glibc, every wait of a JVM takes many times as long. */
    private static Map<String, String> monthAhead() {
        return Map.of("LD_PRELOAD", library.toString(), "FAKETIME", "+30d", "FAKETIME_DONT_FAKE_MONOTONIC", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }

    private static QueueClient client(String connection, String name) {
        return new QueueClientBuilder()
                .connectionString(connection).queueName(name)
                .httpClient(new JdkHttpClientBuilder().build()).buildClient();
    }

    /** With the usual lifetime of seven days. */
    private static void put(QueueClient queue) {
        IntStream.range(0, MESSAGES).forEach(number -> queue.sendMessage("message " + number));
    }

    private static long countVisible(QueueClient queue) {
        return queue.peekMessages(32, null, null).stream().map(PeekedMessageItem::getMessageId).distinct().count();
    }

    private static void assertIsNow(OffsetDateTime date) {
        Duration difference = Duration.between(OffsetDateTime.now(), date).abs();
        assertTrue(difference.compareTo(Duration.ofMinutes(5)) < 0, () -> "not today's date: " + date);
    }

    private static void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            boolean patient = System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
            assertTrue(patient, () -> "waited too long until " + what);
        }
    }
}
