package io.lazuli.kernel.config;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The warnings of a storage node whose replicas find no leader. The command line recognises them by their words, also those of
 * nodes of other versions, so these words stay. The first "; " separates the problem from the remedy.
 */
public final class StoreWaits {

    private static final String MAJORITY = " runs and waits for a majority";
    private static final String MOVED = ", but the cloud knows its copies by the address ";
    private static final String RECOVER = ". If their disks are lost for good, see 'lazuli recover --help'";
    private static final Pattern ADDRESS = Pattern.compile("[^\\s,]+:[0-9]+");

    private StoreWaits() {}

    /** @param missing addresses of the group's voters that the node does not reach */
    public static String majority(String node, int group, int voters, List<String> missing) {
        int needed = voters / 2 + 1 - (voters - missing.size());
        return node + MAJORITY + ": group " + group + " has " + (voters - missing.size()) + " of its " + voters
                + " copies and needs "
                + (needed == missing.size() ? String.join(" and ", missing) : needed + " of " + String.join(", ", missing))
                + "; start the missing nodes. If they run, check the network and their addresses" + RECOVER;
    }

    /** For a node whose peers are known to run. Other texts stay as they are. */
    public static String withoutRecovery(String warning) {
        return warning.replace(RECOVER, "");
    }

    /** @param names the node's name as a voter; several if it is not known which of them */
    public static String moved(String node, List<String> names, String address) {
        return node + " has the address " + address + " now" + MOVED + String.join(" or ", names)
                + "; if the machines were moved, put \"" + (names.size() == 1 ? names.getFirst() : "OLD") + "=" + address
                        + "\" into "
                + MovedAddresses.KEY + " of every node and start them again. Otherwise give it its former host and ports";
    }

    public static boolean isAboutMajority(String warning) {
        return warning.contains(MAJORITY);
    }

    public static boolean isAboutMove(String warning) {
        return warning.contains(MOVED);
    }

    /** Adds the names of the nodes that are waited for. Other texts stay as they are. */
    public static String withNodes(String warning, Map<String, String> nodesByRaftAddress) {
        return !isAboutMajority(warning) ? warning : ADDRESS.matcher(warning).replaceAll(found -> Matcher.quoteReplacement(
                nodesByRaftAddress.containsKey(found.group())
                        ? nodesByRaftAddress.get(found.group()) + " (" + found.group() + ")" : found.group()));
    }
}
