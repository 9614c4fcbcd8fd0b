package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.kernel.config.StoreWaits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Nodes whose replicas find no leader: they wait for a majority, or have another address than the cloud knows. */
final class WaitRules {

    static final String REPAIR_LINK = "repair the broken link, and start any node that is down";

    private WaitRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        Map<String, String> nodesByRaftAddress = new HashMap<>();
        facts.nodes().forEach(node -> nodesByRaftAddress.put(node.member().endpoints().get("raft"), node.id()));
        for (Facts.Node node : facts.nodes()) {
            for (String warning : waits(node)) {
                String[] parts = StoreWaits.withNodes(warning, nodesByRaftAddress).split("; ", 2);
                String consequence = StoreWaits.isAboutMove(warning)
                        ? "its copies do not count, and without most of its copies a group does not serve"
                        : "the data of this group can be neither read nor written through this node; they are not lost";
                diagnosis.add(serves(facts) ? WARNING : FAILURE, Check.NODES, node.id(), parts[0], consequence,
                        parts[parts.length - 1]);
            }
        }
    }

    static boolean tells(String warning) {
        return StoreWaits.isAboutMajority(warning) || StoreWaits.isAboutMove(warning);
    }

    /** What the node says itself, or else what its directory says. */
    static List<String> waits(Facts.Node node) {
        Stream<String> ofDirectory = node.directory().stream().flatMap(directory -> directory.obstacles().stream())
                .filter(obstacle -> obstacle.kind() == Facts.Obstacle.Kind.OTHER_ADDRESS).map(Facts.Obstacle::detail);
        return Stream.concat(node.member().warnings().stream().filter(WaitRules::tells), ofDirectory).limit(1).toList();
    }

    static boolean serves(Facts facts) {
        return facts.cloud().filter(cloud -> cloud.notServing().isEmpty()).isPresent();
    }

    /** Starting nodes does not help a cloud whose nodes have other addresses. */
    static String remedy(Facts facts, String usual) {
        return facts.nodes().stream().flatMap(node -> waits(node).stream()).anyMatch(StoreWaits::isAboutMove)
                ? "follow the findings on the nodes that have other addresses" : usual;
    }
}
