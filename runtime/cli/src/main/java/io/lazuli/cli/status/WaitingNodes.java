package io.lazuli.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.StoreWaits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds to a status why nodes of this machine are no members. The node that was asked knows that only of itself. */
final class WaitingNodes {

    private static final String WAITING = "waiting";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private WaitingNodes() {}

    static void explain(ObjectNode status, List<LocalNode> local) {
        Map<String, String> nodesByRaftAddress = new HashMap<>();
        status.path("nodes")
                .forEach(node -> nodesByRaftAddress.put(node.at("/endpoints/raft").asText(), node.path("id").asText()));
        boolean askedOneWaits = status.path("nodes").findValuesAsText("state").contains(WAITING);
        for (JsonNode node : status.path("nodes")) {
            String state = node.path("state").asText();
            Optional<LocalNode> known =
                    local.stream().filter(one -> one.id().equals(node.path("id").asText()) && !state.equals("up")).findFirst();
            JsonNode told = known.filter(one -> askedOneWaits && state.equals("unreachable")).flatMap(WaitingNodes::ask)
                    .orElse(node);
            List<String> warnings = new ArrayList<>();
            told.path("warnings").forEach(warning -> warnings.add(StoreWaits.withNodes(warning.asText(), nodesByRaftAddress)));
            if (warnings.stream().noneMatch(StoreWaits::isAboutMove)) {
                known.flatMap(LocalNode::moveWarning).ifPresent(warnings::add);
            }
            ((ObjectNode) node).set("state", told.path("state"));
            if (!warnings.isEmpty()) {
                warnings.forEach(((ObjectNode) node).putArray("warnings")::add);
            }
        }
    }

    /** What the node says of itself; empty if it does not answer. */
    private static Optional<JsonNode> ask(LocalNode node) {
        try {
            for (JsonNode listed : CloudDirectory.admin(List.of(node), node.id()).impatient(TIMEOUT).get("/status")
                    .path("nodes")) {
                if (listed.path("id").asText().equals(node.id())) {
                    return Optional.of(listed);
                }
            }
            return Optional.empty();
        } catch (AdminException | CliException unreachable) {
            return Optional.empty();
        }
    }
}
