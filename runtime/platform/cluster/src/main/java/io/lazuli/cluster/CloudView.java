package io.lazuli.cluster;

import io.lazuli.api.monitor.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** What this node knows of the cloud's state. */
public interface CloudView {

    /** Whether the cloud can serve: storage, fabric and front ends. Answers at once from what this node has heard. */
    CompletionStage<Readiness> readiness();

    CompletionStage<CloudStatus> status();

    /** Those of {@link #status}, without waiting for the store or the fabric. */
    CompletionStage<List<NodeStatus>> nodes();

    /**
     * @param ready whether nothing is missing
     * @param serves whether requests are served; true also where only copies of the data are missing
     * @param reasons what is still missing, one line each; empty if ready
     */
    record Readiness(boolean ready, boolean serves, List<String> reasons) {
        public Readiness {
            reasons = List.copyOf(reasons);
        }

        public Readiness(boolean ready, List<String> reasons) {
            this(ready, ready, reasons);
        }
    }

    /**
     * @param mode {@code development} or {@code production}
     * @param problems what is wrong with the copies of the data, what it means and what to do, a sentence each
     */
    record CloudStatus(
            String cloud, String mode, boolean ready, List<NodeStatus> nodes, List<GroupStatus> groups, List<String> problems,
            Links links) {
        public CloudStatus {
            problems = List.copyOf(problems);
            nodes = List.copyOf(nodes);
            groups = List.copyOf(groups);
        }
    }

    /**
     * @param pid 0 if unknown
     * @param state {@code up, joining, leaving, unreachable, down}; {@code waiting} for the asked node while it is no member
     * @param roles of {@code storage, compute, edge}
     * @param startedAtMillis epoch milliseconds, 0 if unknown
     * @param endpoints URL or {@code host:port} by {@code blob, queue, table, admin, gateway, cluster, raft}, and
     *     {@code console} if browsers cannot open {@code admin}
     * @param warnings what is wrong with the node, one line each, as it said last
     */
    record NodeStatus(
            String id, long pid, String state, Set<String> roles, String faultDomain, long startedAtMillis,
            Map<String, String> endpoints, List<String> warnings) {
        public NodeStatus {
            roles = Set.copyOf(roles);
            endpoints = Map.copyOf(endpoints);
            warnings = List.copyOf(warnings);
        }
    }

    /** One Raft group of the store. @param leader the leading node's id, empty while there is none */
    record GroupStatus(int group, Optional<String> leader, long term, long appliedIndex, List<ReplicaStatus> replicas) {
        public GroupStatus {
            replicas = List.copyOf(replicas);
        }
    }

    /** @param lagEntries entries behind the leader, -1 if unknown */
    record ReplicaStatus(String node, String address, boolean alive, long lagEntries) {}
}
