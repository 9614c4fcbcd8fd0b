package io.lazuli.systemtest.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.PeekedMessageItem;
import com.azure.storage.queue.models.QueueMessageItem;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Prerequisite;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes whose clock is a month ahead: by the test's clock, or in the long form by Debian's {@code faketime}. */
@Tag(Area.RECOVERY)
class WrongClockIT {

    private static final String LIBRARY = "libfaketimeMT.so.1";
    private static final Duration MONTH = Duration.ofDays(30);
    private static final int MESSAGES = 20;
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(6);
    @Test
    void aNodeWithAWrongClockLeadsNothingAndDestroysNothing() {
        Cloud cloud = Clouds.start(3);
        try (cloud) {
            cloud.keepLogs();
            String right = cloud.connectionString("node-2");
            String wrong = cloud.connectionString("node-1");
            List<QueueClient> queues = Stream.of("first", "second", "third", "fourth", "fifth", "sixth")
                    .map(name -> client(right, name)).toList();
            queues.forEach(QueueClient::create);
            queues.forEach(WrongClockIT::put);
            cloud.kill("node-1");
            upMonthAhead(cloud);

            String warning = "the clock of node-1 is 30 days ahead of the others'";
            cloud.awaitStatus("status warns", status -> status.path("nodes").toString().contains(warning));
            assertTrue(cloud.command("status").text().contains(warning), "for people, too");
            cloud.awaitStatus("the others lead everything", status -> Cloud.isWhole(status, 3, 3)
                    && !status.path("groups").findValuesAsText("leader").contains("node-1"));
            for (QueueClient queue : queues) {
                QueueClient there = client(wrong, queue.getQueueName());
                assertIsNow(there.sendMessage("new").getInsertionTime());
                Await.until("all messages are there", () -> countVisible(there) == MESSAGES + 1);
            }
            cloud.deleteLogs();
        }
    }

    @Test
    void aCloudThatWasStartedOnceWithAWrongClockGetsWell() {
        Cloud cloud = Clouds.start(1);
        try (cloud) {
            cloud.keepLogs();
            String connection = cloud.connectionString("node-1");
            QueueClient kept = client(connection, "kept");
            kept.create();
            put(kept);
            cloud.stop("node-1");

            upMonthAhead(cloud);
            String visible = cloud.command("queue", "peek", "kept").text();
            assertEquals("", visible.strip(), "what has expired by that date is hidden");
            cloud.command("queue", "put", "kept", "of next month");
            cloud.stop("node-1");

            upToday(cloud);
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
        Await.until("the new queue's message is visible again", () -> fresh.peekMessage() != null);
        assertEquals(MESSAGES + 2, old.peekMessages(32, null, null).stream().count());
    }

    /** Starts node-1, which does not run. */
    private static void upMonthAhead(Cloud cloud) {
        if (cloud instanceof TestCloud inThisJvm) {
            inThisJvm.clock("node-1").set(Instant.now().plus(MONTH));
            cloud.up();
        } else {
            // Without the last setting, which is for old versions of glibc, every wait of a JVM takes many times as long.
            cloud.command(Map.of("LD_PRELOAD", library().toString(), "FAKETIME", "+" + MONTH.toDays() + "d",
                    "FAKETIME_DONT_FAKE_MONOTONIC", "1", "FAKETIME_FORCE_MONOTONIC_FIX", "0"), "up");
        }
    }

    private static void upToday(Cloud cloud) {
        if (cloud instanceof TestCloud inThisJvm) {
            inThisJvm.clock("node-1").set(Instant.now());
        }
        cloud.up();
    }

    private static Path library() {
        Prerequisite.FAKETIME.assume();
        return Stream.ofNullable(new File("/usr/lib").listFiles()).flatMap(Stream::of)
                .map(directory -> directory.toPath().resolve("faketime").resolve(LIBRARY)).filter(Files::exists).findAny()
                .orElseThrow();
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
}
