package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.config.AgreedSetting;
import java.util.Collections;
import java.util.List;

/** Advises more Raft groups where some storage nodes have none to lead. */
final class GroupRules {

    private static final int MAX_GROUPS = 64;
    private static final String KEY = AgreedSetting.MAX_GROUPS.key();

    private GroupRules() {}

    /** A cloud that is not ready may still be creating groups. One that is ready has all that {@code auto} gives it. */
    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.cloud().filter(Facts.Cloud::ready).ifPresent(cloud -> advise(
                cloud.groups().size(), facts.nodes().stream().filter(node -> canLead(node.member(), cloud)).toList(), diagnosis));
        List<String> automatic = storageNodes(facts, AgreedSetting.IS_AUTO_GROUPS, "true");
        List<String> limited = storageNodes(facts, AgreedSetting.IS_AUTO_GROUPS, "false");
        // Any other number beside auto is a warning of AgreementRules.
        if (!automatic.isEmpty() && !Collections.disjoint(limited, storageNodes(facts, KEY, "3"))) {
            diagnosis.add(NOTE, Check.GROUPS, "", KEY + " is auto on " + String.join(", ", automatic) + ", but 3 on other nodes",
                    "where auto means " + MAX_GROUPS + ", such a node adds groups for good when it leads group 0",
                    "set the same value on all storage nodes, and restart those that change");
        }
    }

    private static List<String> storageNodes(Facts facts, String key, String value) {
        return facts.nodes().stream().filter(node -> node.member().stores() && value.equals(node.measures().settings().get(key)))
                .map(Facts.Node::id).toList();
    }

    private static void advise(int groups, List<Facts.Node> nodes, Diagnosis diagnosis) {
        int wanted = Math.min(nodes.size(), MAX_GROUPS);
        int allowed = nodes.stream().map(node -> node.measures().settings().getOrDefault(KEY, ""))
                .filter(value -> value.matches("[0-9]{1,2}")).mapToInt(Integer::parseInt).max().orElse(MAX_GROUPS);
        if (groups >= wanted || allowed >= wanted || nodes.stream().map(node -> node.member().host()).distinct().count() == 1) {
            return;
        }
        // Versions that report no size do not become ready with a value above that of group 0's leader.
        boolean older = nodes.stream().anyMatch(node -> node.answered() && node.measures().size().isEmpty());
        diagnosis.add(NOTE, Check.GROUPS, "",
                "the cloud has " + Words.count(groups, "Raft group") + " for " + nodes.size() + " storage nodes",
                "some nodes lead no group, and the others take all writes",
                (older ? "upgrade all nodes; then " : "") + "set " + KEY + " = " + wanted
                        + " on all storage nodes, and restart one at a time. Groups are never removed, and with more of them two "
                        + "lost nodes more often stop some data: read several-machines.md#raft-groups in the manual first");
    }

    /** A node that hands over its data is still up in the cluster. Only the placement shows that it leaves. */
    private static boolean canLead(Facts.Member member, Facts.Cloud cloud) {
        return member.stores() && member.state().equals("up")
                && cloud.placement().stream().flatMap(placement -> placement.members().stream())
                        .noneMatch(holder -> holder.node().equals(member.id()) && !holder.active());
    }
}
