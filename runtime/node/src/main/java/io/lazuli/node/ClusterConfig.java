package io.lazuli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.kernel.BroadcastPace;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What follows for Pekko from the node's settings, over the node's whole configuration ({@code lazuli-pekko.conf} among it). */
final class ClusterConfig {

    private static final long GOSSIP_INTERVAL_MILLIS = 100;
    private static final long MAX_GOSSIP_INTERVAL_MILLIS = 1_000;
    /** Up to so many nodes it costs little that all look after all. With more, each does it as many times less often. */
    private static final int FEW_NODES = BroadcastPace.FEW_NODES;
    /** But never more than so many times less often: somebody has to notice a silent node. */
    private static final int MAX_RARER = 5;

    private ClusterConfig() {}

    /** @param nodes of the cloud, as far as this one knows of them */
    static Config of(NodeSettings settings, MemberFacts facts, int nodes, Config nodeConfig) {
        Map<String, Object> own = new LinkedHashMap<>();
        own.put("pekko.remote.artery.canonical.hostname", settings.host());
        own.put("pekko.remote.artery.canonical.port", settings.ports().cluster());
        List<String> roles = new ArrayList<>(facts.toClusterRoles());
        roles.add(FormatLevel.UNDERSTOOD.toClusterRole());
        own.put("pekko.cluster.roles", roles);
        double rarer = Math.clamp((double) nodes / FEW_NODES, 1, MAX_RARER);
        Duration heartbeatInterval = Duration.ofMillis(Math.round(rarer * settings.heartbeatIntervalMillis()));
        own.put("pekko.cluster.failure-detector.heartbeat-interval", heartbeatInterval);
        own.put("pekko.cluster.failure-detector.acceptable-heartbeat-pause",
                Duration.ofMillis(Math.round(rarer * settings.acceptablePauseMillis())));
        own.put("pekko.cluster.failure-detector.expected-response-after", heartbeatInterval);
        // Work grows with the square of the number: everybody tells the whole membership.
        own.put("pekko.cluster.gossip-interval", Duration.ofMillis(
                Math.min(Math.round(rarer * rarer * GOSSIP_INTERVAL_MILLIS), MAX_GOSSIP_INTERVAL_MILLIS)));
        Config result = nodeConfig;
        for (Map.Entry<String, Object> entry : own.entrySet()) {
            result = result.withValue(entry.getKey(), ConfigValueFactory.fromAnyRef(entry.getValue()));
        }
        return result;
    }
}
