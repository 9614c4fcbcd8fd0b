package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.cluster.membership.GossipPace;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MachineAddresses;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.net.tls.TlsSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** What follows for Pekko from the node's settings, over the node's whole configuration ({@code lazuli-pekko.conf} among it). */
final class ClusterConfig {

    /**
     * Keys below {@code pekko.cluster} that are short for a quick fail-over, and how long they get in a large cloud. There each
     * round costs many nodes work, and what is repeated before it could end keeps them from ever ending it.
     */
    private static final Map<String, Duration> LONGEST = Map.ofEntries(
            Map.entry("retry-unsuccessful-join-after", Duration.ofSeconds(10)),
            Map.entry("unreachable-nodes-reaper-interval", Duration.ofMillis(500)),
            Map.entry("singleton.hand-over-retry-interval", Duration.ofSeconds(1)),
            Map.entry("sharding.coordinator-singleton.hand-over-retry-interval", Duration.ofSeconds(1)),
            Map.entry("gossip-interval", Duration.ofSeconds(1)),
            Map.entry("leader-actions-interval", Duration.ofMillis(500)),
            Map.entry("distributed-data.gossip-interval", Duration.ofSeconds(2)),
            Map.entry("distributed-data.notify-subscribers-interval", Duration.ofMillis(500)),
            Map.entry("singleton-proxy.singleton-identification-interval", Duration.ofSeconds(1)),
            Map.entry("sharding.retry-interval", Duration.ofSeconds(2)),
            Map.entry("sharding.rebalance-interval", Duration.ofSeconds(5)),
            Map.entry("sharding.waiting-for-state-timeout", Duration.ofSeconds(5)),
            Map.entry("sharding.updating-state-timeout", Duration.ofSeconds(10)),
            Map.entry("sharding.shard-start-timeout", Duration.ofSeconds(10)));
    /** Up to so many nodes it costs little that all look after all. With more, each does it as many times less often. */
    private static final int FEW_NODES = BroadcastPace.FEW_NODES;
    /** But never more than so many times less often: somebody has to notice a silent node. */
    private static final int MAX_RARER = 5;
    /**
     * Pekko greets a peer again before a message, by default after a second. Where messages to each peer are rarer than that,
     * greetings and their answers are two thirds of all. A peer that has started again greets by itself.
     */
    private static final Duration RARE_HANDSHAKES = Duration.ofSeconds(30);

    private ClusterConfig() {}

    /** @param nodes of the cloud, as far as this one knows of them */
    static Config of(NodeSettings settings, MemberFacts facts, int nodes, Config nodeConfig) {
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("pekko.remote.artery.canonical.hostname", settings.host());
        if (!settings.bindHost().equals(settings.host())) {
            own.put("pekko.remote.artery.bind.hostname", settings.bindHost());
        }
        own.put("pekko.remote.artery.canonical.port", settings.ports().cluster());
        if (TlsSettings.isBetweenNodes(nodeConfig)) {
            own.put("pekko.remote.artery.transport", "tls-tcp");
        }
        List<String> roles = new ArrayList<>(facts.toClusterRoles());
        roles.add(FormatLevel.UNDERSTOOD.toClusterRole());
        roles.add(MemberFacts.PROCESSOR + System.getProperty("os.arch"));
        if (TlsSettings.isBetweenNodes(nodeConfig)) {
            roles.add(MachineAddresses.toClusterRole(MachineAddresses.own()));
        }
        if (System.getProperty("user.name").equals("root")) {
            roles.add(MemberFacts.AS_ROOT);
        }
        own.put("pekko.cluster.roles", roles);
        own.put(JoinCheck.LIFE, UUID.randomUUID().toString());
        double rarer = Math.clamp((double) nodes / FEW_NODES, 1, MAX_RARER);
        Duration heartbeatInterval = Duration.ofMillis(Math.round(rarer * settings.heartbeatIntervalMillis()));
        own.put("pekko.cluster.failure-detector.heartbeat-interval", heartbeatInterval);
        own.put("pekko.cluster.failure-detector.acceptable-heartbeat-pause",
                Duration.ofMillis(Math.round(rarer * settings.acceptablePauseMillis())));
        own.put("pekko.cluster.failure-detector.expected-response-after", heartbeatInterval);
        // Work grows with the square of the number: everybody tells the whole membership.
        LONGEST.forEach((key, longest) -> {
            long setMillis = nodeConfig.getDuration("pekko.cluster." + key).toMillis();
            long grownMillis = Math.min(Math.round(rarer * rarer * setMillis), longest.toMillis());
            own.put("pekko.cluster." + key, Duration.ofMillis(Math.max(setMillis, grownMillis)));
        });
        // A node that joins connects to all at once. Pekko bans for good those with whom that takes too long.
        for (String key : List.of("handshake-timeout", "handshake-retry-interval", "tcp.connection-timeout")) {
            String path = "pekko.remote.artery.advanced." + key;
            own.put(path, Duration.ofMillis(Math.round(rarer * nodeConfig.getDuration(path).toMillis())));
        }
        if (nodes > FEW_NODES) {
            own.put("pekko.remote.artery.advanced.inject-handshake-interval", RARE_HANDSHAKES);
        }
        own.put(GossipPace.QUICK_INTERVAL, own.get("pekko.cluster.gossip-interval"));
        own.put("pekko.cluster.gossip-interval", longest("gossip-interval", nodeConfig));
        // Sharding and the receptionist have replicators of their own, with copies of these settings.
        // Nothing waits for those of sharding: its coordinators read from and write to majorities.
        for (String key : List.of("distributed-data.gossip-interval", "distributed-data.notify-subscribers-interval")) {
            own.put("pekko.cluster.sharding." + key, longest(key, nodeConfig));
            own.put("pekko.cluster.typed.receptionist." + key, own.get("pekko.cluster." + key));
        }
        Config result = nodeConfig;
        for (Map.Entry<String, Object> entry : own.entrySet()) {
            result = result.withValue(entry.getKey(), ConfigValueFactory.fromAnyRef(entry.getValue()));
        }
        return result;
    }

    private static Duration longest(String key, Config nodeConfig) {
        return Collections.max(List.of(LONGEST.get(key), nodeConfig.getDuration("pekko.cluster." + key)));
    }
}
