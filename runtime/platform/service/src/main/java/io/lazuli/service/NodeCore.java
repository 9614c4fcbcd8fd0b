package io.lazuli.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.store.wiring.Stores;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a node has before its first service starts.
 *
 * @param clock the cloud's time, by which data expire
 * @param machineClock the time of the node's machine
 * @param leadsStore whether this node leads group 0 of the store now
 */
public record NodeCore(Config config, NodePlace place, Clock clock, Clock machineClock, NodeWarnings warnings,
        ActorSystem<NodeGuardian.Spawn<?>> system, Stores stores, BooleanSupplier leadsStore) {}
