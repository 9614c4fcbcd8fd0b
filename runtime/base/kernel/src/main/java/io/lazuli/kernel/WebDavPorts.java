package io.lazuli.kernel;

import com.typesafe.config.Config;

/** The ports at which a node serves containers as drives. They follow other ports as {@link WorkflowPorts} do. */
public final class WebDavPorts {

    private static final FollowingPort PORT = new FollowingPort("webdav", 10_091);

    private WebDavPorts() {}

    /** @throws SettingsException if its key has no port */
    public static int own(Config config) {
        return PORT.own(config);
    }

    /** It is 0 if the nodes of this machine share none. */
    public static int shared(Config config) {
        return PORT.shared(config);
    }

    /** The one that devices are told. */
    public static int advertised(Config config) {
        return shared(config) == 0 ? own(config) : shared(config);
    }

    /** Whether another port of the same node has this number. */
    public static boolean isOfAnotherService(Config config, int number) {
        return PORT.isOfAnotherService(config, number);
    }
}
