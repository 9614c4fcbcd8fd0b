package io.lazuli.kernel;

import com.typesafe.config.Config;

/** The ports at which an edge node serves SQL databases. Without their keys they follow other ports. */
public enum DatabasePorts {
    WRITE("database", 10_032),
    READ("database-read", 10_033);

    private final String key;
    private final int usualNumber;

    DatabasePorts(String key, int usualNumber) {
        this.key = key;
        this.usualNumber = usualNumber;
    }

    /** The last part of {@code lazuli.ports.NAME}. */
    public String key() {
        return key;
    }

    public int usualNumber() {
        return usualNumber;
    }

    /** @throws SettingsException if its key has no port */
    public int own(Config config) {
        return new FollowingPort(key, usualNumber).own(config);
    }

    /** The one that the nodes of this machine share; 0 if they share none. */
    public int shared(Config config) {
        return new FollowingPort(key, usualNumber).shared(config);
    }

    /** The one that clients are told. */
    public int advertised(Config config) {
        return shared(config) != 0 ? shared(config) : own(config);
    }

    /** Whether another port of the same node has this number. */
    public boolean isOfAnotherService(Config config, int number) {
        return new FollowingPort(key, usualNumber).isOfAnotherService(config, number);
    }
}
