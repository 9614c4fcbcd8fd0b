package io.lazuli.service;

import com.typesafe.config.Config;

/**
 * One part of a cloud, as a node runs it. A service says here all that the node and the other services need to know of it. The
 * node makes a new instance for each of its lives, and for a recovery.
 */
public interface Service {

    /** What the service is. It does not depend on the node, and is asked before {@link #start}. */
    Descriptor describe();

    /**
     * Starts the service's share of this node, and registers its routes, periodic work and hooks. It may block. The node is no
     * member of the cluster yet, so the store does not answer.
     *
     * @throws NodeStartException if the node must not start; all that was started is then ended
     */
    void start(ServiceContext node);

    /**
     * Reads the service's {@link io.lazuli.kernel.files.SharedSetting}s as a start would, before the cloud keeps new values.
     *
     * @throws io.lazuli.kernel.SettingsException if one is wrong
     */
    default void check(Config config) {}

    /** Mends the service's rows after {@code lazuli recover} has put together what was left, and reports what is lost. */
    default void recover(Salvage salvage) {}
}
