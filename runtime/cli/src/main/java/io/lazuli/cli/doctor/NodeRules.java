package io.lazuli.cli.doctor;

import static io.lazuli.cli.doctor.Finding.Severity.FAILURE;
import static io.lazuli.cli.doctor.Finding.Severity.NOTE;
import static io.lazuli.cli.doctor.Finding.Severity.WARNING;

import java.util.List;
import java.util.stream.Collectors;

/** Whether the cloud serves, which nodes are missing, and what keeps them from starting. */
final class NodeRules {

    /** Nodes that understand this format level answer the doctor. */
    private static final int FIRST_ANSWERING_LEVEL = 7;

    private NodeRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.cloud().ifPresentOrElse(cloud -> {
            if (!cloud.notServing().isEmpty()) {
                diagnosis.add(FAILURE, Check.NODES, "", "the cloud does not serve: " + cloud.notServing(),
                        "requests of clients fail",
                        "start the nodes that are down, and follow the other findings; a cloud that is starting needs a minute");
            }
        }, () -> noAnswer(facts, diagnosis));
        for (Facts.Node node : facts.nodes()) {
            node.directory().ifPresent(directory -> start(node.id(), directory, diagnosis));
            if (facts.cloud().isPresent()) {
                presence(node, facts, diagnosis);
            }
        }
        if (!facts.nodes().isEmpty()) {
            diagnosis.checked(Check.NODES,
                    facts.nodes().stream().filter(Facts.Node::answered).count() + " of " + facts.nodes().size() + " answer");
        }
    }

    static boolean isOlder(Facts.Node node) {
        return node.formatLevel() > 0 && node.formatLevel() < FIRST_ANSWERING_LEVEL;
    }

    private static void noAnswer(Facts facts, Diagnosis diagnosis) {
        List<Facts.Node> stopped = facts.nodes().stream().filter(NodeRules::isStopped).toList();
        if (!facts.silence().isEmpty()) {
            diagnosis.add(FAILURE, Check.NODES, "", "no management API answers: " + facts.silence(),
                    "the cloud cannot be managed, and clients are probably not served",
                    "check the address and the network; on a node's machine run 'lazuli doctor --config FILE' and read its log");
        }
        if (!stopped.isEmpty()) {
            diagnosis.add(FAILURE, Check.NODES, "", stopped.stream().map(Facts.Node::id).collect(Collectors.joining(", "))
                            + (stopped.size() == 1 ? " does" : " do") + " not run",
                    "no requests are served here", "follow the other findings, then start with 'lazuli up' or the service");
        }
        diagnosis.unchecked("", facts.silence().isEmpty() ? "no management API was asked; name one with --endpoint"
                : "no management API answers", Check.COPIES, Check.WARNINGS);
    }

    private static boolean isStopped(Facts.Node node) {
        return node.directory().filter(directory -> !directory.running()).isPresent();
    }

    private static void presence(Facts.Node node, Facts facts, Diagnosis diagnosis) {
        String id = node.id();
        String state = isStopped(node) ? "down" : node.member().state();
        if (state.equals("up")) {
            if (!node.answered() && !isOlder(node) && !facts.cloud().orElseThrow().older()) {
                diagnosis.add(WARNING, Check.NODES, id, id + " is a member but does not answer: " + node.silence(),
                        "requests that need it are slow or fail", "look at its load, its disk and its log");
            }
        } else if (state.equals("joining") || state.equals("leaving")) {
            diagnosis.add(WARNING, Check.NODES, id, id + " is " + state, "it takes no full share of the work",
                    "wait a minute; if it stays so, start the nodes that are unreachable and read its log");
        } else if (node.answered() || node.directory().filter(Facts.Directory::running).isPresent()) {
            diagnosis.add(WARNING, Check.NODES, id, id + " runs, but the cloud has it as " + state + clusterPort(node, facts),
                    "the cloud works without it", "follow the findings on ports and configuration, and read its log");
        } else if (holdsNothing(node, facts)) {
            diagnosis.add(NOTE, Check.NODES, id, id + " is down and holds no copies", "nothing, if it was taken out on purpose",
                    "start it again if it is still wanted");
        } else {
            diagnosis.add(WARNING, Check.NODES, id, id + " is " + state + clusterPort(node, facts),
                    "the other nodes do its work, and a further failure may stop the cloud",
                    "start it; if it does not start, run 'lazuli doctor' on its machine; if it runs, check the network");
        }
    }

    /** As a storage node is after {@code lazuli node remove}. */
    private static boolean holdsNothing(Facts.Node node, Facts facts) {
        List<Facts.Group> groups = facts.cloud().orElseThrow().groups();
        String raft = node.member().endpoints().get("raft");
        return raft != null && !groups.isEmpty() && groups.stream().allMatch(group ->
                group.leader() != null && group.replicas().stream().noneMatch(replica -> replica.address().equals(raft)));
    }

    private static String clusterPort(Facts.Node node, Facts facts) {
        String address = node.member().endpoints().get("cluster");
        return facts.nodes().stream().flatMap(other -> other.measures().peers().stream())
                .filter(peer -> peer.address().equals(address) && !peer.failure().isEmpty()).findFirst()
                .map(peer -> " (" + address + ": " + peer.failure() + ")").orElse("");
    }

    private static void start(String id, Facts.Directory directory, Diagnosis diagnosis) {
        diagnosis.checked(Check.START, directory.confFile());
        String stops = directory.running() ? "it does not start again after its next stop" : "it does not start";
        for (Facts.Obstacle obstacle : directory.obstacles()) {
            String remedy = switch (obstacle.kind()) {
                case CONFIGURATION -> "correct the file or its permissions; 'lazuli up' restores a lost one if it can";
                case VARIABLE -> "set it where the node is started, and for 'lazuli doctor' too";
                case NO_DATA -> "nothing, if the node is new; otherwise mount the disk before you start it";
                case MISSING_DISK -> "mount the disk, or correct lazuli.node.data-dir";
                case UNREADABLE_DATA -> "run as the user of the node; if that is the case, look after permissions and disk";
                case OTHER_NODE -> "correct lazuli.node.id or lazuli.node.data-dir";
                case FORMAT_LEVEL -> "start it with the version of Lazuli that wrote these data, or a newer one";
            };
            if (obstacle.kind() == Facts.Obstacle.Kind.NO_DATA) {
                diagnosis.add(WARNING, Check.START, id, id + ": " + obstacle.detail(), "it starts without data", remedy);
            } else if (obstacle.kind() != Facts.Obstacle.Kind.VARIABLE) {
                diagnosis.add(FAILURE, Check.START, id, id + ": " + obstacle.detail(), stops, remedy);
            } else if (directory.running()) {
                diagnosis.unchecked(id, obstacle.detail(), Check.START);
            } else {
                diagnosis.add(WARNING, Check.START, id, id + ": " + obstacle.detail(), "it does not start from here", remedy);
            }
        }
        if (!directory.running() && !directory.lastError().isEmpty()) {
            diagnosis.add(NOTE, Check.START, id, "the last error of " + id + ": " + directory.lastError(),
                    "this may be why it does not run", "read the lines before it in that log");
        }
    }
}
