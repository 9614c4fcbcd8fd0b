package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Queue roles on a cloud. Their speed is measured on as many nodes as {@code -Dlazuli.fault.queueRoleNodes} says. Times are
 * printed, not asserted.
 */
@Tag(Area.PROMISES)
class QueueRoleIT {

    private static final int NODES = 3;
    private static final int KILLS = LongForm.choose(1, NODES);
    private static final int MESSAGES_PER_KILL = LongForm.choose(100, 1_000);
    private static final int MEASURED_NODES = Integer.getInteger("lazuli.fault.queueRoleNodes", NODES);
    private static final int BACKLOG = MEASURED_NODES == 1 ? 30_000 : 12_000;
    private static final int SENDERS = 64;
    private static final int TIMED_MESSAGES = 300;
    private static final long PACE_NANOS = 40_000_000;

    @TempDir
    private Path files;
    @AutoClose
    private Cloud cloud;
    private QueueRoleTrial trial;

    @Test
    @Tag("long")
    void speed() throws IOException {
        use(LazuliCloud.start(MEASURED_NODES));
        trial.queue.createIfAbsent();
        for (int loops : List.of(1, 16)) {
            measureRate("kind = worker, settings.loops = " + loops);
            trial.remove();
        }
        measureRate("kind = queue");
        trial.awaitEmpty();
        for (int i = 0; i < TIMED_MESSAGES; i++) {
            LockSupport.parkNanos(PACE_NANOS);
            // On Linux all processes have the same nanoTime.
            trial.queue.put("time " + System.nanoTime());
        }
        trial.awaitEmpty();
        double[] millis = trial.notes("time").stream().mapToDouble(nanos -> Long.parseLong(nanos) / 1e6).sorted().toArray();
        assertEquals(TIMED_MESSAGES, millis.length);
        System.out.printf(Locale.ROOT, "from put to handler: p50 %.1f ms, p99 %.1f ms%n",
                millis[millis.length / 2], millis[millis.length * 99 / 100 - 1]);
    }

    @Test
    void nothingIsLostOrHandledByTwoAtOnceWhileNodesAreKilled() throws IOException {
        use(Clouds.start(NODES));
        trial.checkPoisonAndStops();
        trial.deploy("kind = queue, visibility-timeout = 10 s, instances = " + NODES);
        Set<String> sent = new HashSet<>();
        for (String node : cloud.nodeIds().subList(0, KILLS)) {
            for (int i = 0; i < MESSAGES_PER_KILL; i++) {
                sent.add(node + "-" + i);
                // Some outlast their visibility timeout.
                trial.queue.put("work " + node + "-" + i + " " + (i % 50 == 0 ? 12_000 : 300));
            }
            cloud.kill(node);
            cloud.awaitWhole();
        }
        trial.awaitEmpty();
        assertEquals(sent, Set.copyOf(trial.notes("done")));
        assertEquals(List.of(), trial.notes("overlap"));
        System.out.printf(Locale.ROOT, "%d messages, %d handlers begun, %d finished%n",
                sent.size(), trial.notes("begun").size(), trial.notes("done").size());
    }

    private void use(Cloud started) {
        cloud = started;
        trial = new QueueRoleTrial(cloud, files);
    }

    private void measureRate(String keys) throws IOException {
        AtomicLong missing = new AtomicLong(BACKLOG - trial.queue.approximateMessageCount());
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < SENDERS; i++) {
                senders.execute(() -> {
                    while (missing.getAndDecrement() > 0) {
                        trial.queue.put("nothing");
                    }
                });
            }
        }
        trial.deploy(keys);
        long before = workOff(BACKLOG / 2, 12);
        long fromNanos = System.nanoTime();
        long handled = before - workOff(BACKLOG / 20, 8);
        System.out.printf(Locale.ROOT, "%s: %.0f messages/s%n", keys, handled * 1e9 / (System.nanoTime() - fromNanos));
    }

    /** Returns how many messages are left. */
    private long workOff(long downTo, int maxSeconds) {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(maxSeconds);
        Await.until("the role has worked",
                () -> System.nanoTime() - endNanos > 0 || trial.queue.approximateMessageCount() <= downTo);
        return trial.queue.approximateMessageCount();
    }
}
