package io.lazuli.monitor.charts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.monitor.ChartApi.ChartPoint;
import io.lazuli.api.monitor.ChartApi.ChartRange;
import io.lazuli.monitor.load.RequestTally;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FiguresTest {

    private static final Subject SHOP = new Subject("shop", 1);
    private static final int ROUNDS = 200;

    private final Random random = new Random(TestSeed.get());

    @Test
    void aRowGivesBackItsFirstSeriesAndKeepsToItsLimit() {
        for (int round = 0; round < ROUNDS; round++) {
            Map<String, Figures> series = new HashMap<>(Map.of(Subject.TOTAL, anyFigures()));
            IntStream.range(0, random.nextInt(30)).forEach(i -> series.put("role-" + i, anyFigures()));
            Period period = new Period(random.nextLong(), series);
            byte[] row = period.encode();
            Period read = Period.decode(row).orElseThrow();

            assertTrue(row.length <= Period.MAX_BYTES);
            assertEquals(period.startMillis(), read.startMillis());
            assertTrue(read.series().size() >= Math.min(series.size(), 4));
            assertEquals(List.copyOf(period.series().entrySet()).subList(0, read.series().size()),
                    List.copyOf(read.series().entrySet()));
        }
    }

    @Test
    void percentilesAreThoseOfAllRequestsHoweverTheyAreSpreadOverNodesAndMinutes() {
        for (int round = 0; round < 20; round++) {
            SimulatedCloud cloud = new SimulatedCloud("a", "b");
            Sampler sampler = new Sampler();
            sampler.sample(cloud.next());
            List<Long> nanos = new ArrayList<>();
            List<Period> periods = new ArrayList<>();
            for (int reading = 0; reading < 50; reading++) {
                long duration = (long) Math.pow(10, 6 + 4 * random.nextDouble());
                int count = 1 + random.nextInt(random.nextBoolean() ? 3 : 500);
                nanos.addAll(Collections.nCopies(count, duration));
                cloud.serve(random.nextBoolean() ? "a" : "b", SimulatedCloud.tally(count, RequestTally.bucketOf(duration)));
                periods.add(new Period(reading * 60_000L, sampler.sample(cloud.next()).get(SHOP)));
            }
            Collections.sort(nanos);
            Collections.shuffle(periods, random);
            ChartPoint hour = new Window(0, 3_600_000, 3_600_000).points(periods, "web").getFirst();

            assertEquals(nanos.size() / 500.0, hour.requestsPerSecond(), 1e-5);
            double exactMillis = nanos.get((int) Math.ceil(0.99 * nanos.size()) - 1) / 1e6;
            assertEquals(0, Math.log(hour.p99Millis() / exactMillis), Math.log(1.42));
        }
    }

    @Test
    void restartsAndSilencesNeverInventRequests() {
        SimulatedCloud cloud = new SimulatedCloud("a");
        Sampler sampler = new Sampler();
        int known = 0;
        for (int round = 0; round < 5 * ROUNDS; round++) {
            cloud.serve("a", SimulatedCloud.tally(70, 5));
            switch (random.nextInt(10)) {
                case 0 -> cloud.restart("a");
                case 1 -> cloud.silent.add("a");
                case 2, 3, 4 -> cloud.silent.clear();
                default -> { }
            }
            Double rate = sampler.sample(cloud.next()).get(SHOP).get("web").point(0).requestsPerSecond();
            if (rate != null) {
                assertEquals(7.0, rate);
                known++;
            }
        }
        assertTrue(known > ROUNDS);
    }

    @Test
    void useIsSummedOverNodesASharedQueueCountsOnceAndWhatIsNotMeasuredIsUnknown() {
        SimulatedCloud cloud = new SimulatedCloud("a", "b");
        cloud.deployments = List.of(SimulatedCloud.deployment("shop", 1), SimulatedCloud.deployment("blog", 2));
        CloudReading.QueueLength orders = new CloudReading.QueueLength("home", "orders", OptionalLong.of(9));
        cloud.queues.putAll(Map.of(SimulatedCloud.WEB, orders, new RoleKey("blog", "web"), orders));
        Map<Subject, Map<String, Figures>> sample = new Sampler().sample(cloud.next());

        assertEquals(new ChartPoint(0, null, null, null, null, 4.0, 4L, 200.0, 2L << 20, 9.0, 9L),
                sample.get(Subject.CLOUD).get(Subject.TOTAL).point(0));
        assertEquals(new ChartPoint(0, null, null, null, null, 2.0, 2L, null, null, 9.0, 9L),
                sample.get(new Subject("blog", 2)).get("web").point(0));
    }

    @Test
    void aWindowEndsWithTheLastMinuteAndFitsIntoItsRing() {
        for (int round = 0; round < 10 * ROUNDS; round++) {
            long nowMillis = random.nextLong(1L << 42);
            ChartRange range = ChartRange.values()[random.nextInt(3)];
            int step = 1 + random.nextInt(120);
            int minutes = List.of(60, 1_440, 43_200).get(range.ordinal());
            if (minutes % step != 0 || (range == ChartRange.MONTH && step % 60 != 0)) {
                assertTrue(assertThrows(ApiException.class, () -> Window.of(range, step, nowMillis)).getMessage()
                        .contains("stepMinutes"));
            } else {
                Window window = Window.of(range, step, nowMillis);
                assertTrue(window.contains(nowMillis - 60_000));
                assertEquals(minutes * 60_000L, window.toMillis() - window.fromMillis());
                assertTrue(minutes * 60_000L < window.ring().slots * window.ring().periodMillis);
            }
        }
    }

    private Figures anyFigures() {
        List<Long> buckets =
                IntStream.range(0, RequestTally.BUCKETS).mapToObj(i -> random.nextBoolean() ? 0 : anyCount()).toList();
        return new Figures(anyCount(), new RequestTally(anyCount(), buckets), anyGauge(), anyGauge(), anyGauge(), anyGauge());
    }

    private Gauge anyGauge() {
        return random.nextBoolean() ? Gauge.UNKNOWN : Gauge.of(anyCount()).merge(Gauge.of(anyCount()));
    }

    private long anyCount() {
        return random.nextLong() >>> random.nextInt(8, Long.SIZE);
    }
}
