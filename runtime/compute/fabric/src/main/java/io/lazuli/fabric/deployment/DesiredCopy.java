package io.lazuli.fabric.deployment;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.VolumeVersion;
import io.lazuli.spec.role.RoleKind;
import java.util.List;
import java.util.Optional;

/**
 * A copy of an instance that shall run. All copies of an instance are on the same node.
 *
 * @param version of the deployment
 * @param watched whether the update under way depends on its health
 * @param endedNodes that its code has ended by calling exit, or whose disk it has filled
 * @param done empty unless it has completed its work, and so runs nowhere
 */
public record DesiredCopy(
        InstanceSpec spec, int version, Use use, boolean watched, List<EndedNode> endedNodes, Optional<DoneCopy> done) {

    /** One may be an accident; the second bars the instance, before it ends a third. */
    static final int MAX_ENDED_NODES = 2;

    /** What a copy is there for. */
    public enum Use {
        /** The instance as it shall be. */
        PRIMARY,
        /** An instance that overlaps, and so stays until the primary copy is healthy. */
        OUTGOING,
        STAGED
    }

    /** As a version has it. Only {@link DeploymentState#desiredCopies} knows whether it is done. */
    public DesiredCopy(InstanceSpec spec, int version, Use use, boolean watched, List<EndedNode> endedNodes) {
        this(spec, version, use, watched, endedNodes, Optional.empty());
    }

    public boolean isDone() {
        return done.isPresent();
    }

    /** Whether it runs nowhere until a person restarts or updates it. */
    public boolean isBarred() {
        return EndedNode.bar(endedNodes);
    }

    boolean isWeb() {
        return spec.kind() == RoleKind.WEB;
    }

    DesiredCopy awaitingJobs() {
        return with(spec.volumeVersion().held());
    }

    DesiredCopy awaitingRuns() {
        return with(new VolumeVersion(version, 0, false, true));
    }

    /** The same copy, whose volumes count as used by that version. */
    DesiredCopy usingVolumesAs(int otherVersion) {
        return new DesiredCopy(
                spec.withVolumeVersion(new VolumeVersion(otherVersion, 0, false)), otherVersion, use, watched, endedNodes);
    }

    private DesiredCopy with(VolumeVersion other) {
        return new DesiredCopy(spec.withVolumeVersion(other), version, use, watched, endedNodes);
    }

    DesiredCopy as(Use other, boolean isWatched) {
        return new DesiredCopy(spec, version, other, isWatched, endedNodes);
    }
}
