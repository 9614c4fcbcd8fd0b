package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.systemtest.load.QueueTraffic;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cloud of one node grows to three, and so to three groups: its queues spread over them while clients use them.
 */
@Tag(Area.STORAGE)
class QueueSpreadIT {

    private static final int QUEUES = 6;
    /** Of six queues in one group of three. */
    private static final int MOVES = 4;
    private static final Duration VISIBILITY_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration REST = Duration.ofMillis(LongForm.choose(150, 20));

    @Test
    void queuesOfASmallCloudAreSpreadWhenItHasGrown() throws Exception {
        try (Cloud cloud = Clouds.start(1)) {
            cloud.keepLogs();
            List<QueueTraffic> traffic = IntStream.range(0, QUEUES)
                    .mapToObj(number -> new QueueTraffic(cloud, "queue-" + number, VISIBILITY_TIMEOUT, REST)).toList();
            traffic.forEach(Traffic::start);
            cloud.growTo(3);
            traffic.forEach(Traffic::forgetGaps);
            Await.until(() -> MOVES + " queues have moved, not only " + movedQueues(cloud), Await.PATIENCE,
                    () -> movedQueues(cloud) >= MOVES);
            Traffic.awaitService(traffic);
            traffic.forEach(Traffic::askToStop);
            for (QueueTraffic queue : traffic) {
                System.out.printf("longest gap %.1f s%n", queue.longestGapSeconds());
                queue.awaitStop();
            }
            List<String> problems = new ArrayList<>();
            traffic.forEach(queue -> problems.addAll(queue.problems()));
            assertEquals(List.of(), problems);
            cloud.deleteLogs();
        }
    }

    /** All were made in group 0. */
    private static long movedQueues(Cloud cloud) {
        return cloud.asked("/partitions?kind=queues").stream().flatMap(answer -> answer.path("ranges").valueStream())
                .filter(queue -> queue.path("group").asInt() != 0).count();
    }
}
