package io.lazuli.service;

import java.util.List;

/** Reports the state of the applications. Every node has this. The methods block, and fail if the fabric does not answer. */
public interface DeploymentInstances {

    /**
     * One copy of an instance that should run. An instance has two while it is updated.
     *
     * @param createdAtMillis distinguishes the deployment from an earlier one of its name
     * @param version of the deployment
     * @param node empty if it has none
     * @param state as {@code lazuli ps} shows it
     * @param sinceMillis when it entered that state, in epoch milliseconds
     * @param restartCount since its first start on that node
     * @param lacksCapacity whether it is Pending because the nodes are full
     */
    record Instance(String deployment, long createdAtMillis, int version, String role, int index, String node, String state,
            long sinceMillis, int restartCount, boolean lacksCapacity) {

        public boolean isReady() {
            return state.equals("Ready");
        }

        public boolean isDone() {
            return state.equals("Done");
        }

        public boolean isFailed() {
            return state.equals("Failed");
        }

        /** Whether its first run on a node is still to come, or has not become Ready yet. */
        public boolean isInFirstStart() {
            return restartCount == 0 && (state.equals("Pending") || state.equals("Starting"));
        }
    }

    /** Sorted by deployment, role and index. Jobs, staged versions and stopped deployments have none. */
    List<Instance> desired();
}
