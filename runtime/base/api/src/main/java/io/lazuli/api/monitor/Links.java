package io.lazuli.api.monitor;

import java.util.List;
import java.util.Map;

/**
 * What the nodes have found out about those that seem to be missing. A node whose name is unknown goes by its cluster address.
 *
 * @param heardBy for each such node that runs, the nodes that hear it
 * @param ledGroups while a link is broken, the Raft groups of which some node knows a leader
 */
public record Links(List<Broken> broken, Map<String, List<String>> heardBy, List<Integer> ledGroups) {

    public static final Links NONE = new Links(List.of(), Map.of(), List.of());
    public static final String CONSEQUENCE = "both run, but requests between them fail, and one may be kept out of the cluster";
    public static final String REMEDY = "check firewalls, routes and certificates between the two";

    /**
     * The node {@code from} does not reach the node {@code to}, although both run.
     *
     * @param bothWays whether the way back is known to fail too
     * @param problem the same in words, with the ports that fail
     */
    public record Broken(String from, String to, boolean bothWays, String problem) {

        /** Returns it in the form of the status' problems. */
        public String sentence() {
            return problem + "; " + CONSEQUENCE + ". " + Character.toUpperCase(REMEDY.charAt(0)) + REMEDY.substring(1);
        }
    }

    public boolean hears(String node) {
        return heardBy.containsKey(node);
    }

    public boolean hasBrokenLink(String node) {
        return broken.stream().anyMatch(link -> link.from().equals(node) || link.to().equals(node));
    }

    /** Says who hears the node. Somebody must. */
    public String evidence(String node) {
        return node + " runs, and is heard by " + String.join(", ", heardBy.get(node));
    }
}
