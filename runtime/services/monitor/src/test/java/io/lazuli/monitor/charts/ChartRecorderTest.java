package io.lazuli.monitor.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.monitor.ChartApi.ChartPoint;
import io.lazuli.api.monitor.ChartApi.ChartRange;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recorder on a real store. */
class ChartRecorderTest {

    private static final Subject SHOP = new Subject("shop", 1);
    private static final int READINGS_A_MINUTE = 6;

    @TempDir
    private Path directory;
    @AutoClose
    private StorageStack stack;
    private final SimulatedCloud cloud = new SimulatedCloud("a");
    private StoredCharts charts;
    private Periodic.OnLeader recorder;
    private boolean full;
    private int commits;

    @BeforeEach
    void start() throws IOException {
        stack = new StorageStack(directory.resolve("node-1"), Clock.system(), Optional.empty());
        charts = new StoredCharts((RowStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RowStore.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("commit")) {
                        commits++;
                        if (full) {
                            return CompletableFuture.failedStage(new IllegalStateException("the disk is full"));
                        }
                    }
                    return method.invoke(stack.stores.rowStore(), arguments);
                }));
        recorder = newRecorder();
    }

    @Test
    void aSuccessorGoesOnInTheSameHourAndTheTimeBetweenStaysAGap() {
        assertEquals(FormatLevel.SCALING, recorder.formatLevel());
        run(3, 50);
        StoredCharts.Writer replaced = charts.claim();
        cloud.epochMillis += TimeUnit.MINUTES.toMillis(4);
        recorder = newRecorder();
        run(2, 200);

        assertEquals(List.of(0L, 1L, 2L, 7L, 8L), minutes(SHOP));
        assertEquals(List.of(5.0, 5.0, 5.0, 20.0, 20.0),
                points(SHOP, ChartRange.HOUR).stream().map(ChartPoint::requestsPerSecond).toList());
        assertEquals((16 * 50 + 10 * 200) / 260.0, points(SHOP, ChartRange.MONTH).getFirst().requestsPerSecond(), 1e-5);
        assertThrows(FencedException.class, () -> charts.append(replaced, List.of(), Set.of(SHOP)));
    }

    @Test
    void aFullDiskOnlyPausesIt() {
        run(2, 10);
        full = true;
        assertThrows(IllegalStateException.class, () -> run(1, 10));
        full = false;
        run(2, 10);

        assertEquals(List.of(0L, 1L, 3L, 4L), minutes(SHOP));
    }

    @Test
    void anIdleCloudStoresEveryMinuteWithFewCommits() {
        run(21, 0);

        assertEquals(1 + 20 / MinuteBuffer.MAX_QUIET_MINUTES, commits);
        assertEquals(LongStream.range(0, 21).boxed().toList(), minutes(SHOP));
    }

    @Test
    void aWrongClockCostsNoMoreOfThePastThanItsMinutes() {
        Random random = new Random(TestSeed.get());
        run(20, 10);
        long rightMillis = cloud.epochMillis;
        cloud.epochMillis += TimeUnit.MINUTES.toMillis(random.nextLong(2_000, 10_000_000)) * (random.nextBoolean() ? 1 : -1);
        run(3, 10);
        cloud.epochMillis = rightMillis;

        assertTrue(minutes(SHOP).size() >= 17);
        assertTrue(points(SHOP, ChartRange.HOUR).stream().allMatch(point -> point.requestsPerSecond() == 1.0));
    }

    @Test
    void theRowsAreUsedInTurnAndAWindowIsReadAcrossTheirEnd() {
        StoredCharts.Writer writer = charts.claim();
        long minutes = 2L * Ring.MINUTES.slots + 7;
        List<MinuteBuffer.Minute> all = LongStream.range(0, minutes).map(minute -> minute * 60_000).mapToObj(start ->
                new MinuteBuffer.Minute(start, Map.of(Subject.CLOUD, new Period(start, Map.of("", Figures.UNKNOWN))))).toList();
        charts.append(writer, all, Set.of());

        assertEquals(1_440, charts.read(Subject.CLOUD, Window.of(ChartRange.DAY, 1, minutes * 60_000)).size());
        assertEquals(Ring.MINUTES.slots + 51, Blocking.await(stack.stores.rowStore()
                .scan(StoredCharts.PARTITION, RowRange.ascending(new byte[0], null, 10_000), ReadPoint.latest())).rows().size());
    }

    @Test
    void aLaterDeploymentOfTheNameGetsNothingOfTheRemovedOneWhosePastIsDeleted() {
        run(2, 10);
        cloud.serve("a", SimulatedCloud.tally(1_000, 5));
        cloud.deployments = List.of(SimulatedCloud.deployment("shop", 2));
        run(12, 0);

        assertEquals(List.of(0.0), points(new Subject("shop", 2), ChartRange.HOUR).stream().map(ChartPoint::requestsPerSecond)
                .distinct().toList());
        assertEquals(List.of(), points(SHOP, ChartRange.HOUR));
        assertEquals(List.of(), points(SHOP, ChartRange.MONTH));
    }

    @Test
    void theNewestDeploymentBeyondTheLimitIsLeftOutButCountsForTheCloud() {
        int count = StoredCharts.MAX_DEPLOYMENTS + 1;
        cloud.deployments = IntStream.rangeClosed(1, count).mapToObj(i -> SimulatedCloud.deployment("d" + i, i)).toList();
        run(1, 0);

        assertTrue(charts.lacksRoomFor(new Subject("d" + count, count)));
        assertEquals(List.of(), minutes(new Subject("d" + count, count)));
        assertEquals(List.of(0L), minutes(new Subject("d1", 1)));
        assertEquals(2.0 * count, points(Subject.CLOUD, ChartRange.HOUR).getFirst().instances());
    }

    private Periodic.OnLeader newRecorder() {
        return new ChartRecorder(charts, cloud::next, () -> true, cloud).task();
    }

    private void run(int minutes, int requestsEachReading) {
        for (int i = 0; i < minutes * READINGS_A_MINUTE; i++) {
            cloud.serve("a", SimulatedCloud.tally(requestsEachReading, 5));
            recorder.work().run();
        }
    }

    private List<ChartPoint> points(Subject subject, ChartRange range) {
        Window window = Window.of(range, null, cloud.epochMillis);
        return window.points(charts.read(subject, window), Subject.TOTAL);
    }

    private List<Long> minutes(Subject subject) {
        return points(subject, ChartRange.HOUR).stream().map(point -> (point.atMillis() - SimulatedCloud.START_MILLIS) / 60_000)
                .toList();
    }
}
