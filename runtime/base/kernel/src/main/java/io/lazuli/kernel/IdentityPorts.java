package io.lazuli.kernel;

import com.typesafe.config.Config;

/** The ports at which a node signs people and programs in. They follow other ports as {@link WorkflowPorts} do. */
public final class IdentityPorts {

    private static final FollowingPort PORT = new FollowingPort("identity", 10_090);

    private IdentityPorts() {}

    /** @throws SettingsException if its key has no port */
    public static int own(Config config) {
        return PORT.own(config);
    }

    /** It is 0 if the nodes of this machine share none. */
    public static int shared(Config config) {
        return PORT.shared(config);
    }

    /** Whether another port of the same node has this number. */
    public static boolean isOfAnotherService(Config config, int number) {
        return PORT.isOfAnotherService(config, number);
    }
}
