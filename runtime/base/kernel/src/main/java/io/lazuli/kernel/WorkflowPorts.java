package io.lazuli.kernel;

import com.typesafe.config.Config;

/**
 * The ports at which a node serves workflows. The files of earlier releases lack their keys and are never rewritten, so both
 * follow other ports. The configuration needs those of the queue service and of the gateway.
 */
public final class WorkflowPorts {

    private static final FollowingPort PORT = new FollowingPort("workflow", 10_003);

    private WorkflowPorts() {}

    /** @throws SettingsException if its key has no port */
    public static int own(Config config) {
        return PORT.own(config);
    }

    /** That of the node whose gateway's port is the shared one; 0 if the nodes of this machine share none. */
    public static int shared(Config config) {
        return PORT.shared(config);
    }

    /** Whether another port of the same node has this number. */
    public static boolean isOfAnotherService(Config config, int number) {
        return PORT.isOfAnotherService(config, number);
    }
}
