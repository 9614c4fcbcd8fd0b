package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.BuildOptions;

/**
 * What a deployment keeps about builds. It has none until it is first built or gets options, and none after its removal.
 *
 * @param highestBuild the highest number whose result it has taken
 * @param fenceRevision the result of a build that has started at a lower revision is refused
 */
public record BuildLedger(BuildOptions options, int highestBuild, long fenceRevision) {

    /** Without a ledger any event may have brought other code, so the fence is at the present revision. */
    public static BuildLedger of(DeploymentState state) {
        return state.builds().orElseGet(() -> new BuildLedger(BuildOptions.NONE, highestIn(state), state.revision()));
    }

    static int highestIn(DeploymentState state) {
        return state.versions().history().stream().mapToInt(entry -> entry.origin().number()).max().orElse(0);
    }
}
