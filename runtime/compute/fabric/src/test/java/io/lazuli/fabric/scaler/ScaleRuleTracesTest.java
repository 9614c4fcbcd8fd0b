package io.lazuli.fabric.scaler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import io.lazuli.spec.instance.CopyId;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.testsupport.TestSeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A rule against traces of load, with one look each second and instances that take their time to start. */
class ScaleRuleTracesTest {
    private static final String QUEUE =
            "kind = queue, queue = pictures, scale { min = 0, max = 20, messages-per-instance = 100 }";
    private static final String WEB = "kind = web, scale { min = 0, max = 10, requests-per-instance = 20 }";
    private static final OptionalLong NONE = OptionalLong.empty();
    private static final Load MISSING = new Load(NONE, Optional.empty(), NONE, NONE);

    private final List<Integer> readyAtSecond = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();
    private RoleSpec role;
    private ScaledRole scaled;
    private long startMillis = Instant.parse("2026-03-27T00:00:00Z").toEpochMilli();
    private int second;
    private int startSeconds = 2;
    private int healthy = Integer.MAX_VALUE;
    private boolean updating;

    private void given(String conf, int count) {
        role = Samples.ruledRole("role", count, conf);
        IntStream.range(0, count).forEach(index -> readyAtSecond.add(-1_000));
        scaled = new ScaledRole(watched());
    }

    private Watched watched() {
        int count = readyAtSecond.size();
        List<CopyId> ready = IntStream.range(0, Math.min(count, healthy)).filter(index -> readyAtSecond.get(index) <= second)
                .mapToObj(index -> new CopyId(new InstanceKey("shop", "role", index), 1)).toList();
        return new Watched("shop", 1, Tenancy.DEFAULT, role.withInstances(count), updating, ready, Math.max(0, count - healthy),
                startMillis + 1_000L * (ready.isEmpty() ? 0 : readyAtSecond.get(ready.size() - 1)));
    }

    private void run(int seconds, IntFunction<Load> trace) {
        for (int end = second + seconds; second < end; second++) {
            scaled.watch(watched());
            scaled.decide(trace.apply(second), second * 1_000L, startMillis + second * 1_000L).ifPresent(this::carryOut);
        }
    }

    private void carryOut(AutoScale decided) {
        steps.add(second + "s:" + decided.to());
        reasons.add(decided.reason());
        while (readyAtSecond.size() < decided.to()) {
            readyAtSecond.add(second + startSeconds);
        }
        readyAtSecond.subList(decided.to(), readyAtSecond.size()).clear();
    }

    private static Load messages(long count) {
        return new Load(OptionalLong.of(count), Optional.empty(), NONE, NONE);
    }

    private static Load requests(double underWay, boolean waking, boolean complete) {
        return new Load(NONE, Optional.of(new Load.Requests(underWay, waking, complete)), NONE, NONE);
    }

    private static Load cpu(long millicores) {
        return new Load(NONE, Optional.empty(), NONE, OptionalLong.of(millicores));
    }

    @Test
    void aBurstIsAnsweredAtOnceAndTheRoleReturnsToZeroInFewSteps() {
        given(QUEUE, 0);
        run(600, at -> messages(at < 10 ? 0 : Math.max(0, 10_000 - 250 * (at - 10))));
        assertEquals(List.of("10s:4", "12s:16", "14s:20", "342s:18", "358s:0"), steps);
        assertEquals("10000 messages in the queue pictures, 100 for each instance; more of the 20 follow when these are Ready",
                reasons.getFirst());
        assertEquals("0 messages in the queue pictures, 100 for each instance; no instance was needed for 5 min",
                reasons.getLast());
    }

    @Test
    void aSawtoothMakesTheCountRiseOnceAndStay() {
        given(QUEUE, 1);
        run(3_600, at -> messages(at % 120 * 5));
        assertEquals(List.of("21s:2", "41s:3", "61s:4", "81s:5", "101s:6"), steps);
    }

    @Test
    void aNoisyDayIsNeverShortOfInstancesForLongAndChangesSeldom() {
        Random random = new Random(TestSeed.get());
        given(WEB, 0);
        int[] shortSeconds = {0};
        long[] instanceSeconds = {0};
        run(86_400, at -> {
            double load = Math.max(0, -160 * Math.cos(at * 2 * Math.PI / 86_400)) * (0.8 + 0.4 * random.nextDouble());
            shortSeconds[0] += load > 20 * readyAtSecond.size() ? 1 : 0;
            instanceSeconds[0] += readyAtSecond.size();
            return requests(load, false, true);
        });
        assertTrue(steps.size() <= 60 && shortSeconds[0] <= 30, steps + ", short for " + shortSeconds[0] + " s");
        assertTrue(instanceSeconds[0] < 4 * 86_400, "the mean count is below 4, where the peak needs 10");
        assertEquals(0, readyAtSecond.size());
    }

    @Test
    void aBacklogThatGrowsWhileInstancesStartCausesNoRunAway() {
        startSeconds = 600;
        given(QUEUE, 0);
        run(500, at -> messages(1_000L * at));
        assertEquals(List.of("1s:4"), steps);
    }

    @Test
    void failingInstancesCauseNoRunAwayAndTheLastOneStaysVisible() {
        healthy = 0;
        given(QUEUE, 1);
        run(900, at -> messages(1_000L * at));
        run(900, at -> messages(0));
        assertEquals(List.of("1s:2", "1199s:1"), steps);
    }

    @Test
    void aRoleWhoseQueueIsGoneGetsAnInstanceThatCreatesIt() {
        given(QUEUE, 0);
        run(900, at -> messages(Load.NO_QUEUE));
        assertEquals(List.of("0s:1"), steps);
    }

    @Test
    void heldRequestsWakeOneInstanceHoweverManyTheyAre() {
        given(WEB, 0);
        run(20, at -> requests(200 * at, true, true));
        run(5, at -> requests(30, false, true));
        assertEquals(List.of("0s:1", "20s:2"), steps);
    }

    @Test
    void theReasonOfAWakeUpNeverNamesALoadOfZero() {
        given(WEB, 0);
        run(1, at -> requests(0.02, false, true));
        assertEquals(List.of("fewer than 0.1 requests under way, 20 for each instance"), reasons);
    }

    @Test
    void aMissingMetricChangesNothingAndIsNamed() {
        given(QUEUE, 7);
        run(1_000, at -> MISSING);
        assertEquals(List.of(), steps);
        assertEquals(Optional.of(new Work.Scaling("role", 0, 20, 0, Work.Obstacle.MISSING_METRIC, startMillis,
                "the messages in the queue pictures cannot be read")), scaled.status());
    }

    @Test
    void aSilentGatewayAllowsGrowthButNoShrinking() {
        given(WEB, 2);
        run(1_000, at -> requests(at == 0 ? 100 : 0, false, false));
        assertEquals(List.of("0s:5"), steps);
    }

    @Test
    void duringAnUpdateItGrowsButDoesNotShrink() {
        updating = true;
        given(QUEUE, 2);
        run(1_000, at -> messages(at == 0 ? 300 : 0));
        updating = false;
        run(1_000, at -> messages(0));
        assertEquals(List.of("0s:3", "1299s:0"), steps);
    }

    @Test
    void theTimetableFollowsItsZoneAcrossAChangeOfTheClocksAndTheGreatestNeedWins() {
        startMillis = Instant.parse("2026-03-29T05:00:00Z").toEpochMilli();
        given("kind = web, scale { max = 9, requests-per-instance = 20, timetable = \"Sun 08:00-09:00 = 3\", "
                + "time-zone = europe/berlin }", 1);
        run(9_000, at -> requests(at == 4_000 ? 100 : 30, false, true));
        assertEquals(List.of("0s:2", "3600s:3", "4000s:5", "4301s:3", "7499s:2"), steps);
        assertEquals("the timetable has Sun 08:00-09:00 = 3 (Europe/Berlin)", reasons.get(1));
    }

    @Test
    void cpuCountsOnlyOnceAllInstancesAreWarmAndWhenItIsClearlyAboveTheTarget() {
        given("kind = worker, resources.cpu = 500m, scale { max = 9, cpu-percent = 50 }", 2);
        run(10, at -> cpu(540));
        run(16, at -> cpu(at == 10 ? 750 : 5_000));
        run(100, at -> cpu(750));
        assertEquals(List.of("10s:3"), steps);
        assertEquals("75% CPU for each of 2, with a target of 50%", reasons.getFirst());
    }

    @Test
    void anyRequestKeepsARoleAwakeThatScalesByAnotherMetric() {
        given("kind = web, scale { min = 0, cpu-percent = 50, shrink-after = 20 s }", 0);
        run(200, at -> new Load(NONE, requests(at < 100 ? 0.01 : 0, false, true).requests(), NONE, OptionalLong.of(5)));
        assertEquals(List.of("0s:1", "119s:0"), steps);
    }

    @Test
    void aQuotaThatHasRefusedIsNamedAndAskedAgainLater() {
        given(QUEUE, 1);
        scaled.noteQuota("no more", 0);
        run(6, at -> messages(200));
        assertEquals(List.of("5s:2"), steps);
        assertEquals(Work.Obstacle.QUOTA, scaled.status().orElseThrow().obstacle());
    }
}
