package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Concern;
import io.lazuli.api.storage.PlacementApi.ConcernKind;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.status.PlacementText;
import io.lazuli.cli.terminal.ByteCount;
import java.util.List;

/** Whether rows and chunks have all their copies. */
final class CopyRules {

    private static final long MAX_LAG_ENTRIES = 10_000;
    private static final int SAFE_COPIES = 3;
    private static final String NO_LEADER_REMEDY =
            "start the nodes that are down; if most of its copies are lost for good, see 'lazuli recover --help'";

    private CopyRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.cloud().ifPresent(cloud -> {
            rows(cloud, WaitRules.remedy(facts, NO_LEADER_REMEDY), diagnosis);
            cloud.chunks().ifPresentOrElse(
                    nodes -> nodes.forEach(node -> chunks(node, diagnosis)),
                    () -> diagnosis.unchecked("", "the cloud did not tell of its chunks", Check.COPIES));
            cloud.placement().ifPresent(placement -> placement(placement, facts.nodes(), diagnosis));
        });
    }

    private static void placement(Placement placement, List<Facts.Node> nodes, Diagnosis diagnosis) {
        if (!placement.known()) {
            diagnosis.unchecked("", "the holders of chunks are not known yet", Check.COPIES);
            return;
        }
        diagnosis.checked(Check.DISK_ROOM, placement.roomBytes() == 0 ? "blobs: " + PlacementText.room(placement)
                : "room for " + ByteCount.of(placement.roomBytes()) + " more of blobs");
        placement.members().stream().filter(member -> member.answered() && !member.surveyed())
                .forEach(member -> diagnosis.unchecked(member.node(), "it has not compared its chunks yet", Check.COPIES));
        for (Concern concern : placement.concerns()) {
            if (nodes.stream().noneMatch(node -> node.id().equals(concern.node()) && concern.repeats(node.member().warnings()))) {
                Check check = ConcernKind.REPAIR_ROOM.isOf(concern) ? Check.DISK_ROOM
                        : ConcernKind.DISK.isOf(concern) ? Check.DISK_SPEED : Check.COPIES;
                diagnosis.add(WARNING, check, concern.node(), concern.problem(), concern.consequence(), concern.remedy());
            }
        }
    }

    private static void rows(Facts.Cloud cloud, String noLeaderRemedy, Diagnosis diagnosis) {
        if (cloud.groups().isEmpty()) {
            diagnosis.unchecked("", "no Raft group has reported", Check.COPIES);
            return;
        }
        diagnosis.checked(Check.COPIES, "rows of " + Words.count(cloud.groups().size(), "Raft group"));
        cloud.groups().forEach(group -> group(group, cloud, noLeaderRemedy, diagnosis));
        cloud.groups().stream().filter(group -> group.leader() != null).mapToInt(group -> group.replicas().size()).min()
                .ifPresent(copies -> {
                    if (cloud.production() && copies < SAFE_COPIES) {
                        diagnosis.add(NOTE, Check.COPIES, "", "the data have " + (copies == 1 ? "one copy" : copies + " copies"),
                                "the cloud stops when one node fails", "run three storage nodes or more, and make backups");
                    }
                });
    }

    private static void group(StatusApi.Group group, Facts.Cloud cloud, String noLeaderRemedy, Diagnosis diagnosis) {
        String name = "group " + group.group();
        // Behind a broken link there may be a leader. The cloud's own problems tell.
        if (group.leader() == null && cloud.links().broken().isEmpty()) {
            diagnosis.add(FAILURE, Check.COPIES, "", name + " has no leader", "its data can be neither read nor written",
                    noLeaderRemedy);
            return;
        }
        // The cloud knows how many copies it wants, and says "PROBLEM: CONSEQUENCE. REMEDY".
        for (String problem : cloud.problems()) {
            String[] parts = problem.split(": |\\. ", 3);
            if (problem.startsWith(name + " ")) {
                diagnosis.add(WARNING, Check.COPIES, "", parts[0], parts.length > 1 ? parts[1] : "fewer failures are survived",
                        parts.length > 2 ? parts[2] : "start the nodes that are down");
            }
        }
        group.replicas().stream().filter(replica -> replica.alive() && replica.lagEntries() > MAX_LAG_ENTRIES)
                .forEach(replica -> diagnosis.add(WARNING, Check.COPIES, replica.node(),
                        "the copy of " + name + " on " + replica.node() + " is " + replica.lagEntries() + " entries behind",
                        "if another node fails, writes wait until it has caught up",
                        "wait if the node has just started; otherwise look at its disk and network"));
    }

    private static void chunks(Facts.Chunks held, Diagnosis diagnosis) {
        String node = held.node();
        if (!held.answered()) {
            diagnosis.unchecked(node, "it did not tell of its chunks", Check.COPIES);
            return;
        }
        diagnosis.checked(Check.COPIES, node + ": " + Words.count(held.chunks(), "chunk"));
        if (held.missingChunks() > 0) {
            diagnosis.add(WARNING, Check.COPIES, node, node + " lacks " + Words.count(held.missingChunks(), "chunk"),
                    "bytes of blobs have fewer copies than they should",
                    "it fetches them by itself; if 'lazuli status --chunks' shows no progress, look at its disk and chunk port");
        }
        if (held.damagedChunks() > 0) {
            diagnosis.add(WARNING, Check.COPIES, node, node + " has " + Words.count(held.damagedChunks(), "damaged chunk"),
                    "a blob cannot be read if no other node has a whole copy",
                    "keep the other nodes running, which repair them; look after this disk");
        }
        if (!held.notWritable().isEmpty()) {
            diagnosis.add(WARNING, Check.COPIES, node, node + " takes no chunks: " + held.notWritable(),
                    "new blobs get fewer copies, or are refused", "give the disk more room, or look after it");
        }
    }
}
