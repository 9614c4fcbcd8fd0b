package io.lazuli.spec.web;

import io.lazuli.spec.role.RoleKind;
import java.util.OptionalLong;

/**
 * An entity, actor or workflow role as all nodes know it.
 *
 * @param generation the role generation to which its keys shall move
 * @param revision of the deployment; no generation is higher
 * @param packageDigest of the current version, to which a failed update returns
 * @param stateCommand as in {@link EntityOptions}
 */
public record CallableRole(
        String deployment, String role, RoleKind kind, int instances, long generation, long revision, String packageDigest,
        String stateCommand) {

    /** Whether it takes commands. */
    public boolean hasKeys() {
        return kind != RoleKind.WORKFLOW;
    }

    /**
     * Whether an instance may take over a shard. Keys never move back to old code, unless the update is being undone.
     *
     * @param servedBy the generation that had the shard last, if any
     */
    public boolean mayServe(long instanceGeneration, OptionalLong servedBy) {
        long last = servedBy.orElse(instanceGeneration);
        // A generation beyond the revision comes from an update of which this node has not heard yet.
        return last == instanceGeneration || (instanceGeneration == generation && last <= revision);
    }
}
