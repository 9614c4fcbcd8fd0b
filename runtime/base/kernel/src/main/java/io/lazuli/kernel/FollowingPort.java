package io.lazuli.kernel;

import com.typesafe.config.Config;

/**
 * A port for clients that follows those of the queue service and of the gateway where its keys are not set.
 *
 * @param name the last part of its keys {@code lazuli.ports.NAME} and {@code lazuli.ports.shared-NAME}
 */
record FollowingPort(String name, int usualNumber) {

    private static final int USUAL_QUEUE = 10_001;
    /** Between the ports of two nodes that {@code lazuli up} has made. */
    private static final int NODE_DISTANCE = 100;

    int own(Config config) {
        int set = read(config, name);
        return set != 0 ? set : Math.min(HostPort.MAX_PORT, read(config, "queue") + usualNumber - USUAL_QUEUE);
    }

    int shared(Config config) {
        int set = read(config, "shared-" + name);
        int sharedGateway = read(config, "shared-gateway");
        int distance = read(config, "gateway") - sharedGateway;
        boolean usual = sharedGateway != 0 && distance >= 0 && distance % NODE_DISTANCE == 0 && own(config) > distance;
        return set != 0 ? set : usual ? own(config) - distance : 0;
    }

    boolean isOfAnotherService(Config config, int number) {
        return config.getConfig("lazuli.ports").entrySet().stream().anyMatch(port -> !port.getKey().endsWith(name)
                && String.valueOf(port.getValue().unwrapped()).equals(Integer.toString(number)));
    }

    private static int read(Config config, String port) {
        String key = "lazuli.ports." + port;
        return config.hasPath(key) ? new SettingsReader(config).intIn(key, 0, HostPort.MAX_PORT) : 0;
    }
}
