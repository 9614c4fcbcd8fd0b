package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The way from the current version to another one.
 *
 * @param step as {@link Rollout} numbers them. Rolling, its instances are being replaced; paused, they are replaced;
 *     reverting, they are being put back. Migrating, it is the number of jobs in the earlier rounds
 * @param newEventType the class of a stored event that the current version lacks; empty while there is none
 * @param halted whether it is paused because it has failed and cannot be undone
 */
public record Update(
        HistoryEntry.Cause cause, Version target, UpdatePolicy policy, UpdateStage stage, int step, String newEventType,
        boolean halted) {

    /** The step of an update that has halted in its migration. */
    private static final int BEFORE_STEPS = -1;

    public Update {
        // A node of an earlier version sends none.
        newEventType = newEventType == null ? "" : newEventType;
    }

    boolean needsMigration(Version current) {
        boolean newCode = current.number() == 0 || !target.packageDigest().equals(current.packageDigest());
        boolean newDatabase = !databaseNames(current).containsAll(databaseNames(target));
        return (newCode || newDatabase) && cause != HistoryEntry.Cause.ROLLBACK && !target.beforeUpdate().isEmpty();
    }

    private static List<String> databaseNames(Version version) {
        return version.databases().stream().map(DatabaseRef::database).toList();
    }

    /** The roles whose volumes its {@code before-update} jobs use. Beside a group that has not changed they stop nobody. */
    public Set<String> migratedRoles(Version current) {
        if (!needsMigration(current)) {
            return Set.of();
        }
        GroupUpdate group = new GroupUpdate(current, this);
        return Stream.concat(group.roles().stream().filter(any -> group.stopsForJobs()),
                target.beforeUpdate().stream().map(job -> job.options().volumes())
                        .filter(volumes -> volumes.hasMounts() && !volumes.inGroup()).map(VolumeOptions::ownerRole))
                .collect(Collectors.toSet());
    }

    /**
     * How many of its jobs may have run when this round of the migration ends. A job with dependencies begins a new round,
     * because those may themselves wait for the jobs before it.
     */
    public int jobsAfterRound() {
        List<RoleSpec> jobs = target.beforeUpdate();
        return IntStream.range(step + 1, jobs.size()).filter(index -> jobs.get(index).options().image().hasDependencies())
                .findFirst().orElse(jobs.size());
    }

    /** The roles that its jobs have needed so far. */
    Set<String> awaitedRoles(Version current) {
        return needsMigration(current) ? target.awaitedByJobs(isBeforeSteps() ? step + 1 : Integer.MAX_VALUE) : Set.of();
    }

    /** Those of them that get their new version before the jobs. Staging replaces nothing. */
    Set<String> earlyRoles(Version current) {
        return cause == HistoryEntry.Cause.STAGE || cause == HistoryEntry.Cause.SWAP ? Set.of() : awaitedRoles(current);
    }

    /** Whether its jobs have yet to succeed. */
    boolean isBeforeSteps() {
        return stage == UpdateStage.MIGRATING || step == BEFORE_STEPS;
    }

    public boolean isMigrating() {
        return stage == UpdateStage.MIGRATING;
    }

    /** Whether all instances are replaced, and are watched once more. */
    public boolean isAtLastStep() {
        return stage == UpdateStage.ROLLING && step == Rollout.LAST_STEP;
    }

    public boolean isReversible() {
        return newEventType.isEmpty();
    }

    Update withNewEventType(String className) {
        return new Update(cause, target, policy, stage, step, className, halted);
    }

    Update halt() {
        return new Update(cause, target, policy, UpdateStage.PAUSED, stage == UpdateStage.MIGRATING ? BEFORE_STEPS : step,
                newEventType, true);
    }

    /** A halted update goes on where it has failed. */
    Update retried() {
        return step == BEFORE_STEPS ? at(UpdateStage.MIGRATING, 0) : at(UpdateStage.ROLLING, step);
    }

    Update at(UpdateStage otherStage, int otherStep) {
        return new Update(cause, target, policy, otherStage, otherStep, newEventType, false);
    }

    Update withTarget(Version other) {
        return new Update(cause, other, policy, stage, step, newEventType, halted);
    }

    /** Its number of domains has passed, so it does not pause again. */
    Update withoutPause() {
        return new Update(cause, target, new UpdatePolicy(0, policy.minReadyMillis(), policy.healthTimeoutMillis()), stage, step,
                newEventType, halted);
    }
}
