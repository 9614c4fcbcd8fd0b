package io.lazuli.cli.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi.Instance;
import io.lazuli.api.fabric.UpdateApi.History;
import io.lazuli.api.fabric.UpdateApi.Progress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentStateTest {

    private static final Optional<History> LIVE = history(1, null);
    private static final long HOUR_MILLIS = 3_600_000;

    @ParameterizedTest
    @CsvSource(textBlock = """
            Ready,       0, '',     RUNNING
            Ready,       2, exit 1, RUNNING
            Starting,    0, '',     STARTING
            Starting,    1, '',     STARTING
            Starting,    1, exit 1, FAILING
            Cycling,     3, exit 1, FAILING
            Unhealthy,   0, '',     FAILING
            Unreachable, 0, '',     FAILING
            Pending,     0, '',     PENDING
            """)
    void theInstancesDecideWhileNoUpdateRuns(String phase, int restarts, String error, DeploymentState expected) {
        Instance instance = new Instance(1, "shop", "web", 0, null, null, phase, restarts, 0, error, null, null, null);

        assertEquals(expected,
                DeploymentState.of(shop(1, phase.equals("Ready") ? 1 : 0), LIVE, Optional.of(List.of(instance)), HOUR_MILLIS));
    }

    @ParameterizedTest
    @CsvSource({"1, 10, RUNNING", "2, 10, FAILING", "2, 60, RUNNING"})
    void anInstanceThatKeepsCrashingFailsUntilItHasRunForAMinute(int restarts, int readySeconds, DeploymentState expected) {
        Instance instance = new Instance(1, "shop", "web", 0, null, null, "Ready", restarts, 0, "exit 1", null, null, null);

        assertEquals(expected, DeploymentState.of(shop(1, 1), LIVE, Optional.of(List.of(instance)), readySeconds * 1_000L));
    }

    @Test
    void withoutInstancesItIsIdleOnlyIfAVersionHasComeUp() {
        assertEquals(DeploymentState.IDLE, DeploymentState.of(shop(0, 0), LIVE, Optional.of(List.of()), HOUR_MILLIS));
        assertEquals(DeploymentState.FAILING,
                DeploymentState.of(shop(0, 0), history(0, null), Optional.of(List.of()), HOUR_MILLIS));
    }

    @Test
    void anUpdateGoesBeforeTheInstances() {
        assertEquals(DeploymentState.UPDATING,
                DeploymentState.of(shop(1, 1), history(1, "rolling"), Optional.of(List.of()), HOUR_MILLIS));
        assertEquals(DeploymentState.PAUSED,
                DeploymentState.of(shop(1, 1), history(1, "paused"), Optional.of(List.of()), HOUR_MILLIS));
    }

    @Test
    void whatCannotBeReadIsNotGuessed() {
        assertEquals(DeploymentState.UNKNOWN, DeploymentState.of(shop(1, 1), LIVE, Optional.empty(), HOUR_MILLIS));
        assertEquals(DeploymentState.UNKNOWN, DeploymentState.of(shop(1, 1), Optional.empty(), Optional.of(List.of()),
                HOUR_MILLIS));
    }

    private static Optional<History> history(int current, String stage) {
        Progress update = stage == null ? null : new Progress(2, stage, 0, List.of());
        return Optional.of(new History(current, null, List.of(), update, List.of(), null));
    }

    private static Deployment shop(int instances, int ready) {
        return new Deployment("shop", "", 0, false, List.of(new Deployment.Role("web", "web", instances, ready, null)),
                null, null, null, null, null);
    }
}
