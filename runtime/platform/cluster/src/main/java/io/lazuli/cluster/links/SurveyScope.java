package io.lazuli.cluster.links;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Whom a survey is about. Nodes go by their cluster addresses. Both lists begin with the nodes that matter most.
 *
 * @param suspects nodes that are not up, or whose replicas their leader misses
 * @param others the nodes that seem to be well
 * @param leadersByFollower for each node with a replica that is alive, a leader that says so
 */
public record SurveyScope(
        List<String> suspects, List<String> others, Map<String, String> names, Map<String, String> leadersByFollower) {

    /** These limits keep a survey from becoming the load of a large cloud. */
    static final int MAX_SUSPECTS = 12;
    private static final int MAX_OTHER_WITNESSES = 8;
    private static final int MAX_TARGETS = 32;
    /** Two of them may be the ends of the broken link. */
    private static final int THOROUGH_WITNESSES = 3;

    public SurveyScope {
        suspects = suspects.stream().distinct().limit(MAX_SUSPECTS).toList();
    }

    /** Adds, as suspects, those of the addresses that no listed node has. */
    SurveyScope with(List<String> addresses) {
        return new SurveyScope(
                Stream.concat(suspects.stream(), addresses.stream().filter(address -> !names.containsKey(address))).toList(),
                others, names, leadersByFollower);
    }

    List<String> witnesses(String self) {
        return Stream.concat(Stream.concat(Stream.of(self), others.stream().limit(MAX_OTHER_WITNESSES)), suspects.stream())
                .distinct().toList();
    }

    /** Suspects and the first witnesses try all nodes, since one end of a broken link may seem to be well. */
    List<String> targetsOf(String witness, String self) {
        boolean triesAll = suspects.contains(witness) || witnesses(self).indexOf(witness) < THOROUGH_WITNESSES;
        return Stream.concat(suspects.stream(), triesAll ? others.stream() : Stream.empty())
                .filter(target -> !target.equals(witness)).limit(MAX_TARGETS).toList();
    }
}
