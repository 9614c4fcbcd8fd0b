package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiJson;
import io.lazuli.fleet.upgrade.ApplicationCheck.Obstacle;
import io.lazuli.fleet.upgrade.Rollout.Kind;
import io.lazuli.fleet.upgrade.Rollout.Phase;
import io.lazuli.fleet.upgrade.Rollout.StepState;
import io.lazuli.fleet.upgrade.UpgradeState.Upgrade;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.service.blobs.UpgradeArchive;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the {@link RolloutPlan} on one node. It is periodic work, so it may block, and a failed round is repeated. */
final class RolloutAgent {

    private static final Logger LOG = LoggerFactory.getLogger(RolloutAgent.class);
    private static final int MAX_SHOWN_OBSTACLES = 5;
    /** A node tries a Failed instance once a minute. So one that only lacked its database gets another start in this time. */
    private static final Duration FAILED_TIMEOUT = Duration.ofMinutes(2);
    /** The hold may end just after a start of the cloud, and the last rollout may have had a short timeout. */
    private static final Duration MIN_END_OF_HOLD_TIMEOUT = Duration.ofMinutes(10);

    private final String node;
    private final NodeProcess process;
    private final UpgradeStore store;
    private final UpgradeArchive archive;
    private final CloudHealth cloud;
    private final ApplicationCheck applications;
    private final Clock clock;
    private final Duration minReady;
    private volatile UpgradeState seen = UpgradeState.NONE;
    private long progressNanos;
    private OptionalLong servesSinceNanos = OptionalLong.empty();
    /** Whether the applications have held up the latest round, and since when they have held up every round. */
    private boolean awaitsApplications;
    private long awaitsApplicationsSinceNanos;

    /** @param minReady a restarted node must serve so long before it counts as back, and an instance must be Ready so long */
    RolloutAgent(String node, NodeProcess process, UpgradeStore store, UpgradeArchive archive, CloudHealth cloud,
            ApplicationCheck applications, Clock clock, Duration minReady) {
        this.node = node;
        this.process = process;
        this.store = store;
        this.archive = archive;
        this.cloud = cloud;
        this.applications = applications;
        this.clock = clock;
        this.minReady = minReady;
    }

    /** The open upgrade as of the last round. Any thread may ask. */
    Optional<Upgrade> openUpgrade() {
        return Optional.ofNullable(seen.upgrade());
    }

    void reconcile() {
        UpgradeState state = store.read();
        if (state.active() && !state.rollout().sameProgress(seen.rollout())) {
            progressNanos = clock.nanos();
        }
        seen = state;
        if (!awaitsApplications) {
            awaitsApplicationsSinceNanos = clock.nanos();
        }
        awaitsApplications = false;
        UncheckedIo.run(() -> {
            boolean steady = isSteady(state);
            if (steady && process.onTrial()) {
                process.confirm();
            }
            if (state.active()) {
                RolloutPlan.Self self = new RolloutPlan.Self(node, process.incarnation(), process.version(), steady);
                act(RolloutPlan.next(state, self, TimeUnit.NANOSECONDS.toMillis(clock.nanos() - progressNanos)), state);
            } else if (state.isHoldOver(clock.epochMillis())) {
                endHold(state);
            } else if (state.upgrade() == null && !process.onTrial()) {
                process.deleteOtherVersions();
            }
        });
    }

    private boolean isSteady(UpgradeState state) {
        boolean awaited = process.onTrial() || (state.active() && state.rollout().nodesIn(StepState.RESTARTING).contains(node));
        if (!awaited || !cloud.serves()) {
            servesSinceNanos = OptionalLong.empty();
            return false;
        }
        servesSinceNanos = OptionalLong.of(servesSinceNanos.orElse(clock.nanos()));
        return clock.nanos() - servesSinceNanos.getAsLong() >= minReady.toNanos();
    }

    private void act(RolloutPlan.Action action, UpgradeState state) throws IOException {
        switch (action) {
            case NONE -> { }
            case CHECK -> check(state);
            case TAKE_TURN -> takeTurn(state);
            case RESTART -> restart(state);
            case REPORT_RETURN -> advance(state, now -> now.returned(node));
            case REPORT_FALLBACK -> advance(state, now -> now.failed(node,
                    node + " did not come back after its switch, and has returned to the version that it had; see its output"));
            case VERIFY -> {
                if (mayProceed(state, "")) {
                    recordApplications(state);
                    advance(state, now -> now.done(node));
                }
            }
            case COMPLETE -> {
                if (mayProceed(state, "")) {
                    advance(state, now -> now.completed(clock.epochMillis()));
                }
            }
            case TIME_OUT -> advance(state, RolloutPlan::timedOut);
        }
    }

    private void check(UpgradeState state) throws IOException {
        UnaryOperator<UpgradeState> outcome = outcomeOfChecks(state);
        UpgradeState next = store.update(now -> now.has(state.rollout().id()) && now.active()
                && now.rollout().nodesIn(StepState.CHECKING).contains(node) ? outcome.apply(now) : now);
        if (state.rollout().kind() == Kind.UPGRADE && next.rollout().phase() != Phase.CHECKING) {
            archive.delete();
        }
    }

    private UnaryOperator<UpgradeState> outcomeOfChecks(UpgradeState state) {
        Optional<String> target = state.target(node);
        try {
            if (target.isPresent()) {
                process.checkUnchanged(target.get());
            }
            if (target.equals(Optional.of(process.version())) && !process.onTrial()) {
                // An upgrade that goes on must still verify the steps that it has taken.
                boolean verifies = state.rollout().kind() == Kind.UPGRADE && state.upgrade().previous().containsKey(node);
                return now -> now.checked(node, !verifies, "");
            }
            String version = state.rollout().kind() == Kind.UPGRADE ? stage(state.upgrade().sha256()) : "";
            process.checkRestart(target);
            return now -> now.checked(node, false, version);
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                // The node stops, and checks again after its next start.
                throw new UncheckedIOException(e);
            }
            LOG.warn("this node refuses the {}: {}", ApiJson.word(state.rollout().kind()), e.toString());
            return now -> now.failed(node, node + " refuses: " + e.getMessage());
        }
    }

    private String stage(String sha256) throws IOException {
        process.checkUpgradable();
        long sizeBytes = archive.sizeBytes(sha256).orElseThrow(() -> new IOException("the archive is no longer stored"));
        return process.stage(sha256, sizeBytes, archive::copyTo, cloud.formatLevel());
    }

    private void takeTurn(UpgradeState state) {
        state.target(node).ifPresent(process::prepare);
        if (mayProceed(state, state.rollout().kind() == Kind.UPGRADE ? "" : node)) {
            recordApplications(state);
            UpgradeState next = advance(state, now -> now.restarting(node, process.incarnation(), process.version()));
            if (next.active() && next.rollout().turn().incarnation().equals(process.incarnation())) {
                restart(next);
            }
        }
    }

    private void restart(UpgradeState state) {
        cloud.withdraw();
        process.restart(state.target(node), Duration.ofMillis(state.rollout().timeoutMillis()));
    }

    private void recordApplications(UpgradeState state) {
        if (state.rollout().kind() == Kind.UPGRADE) {
            applications.recordSteady(state.upgrade());
        }
    }

    /** Rollbacks and restarts do not wait for applications, because they may be the remedy. */
    private boolean mayProceed(UpgradeState state, String except) {
        return isWhole(state, except) && (state.rollout().kind() != Kind.UPGRADE || areApplicationsReady(state));
    }

    /** Stores what is missing, for the status, or stops the upgrade. */
    private boolean areApplicationsReady(UpgradeState state) {
        Optional<Obstacle> found = checkApplications(state);
        found.ifPresent(obstacle -> {
            if (obstacle.failed() && applicationWaitMillis() >= FAILED_TIMEOUT.toMillis()) {
                advance(state, now -> now.stopped(obstacle.text()));
            } else if (!obstacle.text().equals(state.rollout().detail())) {
                advance(state, now -> now.waiting(obstacle.text()));
            }
        });
        return found.isEmpty();
    }

    private void endHold(UpgradeState state) {
        Optional<Obstacle> found = checkApplications(state);
        if (found.isEmpty()) {
            store.update(now -> now.equals(state) ? now.finish(false) : now);
        } else if (applicationWaitMillis() >= Math.max(state.rollout().timeoutMillis(), MIN_END_OF_HOLD_TIMEOUT.toMillis())) {
            store.update(now -> now.equals(state) ? now.stoppedAtEndOfHold(found.get().text()) : now);
        }
    }

    private Optional<Obstacle> checkApplications(UpgradeState state) {
        Optional<Obstacle> found = applications.obstacle(state.upgrade(), List.of(), minReady);
        awaitsApplications = found.isPresent();
        return found;
    }

    private long applicationWaitMillis() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos() - awaitsApplicationsSinceNanos);
    }

    /** Stores what is missing, for the status. */
    private boolean isWhole(UpgradeState state, String except) {
        if (state.rollout().forced()) {
            return true;
        }
        String obstacles = cloud.obstacles(state.rollout().nodes(), except).stream().limit(MAX_SHOWN_OBSTACLES)
                .collect(Collectors.joining("; "));
        if (!obstacles.isEmpty() && !obstacles.equals(state.rollout().detail())) {
            advance(state, now -> now.waiting(obstacles));
        }
        return obstacles.isEmpty();
    }

    /** Applies the change only if the rollout is still where it was when the change was decided. */
    private UpgradeState advance(UpgradeState decidedOn, UnaryOperator<UpgradeState> change) {
        return store.update(now -> decidedOn.rollout().sameProgress(now.rollout()) ? change.apply(now) : now);
    }
}
