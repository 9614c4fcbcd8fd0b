package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.kernel.config.SizeFacts;
import io.lazuli.kernel.config.Sizing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Advises heap, caches and threads for nodes on large machines. Nodes that need the same share one note. */
final class SizingRules {

    private static final String PROSE_INDENT = "\n    ";
    private static final String SETTING_INDENT = "\n      ";

    private record Advice(String share, Sizing sizing) {}

    private SizingRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        Map<Advice, List<String>> advised = new LinkedHashMap<>();
        for (Facts.Node node : facts.nodes()) {
            node.measures().size().map(size -> advice(node, size, facts.nodes())).filter(advice -> !advice.sizing().isEmpty())
                    .ifPresent(advice -> advised.computeIfAbsent(advice, first -> new ArrayList<>()).add(node.id()));
        }
        advised.forEach((advice, ids) -> diagnosis.add(NOTE, Check.SIZING, ids.size() == 1 ? ids.getFirst() : "",
                String.join(", ", ids) + (ids.size() == 1 ? " has " : " each have ") + advice.share()
                        + ", but settings for a much smaller machine",
                "under load, heap, caches or threads run short while the machine has room", remedy(advice.sizing())));
    }

    /** Nodes at one address share even a container. A node that is down counts, because it may return. */
    private static Advice advice(Facts.Node node, SizeFacts size, List<Facts.Node> nodes) {
        boolean seesWholeMachine = !size.limited() && !size.machine().isEmpty();
        int sharing = (int) nodes.stream().filter(other -> other.member().host().equals(node.member().host())
                || (seesWholeMachine && other.measures().size().filter(its -> its.machine().equals(size.machine())).isPresent()))
                .count();
        long memoryBytes = size.memoryBytes() / sharing;
        int cores = Math.max(1, size.cores() / sharing);
        return new Advice(
                ByteCount.of(memoryBytes) + " and " + Words.count(cores, "core")
                        + (sharing == 1 ? "" : " of a machine with " + sharing + " nodes"),
                Sizing.of(memoryBytes, cores, node.member().roles(), size.heap(), size.settings()));
    }

    private static String remedy(Sizing sizing) {
        return "unless roles or other programs need that room, set the following and restart one node at a time"
                + block("In jvm.options beside node.conf, or in LAZULI_NODE_OPTS if set; replace options of the same kind:",
                        String.join(" ", sizing.jvmOptions()))
                + block("At the end of node.conf:", String.join(SETTING_INDENT, sizing.settings()))
                + PROSE_INDENT + "The Debian package has the files in /etc/lazuli. Kubernetes has LAZULI_NODE_OPTS in nodes.yaml."
                + PROSE_INDENT + "A pod without a memory limit sees its whole machine: set a limit first, and ask again.";
    }

    private static String block(String place, String lines) {
        return lines.isEmpty() ? "" : PROSE_INDENT + place + SETTING_INDENT + lines;
    }
}
