package io.lazuli.fabric.scaler;

import io.lazuli.fabric.api.Work;
import io.lazuli.fabric.api.Work.Obstacle;
import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import java.util.Optional;

/** What the scaler remembers of one role. Times are those of a monotonic clock, unless they are called epoch. No I/O. */
final class ScaledRole {
    /** A quota that has refused is asked again after this time. */
    static final long QUOTA_RETRY_MILLIS = 5_000;

    final Reading messages = new Reading();
    final Reading work = new Reading();

    private final Stabilizer stabilizer = new Stabilizer();
    private Watched watched;
    private String quotaProblem = "";
    private long quotaRefusedMillis;
    private Work.Scaling status;

    ScaledRole(Watched watched) {
        this.watched = watched;
    }

    Watched watched() {
        return watched;
    }

    void watch(Watched now) {
        watched = now;
    }

    Optional<AutoScale> decide(Load load, long nowMillis, long epochMillis) {
        Need need = Need.of(watched, load, epochMillis);
        if (watched.rule().clamp(need.instances()) <= watched.count()) {
            quotaProblem = "";
        }
        Obstacle obstacle = !quotaProblem.isEmpty() ? Obstacle.QUOTA : need.instances() > watched.rule().max() ? Obstacle.MAX
                : need.missing().isEmpty() ? Obstacle.NONE : Obstacle.MISSING_METRIC;
        String detail = switch (obstacle) {
            case QUOTA -> quotaProblem;
            case MISSING_METRIC -> need.missing() + " cannot be read";
            case MAX, NONE -> need.reason();
        };
        status = new Work.Scaling(watched.role().name(), watched.rule().min(), watched.rule().max(), need.instances(), obstacle,
                status != null && status.obstacle() == obstacle ? status.sinceMillis() : epochMillis, detail);
        return stabilizer.decide(watched, need, nowMillis)
                .filter(decided -> quotaProblem.isEmpty() || nowMillis - quotaRefusedMillis >= QUOTA_RETRY_MILLIS);
    }

    /** @param problem empty if no quota has stood in the way of the last change */
    void noteQuota(String problem, long nowMillis) {
        quotaProblem = problem;
        quotaRefusedMillis = nowMillis;
    }

    /** As of the last decision. */
    Optional<Work.Scaling> status() {
        return Optional.ofNullable(status);
    }
}
