package io.lazuli.cli.doctor;

import static io.lazuli.cli.diagnosis.Finding.Severity.FAILURE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Words;
import java.util.Comparator;
import java.util.List;

/** Compares each clock with the median one. Only what the error of the measurement cannot explain counts. */
final class ClockRules {

    private static final long WARN_MILLIS = 2_000;
    /** From here on a node stops leading. */
    private static final long FAIL_MILLIS = 60_000;
    private static final String REMEDY = "set the clock right and keep it so with NTP; nothing has to be restarted";

    private ClockRules() {}

    static void judge(Facts facts, Diagnosis diagnosis) {
        facts.nodes().stream().filter(node -> node.clock().isEmpty())
                .forEach(node -> diagnosis.unchecked(node.id(), node.silence(), Check.CLOCKS));
        List<Facts.Node> nodes = facts.nodes().stream().filter(node -> node.clock().isPresent())
                .sorted(Comparator.comparingLong(ClockRules::aheadMillis)).toList();
        if (nodes.isEmpty()) {
            return;
        }
        // Of two medians, the one that is nearer to this machine's clock.
        Facts.Node lower = nodes.get((nodes.size() - 1) / 2);
        Facts.Node upper = nodes.get(nodes.size() / 2);
        Facts.Node median = Math.abs(aheadMillis(lower)) <= Math.abs(aheadMillis(upper)) ? lower : upper;
        for (Facts.Node node : nodes) {
            long difference = aheadMillis(node) - aheadMillis(median);
            long surely = Math.abs(difference) - errorMillis(node) - errorMillis(median);
            String problem = "the clock of " + node.id() + " is " + words(difference) + " that of " + median.id();
            if (surely > FAIL_MILLIS) {
                diagnosis.add(FAILURE, Check.CLOCKS, node.id(), problem,
                        "a node that differs from the majority leads nothing; beyond 10 minutes it takes no bytes of blobs",
                        REMEDY);
            } else if (surely > WARN_MILLIS) {
                diagnosis.add(WARNING, Check.CLOCKS, node.id(), problem,
                        "messages, leases and signatures end early or late; beyond a minute the node leads nothing", REMEDY);
            }
        }
        if (Math.abs(aheadMillis(median)) - errorMillis(median) > FAIL_MILLIS) {
            diagnosis.add(WARNING, Check.CLOCKS, "",
                    "the cloud's time is " + words(aheadMillis(median)) + " that of the machine where this command runs",
                    "beyond 15 minutes the cloud refuses signed requests from here", REMEDY);
        }
        diagnosis.checked(Check.CLOCKS, Words.count(nodes.size(), "node") + " and this machine; the nodes are "
                + Words.span(aheadMillis(nodes.getLast()) - aheadMillis(nodes.getFirst())) + " apart, each measured to "
                + Words.span(nodes.stream().mapToLong(ClockRules::errorMillis).max().orElseThrow()));
    }

    private static long aheadMillis(Facts.Node node) {
        return node.clock().orElseThrow().aheadMillis();
    }

    private static long errorMillis(Facts.Node node) {
        return node.clock().orElseThrow().errorMillis();
    }

    private static String words(long aheadMillis) {
        return Words.span(aheadMillis) + (aheadMillis > 0 ? " ahead of" : " behind");
    }
}
