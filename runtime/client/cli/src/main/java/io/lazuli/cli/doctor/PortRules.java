package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Whether stopped nodes can bind their ports, and running ones reach each other's. */
final class PortRules {

    /** The failure of a port that another program has, whatever the language of the system. */
    static final String IN_USE = "Address already in use";

    private static final Map<String, String> CONSEQUENCES = Map.of(
            "cluster", "these nodes cannot be in one cluster", "raft", "rows are not copied between these nodes",
            "chunk", "bytes of blobs are neither copied nor read between these nodes");

    private record Owner(Facts.Node node, String port) {}

    private PortRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        Map<String, Owner> owners = new HashMap<>();
        Map<Facts.Peer, List<String>> failedFrom = new LinkedHashMap<>();
        for (Facts.Node node : facts.nodes()) {
            node.member().endpoints().forEach((name, address) -> {
                // A node that is gone may have had the address of one that lives.
                if (CONSEQUENCES.containsKey(name) && (lives(node) || !owners.containsKey(address))) {
                    owners.put(address, new Owner(node, name));
                }
            });
            List<Facts.OwnPort> own = node.directory().map(Facts.Directory::ports).orElse(List.of());
            own.stream().filter(port -> !port.failure().isEmpty()).forEach(port -> notBound(node.id(), port, diagnosis));
            node.measures().peers().stream().filter(peer -> !peer.failure().isEmpty())
                    .forEach(peer -> failedFrom.computeIfAbsent(peer, key -> new ArrayList<>()).add(node.id()));
            if (node.answered()) {
                diagnosis.checked(Check.PORTS,
                        node.id() + ": connections to " + Words.count(node.measures().peers().size(), "port"));
            } else if (!own.isEmpty()) {
                diagnosis.checked(Check.PORTS, node.id() + ": whether its " + Words.count(own.size(), "port") + " are free");
            } else {
                diagnosis.unchecked(node.id(), node.silence(), Check.PORTS);
            }
        }
        failedFrom.forEach((peer, nodes) -> notReached(peer, nodes, owners.get(peer.address()), diagnosis));
    }

    private static boolean lives(Facts.Node node) {
        return node.answered() || node.directory().map(Facts.Directory::running).orElse(node.member().state().equals("up"));
    }

    private static void notBound(String node, Facts.OwnPort port, Diagnosis diagnosis) {
        String name = "port " + port.port() + " (" + port.name() + " of " + node + ")";
        boolean taken = port.failure().equals(IN_USE);
        diagnosis.add(FAILURE, Check.PORTS, node,
                name + (taken ? " is in use by another program" : " cannot be bound at " + port.host() + ": " + port.failure()),
                "the node does not start", taken
                        ? "stop that program ('ss -ltnp' names it), or change lazuli.ports." + port.name()
                        : "name an address of this machine in lazuli.node.host or bind-host, and a port that this user may bind");
    }

    /** That a node which is down has closed ports is no news. */
    private static void notReached(Facts.Peer peer, List<String> nodes, Owner owner, Diagnosis diagnosis) {
        String who = String.join(", ", nodes) + (nodes.size() == 1 ? " does" : " do") + " not reach ";
        if (owner == null) {
            diagnosis.add(NOTE, Check.PORTS, "", who + peer.address() + ", where a node was or should be: " + peer.failure(),
                    "if a node belongs there, the cloud lacks it",
                    "start that node or open the way to it; if it is gone for good, take it out of lazuli.join");
        } else if (lives(owner.node())) {
            diagnosis.add(FAILURE, Check.PORTS, owner.node().id(),
                    who + "the " + owner.port() + " port of " + owner.node().id() + " at " + peer.address() + ": "
                            + peer.failure(),
                    CONSEQUENCES.get(owner.port()) + ", at the latest when their connections are made anew",
                    "open this port between all nodes; check lazuli.node.host and bind-host of " + owner.node().id());
        }
    }
}
