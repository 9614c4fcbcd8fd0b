package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.monitor.Links;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import java.util.List;
import java.util.stream.Collectors;

/** Whether the cloud serves, which nodes are missing, and what keeps them from starting. */
final class NodeRules {

    /** Nodes that understand this format level answer the doctor. */
    private static final int FIRST_ANSWERING_LEVEL = 7;
    private static final String MAY_BE_NEEDED = "the cloud does not serve, and may need this node for a majority";

    private record Verdict(Finding.Severity severity, String consequence, String remedy) {}

    private NodeRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.cloud().ifPresentOrElse(cloud -> {
            cloud.links().broken().forEach(link ->
                    diagnosis.add(FAILURE, Check.NODES, link.from(), link.problem(), Links.CONSEQUENCE, Links.REMEDY));
            if (!cloud.notServing().isEmpty() && !cloud.links().broken().isEmpty()) {
                diagnosis.add(FAILURE, Check.NODES, "", "the node that was asked is not ready: " + cloud.notServing(),
                        "requests through it may fail; other nodes may serve", WaitRules.REPAIR_LINK);
            } else if (!cloud.notServing().isEmpty()) {
                diagnosis.add(FAILURE, Check.NODES, "", "the cloud does not serve: " + cloud.notServing(),
                        "requests of clients fail", WaitRules.remedy(facts,
                                "start the nodes that are down, and follow the other findings; "
                                        + "a cloud that is starting needs a minute"));
            }
        }, () -> noAnswer(facts, diagnosis));
        for (Facts.Node node : facts.nodes()) {
            node.directory().ifPresent(directory -> start(node.id(), directory, diagnosis));
            if (facts.cloud().filter(cloud -> !cloud.links().hasBrokenLink(node.id())).isPresent()) {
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
        } else if (state.equals("waiting") && !WaitRules.serves(facts)) {
            if (WaitRules.waits(node).isEmpty()) {
                diagnosis.add(WARNING, Check.NODES, id, id + " runs and waits for the others",
                        "it does not serve until it has joined them",
                        "start the nodes that are down; if they run, follow the findings on ports and configuration");
            }
        } else if (node.answered() || node.directory().filter(Facts.Directory::running).isPresent()
                || facts.cloud().orElseThrow().links().hears(id)) {
            diagnosis.add(WARNING, Check.NODES, id,
                    id + " runs, but the cloud has it as " + state.replace("waiting", "down") + clusterPort(node, facts),
                    WaitRules.serves(facts) ? "the cloud works without it" : MAY_BE_NEEDED,
                    "follow the findings on ports and configuration, and read its log");
        } else if (holdsNothing(node, facts)) {
            diagnosis.add(NOTE, Check.NODES, id, id + " is down and holds no copies", "nothing, if it was taken out on purpose",
                    "start it again if it is still wanted");
        } else {
            diagnosis.add(WARNING, Check.NODES, id, id + " is " + state + clusterPort(node, facts),
                    WaitRules.serves(facts) ? "the other nodes do its work, and a further failure may stop the cloud"
                            : MAY_BE_NEEDED,
                    "start it with 'sudo systemctl start lazuli' on its machine, or with 'lazuli up' if that made it; "
                            + "if it does not start, run 'lazuli doctor' there; if it runs, check the network");
        }
    }

    /** As a storage node is after {@code lazuli node remove}. */
    private static boolean holdsNothing(Facts.Node node, Facts facts) {
        List<StatusApi.Group> groups = facts.cloud().orElseThrow().groups();
        String raft = node.member().endpoints().get("raft");
        boolean mayHoldChunks = facts.cloud().orElseThrow().placement().filter(placement -> !placement.known()
                || placement.member(node.id()).filter(member -> member.slots() > 0 || !placement.complete()).isPresent())
                .isPresent();
        return !mayHoldChunks && raft != null && !groups.isEmpty() && groups.stream().allMatch(group ->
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
        for (Facts.Obstacle obstacle : directory.obstacles()) {
            if (obstacle.kind() == Facts.Obstacle.Kind.VARIABLE && directory.running()) {
                diagnosis.unchecked(id, obstacle.detail(), Check.START);
            } else if (obstacle.kind() != Facts.Obstacle.Kind.OTHER_ADDRESS) {
                Verdict verdict = verdict(obstacle.kind(), directory.running());
                diagnosis.add(verdict.severity(), Check.START, id, id + ": " + obstacle.detail(), verdict.consequence(),
                        verdict.remedy());
            }
        }
        if (!directory.running() && !directory.lastError().isEmpty()) {
            diagnosis.add(NOTE, Check.START, id, "the last error of " + id + ": " + directory.lastError(),
                    "this may be why it does not run", "read the lines before it in that log");
        }
    }

    private static Verdict verdict(Facts.Obstacle.Kind kind, boolean running) {
        String stops = running ? "it does not start again after its next stop" : "it does not start";
        return switch (kind) {
            case CONFIGURATION ->
                new Verdict(FAILURE, stops, "correct the file or its permissions; 'lazuli up' restores a lost one if it can");
            case VARIABLE ->
                new Verdict(WARNING, "it does not start from here", "set it where the node is started, and for the doctor too");
            case IGNORED_SETTING -> new Verdict(WARNING, "the node does not run as it was meant to", "correct the file");
            case NO_DATA ->
                new Verdict(WARNING, "it starts without data", "nothing, if the node is new; otherwise mount its disk first");
            case MISSING_DISK -> new Verdict(FAILURE, stops, "mount the disk, or correct lazuli.node.data-dir");
            case UNREADABLE_DATA ->
                new Verdict(FAILURE, stops, "run as the user of the node; if you do, look after permissions and disk");
            case OTHER_NODE -> new Verdict(FAILURE, stops, "correct lazuli.node.id or lazuli.node.data-dir");
            case FORMAT_LEVEL -> new Verdict(FAILURE, stops, "start it with the version of Lazuli that wrote these data");
            case MENDABLE_FILE -> new Verdict(WARNING, "the next start makes it again", "look after this disk");
            case DAMAGED_FILE -> new Verdict(FAILURE, stops,
                    "set lazuli.node.id, or delete the file, and the node takes a new name");
            case OTHER_ADDRESS -> throw new IllegalArgumentException("WaitRules tells of addresses");
        };
    }
}
