package io.lazuli.fleet.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.fleet.upgrade.ApplicationBaseline.Snapshot;
import io.lazuli.service.DeploymentInstances.Instance;
import io.lazuli.storage.store.StoreLimits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ApplicationBaselineTest {

    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final Duration MIN_READY = Duration.ofSeconds(10);
    private static final ApplicationBaseline EMPTY = ApplicationBaseline.empty("a");

    private final ApplicationBaseline twoReady = EMPTY.withSteady(now(ready(0, 60, 0), ready(1, 60, 0)));

    @Test
    void whatWasReadyMustBeReadyAgainOnAnyNode() {
        assertEquals(List.of(in("Failed", 1)), missing(twoReady, ready(0, 60, 0), in("Failed", 1)));
        assertEquals(List.of(in("Starting", 1)), missing(twoReady, ready(0, 60, 0), in("Starting", 1)));
        assertEquals(List.of(), missing(twoReady, ready(0, 60, 0), on("b", "Ready", 1, 0)));
        assertEquals(List.of(), missing(twoReady.ignoring(List.of("shop")), in("Failed", 0), in("Failed", 1)));
    }

    @Test
    void aMomentOfBeingReadyIsNotEnough() {
        assertEquals(1, missing(twoReady, ready(0, 1, 0)).size());
        assertEquals(0, missing(twoReady, ready(0, 10, 0)).size());
        assertEquals(1, missing(twoReady, ready(0, 29, 3)).size());
        assertEquals(0, missing(twoReady, ready(0, 30, 3)).size());
    }

    @Test
    void whatWasFailedOrFlappingIsNotAwaited() {
        ApplicationBaseline baseline = EMPTY.withSteady(now(in("Failed", 0), ready(1, 20, 4)));
        assertEquals(List.of(), missing(baseline, in("Failed", 0), in("Failed", 1)));

        ApplicationBaseline afterItsMove = baseline.withSteady(now(ready(0, 20, 0)));
        assertEquals(List.of(), missing(afterItsMove, in("Failed", 0)));
    }

    @Test
    void whatWasDeployedJustBeforeTheUpgradeIsAwaited() {
        assertEquals(1, missing(EMPTY.withSteady(now(ready(0, 1, 0))), in("Cycling", 0)).size());
    }

    @Test
    void laterStepsAddInstancesAndForgetNone() {
        ApplicationBaseline next = twoReady.withSteady(now(in("Failed", 0), ready(1, 60, 0), ready(2, 60, 0)));
        assertEquals(3, missing(next, in("Failed", 0), in("Failed", 1), in("Failed", 2)).size());
    }

    @Test
    void scalingStoppingAndRemovingHoldNothingUp() {
        assertEquals(List.of(), missing(twoReady));
        assertEquals(List.of(), missing(twoReady, ready(0, 60, 0)));
        assertEquals(List.of(), missing(twoReady, ready(0, 60, 0), ready(1, 60, 0), in("Failed", 2)));
        assertEquals(List.of(), missing(twoReady, ready(0, 60, 0), in("Pending", 1), ready(2, 60, 0)));
    }

    @Test
    void anotherVersionOrDeploymentOfThatNameHoldsNothingUp() {
        Instance updated = new Instance("shop", 1, 2, "web", 0, "a", "Failed", 0, 5, false);
        assertEquals(List.of(), missing(twoReady, updated));
        assertEquals(List.of(), missing(twoReady, updated, in("Stopping", 1)));
        assertEquals(List.of(), missing(twoReady, new Instance("shop", 2, 1, "web", 0, "a", "Failed", 0, 5, false)));

        assertEquals(1, missing(twoReady.withSteady(now(updated)), in("Failed", 0)).size(), "the update was undone");
        Instance steady = new Instance("shop", 1, 2, "web", 0, "a", "Ready", 0, 0, false);
        assertEquals(List.of(updated), missing(twoReady.withSteady(now(steady)), updated));
    }

    @Test
    void withoutARecordOnlyTroubleThatTheNewVersionCannotHaveCausedIsSpared() {
        assertEquals(1, presumedMissing(on("a", "Failed", 0, 5)));
        assertEquals(1, presumedMissing(on("b", "Starting", 0, 0)));
        assertEquals(1, presumedMissing(on("", "Pending", 0, 0)));
        assertEquals(0, presumedMissing(on("b", "Cycling", 0, 2)));
        assertEquals(0, presumedMissing(on("", "Failed", 0, 0)), "it is barred");
        assertEquals(0, presumedMissing(new Instance("shop", 1, 1, "web", 0, "", "Pending", 0, 0, true)));
    }

    @Test
    void theLargestBaselineFitsIntoARow() {
        ApplicationBaseline largest = EMPTY.withSteady(new Snapshot(IntStream.range(0, 10 * (ApplicationBaseline.MAX_ROLES + 1))
                .mapToObj(i -> new Instance(longName(i / 10), NOW_MILLIS, 99_999, longName(0), i % 10, "a", "Ready", 0, 0, false))
                .toList(), NOW_MILLIS))
                .ignoring(IntStream.range(0, ApplicationBaseline.MAX_IGNORED).mapToObj(i -> longName(i)).toList());

        assertEquals(ApplicationBaseline.MAX_ROLES, largest.roles().size());
        assertTrue(ApiJson.write(largest).length < StoreLimits.MAX_VALUE_BYTES);
    }

    private static String longName(int number) {
        return "n".repeat(58) + (10_000 + number);
    }

    private static int presumedMissing(Instance instance) {
        return missing(EMPTY.presumed(now(instance), Set.of("a")), instance).size();
    }

    private static List<Instance> missing(ApplicationBaseline baseline, Instance... instances) {
        return baseline.notReadyAgain(now(instances), MIN_READY);
    }

    private static Snapshot now(Instance... instances) {
        return new Snapshot(List.of(instances), NOW_MILLIS);
    }

    private static Instance ready(int index, int seconds, int restartCount) {
        return new Instance("shop", 1, 1, "web", index, "a", "Ready", NOW_MILLIS - seconds * 1_000L, restartCount, false);
    }

    private static Instance in(String state, int index) {
        return on("a", state, index, 0);
    }

    private static Instance on(String node, String state, int index, int restartCount) {
        return new Instance("shop", 1, 1, "web", index, node, state, 0, restartCount, false);
    }
}
