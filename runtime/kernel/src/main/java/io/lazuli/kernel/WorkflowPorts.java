package io.lazuli.kernel;

import com.typesafe.config.Config;

/**
 * The ports at which a node serves workflows. The files of earlier releases lack their keys and are never rewritten, so both
 * follow other ports. The configuration needs those of the queue service and of the gateway.
 */
public final class WorkflowPorts {

    private static final int MAX_PORT = 65_535;
    private static final int BEHIND_QUEUE = 2;
    /** Between the ports of two nodes that {@code lazuli up} has made. */
    private static final int NODE_DISTANCE = 100;

    private WorkflowPorts() {}

    /** @throws SettingsException if its key has no port */
    public static int own(Config config) {
        int set = read(config, "workflow");
        return set != 0 ? set : Math.min(MAX_PORT, read(config, "queue") + BEHIND_QUEUE);
    }

    /** That of the node whose gateway's port is the shared one; 0 if the nodes of this machine share none. */
    public static int shared(Config config) {
        int set = read(config, "shared-workflow");
        int sharedGateway = read(config, "shared-gateway");
        int distance = read(config, "gateway") - sharedGateway;
        boolean usual = sharedGateway != 0 && distance >= 0 && distance % NODE_DISTANCE == 0 && own(config) > distance;
        return set != 0 ? set : usual ? own(config) - distance : 0;
    }

    /** Whether another port of the same node has this number. */
    public static boolean isOfAnotherService(Config config, int number) {
        return config.getConfig("lazuli.ports").entrySet().stream().anyMatch(port -> !port.getKey().endsWith("workflow")
                && String.valueOf(port.getValue().unwrapped()).equals(Integer.toString(number)));
    }

    private static int read(Config config, String name) {
        String key = "lazuli.ports." + name;
        return config.hasPath(key) ? new SettingsReader(config).intIn(key, 0, MAX_PORT) : 0;
    }
}
