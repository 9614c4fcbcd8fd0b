package io.lazuli.fabric.job;

import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.api.JobService.RunCause;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.agent.JobProtocol;
import io.lazuli.spec.agent.LogTail;
import io.lazuli.spec.agent.RunResult;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.Resources;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Optional;

/**
 * One run as it is stored.
 *
 * @param attempt 1 unless it is a retry
 * @param start empty until it is given to a node
 * @param changedAtMillis when it was last stored; a run that has ended does not change
 */
public record JobRun(
        int number, RoleSpec role, String packageDigest, RunCause cause, int attempt, Optional<Start> start, RunResult result,
        LogTail log, long changedAtMillis) {

    static final long MIN_BACKOFF_MILLIS = 10_000;
    private static final Backoff BACKOFF = Backoff.exponential(MIN_BACKOFF_MILLIS, 320_000);

    /** See {@link JobProtocol.Order}. */
    public record Start(long id, NodeId node, String runnerId, long atMillis) {}

    JobRun with(Optional<Start> newStart, RunResult newResult, LogTail newLog, long nowMillis) {
        return new JobRun(number, role, packageDigest, cause, attempt, newStart, newResult, newLog, nowMillis);
    }

    boolean isActive() {
        return !result.hasEnded();
    }

    boolean is(RunResult.State state) {
        return result.state() == state;
    }

    boolean isOf(String roleName) {
        return role.name().equals(roleName);
    }

    /** An interactive run only borrows the package and the settings of its role. */
    boolean countsFor(String roleName) {
        return isOf(roleName) && !isInteractive();
    }

    boolean isInteractive() {
        return cause.trigger() == JobService.Trigger.INTERACTIVE;
    }

    boolean isOn(NodeId node) {
        return start.map(Start::node).equals(Optional.of(node));
    }

    boolean isMigration() {
        return cause.trigger() == JobService.Trigger.UPDATE;
    }

    /** Whether it waits for nothing but a node. */
    boolean isStartable(long nowMillis) {
        return isStartableFor(0, nowMillis);
    }

    boolean isStartableFor(long millis, long nowMillis) {
        return is(RunResult.State.PENDING) && isUnchangedFor(BACKOFF.delayMillis(attempt - 1) + millis, nowMillis);
    }

    /** Also true if the clock was set back by so much, so that no wait lasts until it has caught up. */
    boolean isUnchangedFor(long millis, long nowMillis) {
        return Math.abs(nowMillis - changedAtMillis) >= millis;
    }

    JobProtocol.Order order(JobView view) {
        InstanceSpec spec = new InstanceSpec(
                key(view.name()), view.generation(), packageDigest, RoleKind.JOB,
                role.roleClass(), role.isolation(), role.settings(), role.stopTimeoutMillis(), role.memoryMib(), role.options())
                .withSecrets(role.secrets()).withVolumeVersion(isMigration() && role.options().volumes().hasMounts()
                        ? new VolumeVersion(cause.version(), 0, false) : VolumeVersion.NONE);
        Start started = start.orElseThrow();
        // The words for an image are its command already.
        List<String> arguments = role.options().hasImage() ? List.of() : cause.arguments();
        return new JobProtocol.Order(started.id(), started.runnerId(), view.deployment().owned(spec, cause.version()),
                arguments, is(RunResult.State.STOPPING), isInteractive(),
                volumeOwner(view.name()).filter(owner -> !isMigration() && !isInteractive() && view.mayRun(owner))
                        .map(owner -> role.kind()));
    }

    InstanceKey key(String deployment) {
        return new InstanceKey(deployment, role.name(), number);
    }

    /** The instance whose volumes it uses. */
    Optional<InstanceKey> volumeOwner(String deployment) {
        return Optional.of(role.options().volumes()).filter(VolumeOptions::hasMounts)
                .map(volumes -> new InstanceKey(deployment, volumes.ownerRole(), volumes.ownerIndex()));
    }

    Resources resources() {
        return role.options().sizing().resources();
    }

    /** As commands name it. */
    String name(String deployment) {
        return deployment + "/" + role.name() + "/" + number;
    }
}
