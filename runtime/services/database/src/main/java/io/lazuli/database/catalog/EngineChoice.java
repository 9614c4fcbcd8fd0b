package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.EngineOffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the major version of a new database. Pure.
 *
 * @param offers of the storage nodes that have answered and are not retired
 * @param silent the other storage nodes that are not retired
 * @param downNodes how many of those others are not up. It also counts the ones whose names are not known
 */
record EngineChoice(List<EngineOffer> offers, List<String> silent, int downNodes) {

    private static final int REPLICATED_COPIES = 3;
    /** A commit needs so many. */
    private static final int MIN_REPLICATED_COPIES = 2;

    int newest() {
        return usable(major -> true, "PostgreSQL").getLast();
    }

    /** That version, else the next newer one. */
    int nearest(int majorVersion) {
        return usable(major -> major >= majorVersion, "PostgreSQL " + majorVersion + " or newer").getFirst();
    }

    int exactly(int majorVersion) {
        return usable(major -> major == majorVersion, "PostgreSQL " + majorVersion).getFirst();
    }

    private List<Integer> usable(Predicate<Integer> wanted, String description) {
        int needed = offers.size() + Math.max(silent.size(), downNodes) >= REPLICATED_COPIES ? REPLICATED_COPIES : 1;
        List<Integer> usable = offered(wanted, needed);
        if (usable.isEmpty() && downNodes > 0) {
            // The last copy is made when its node is back.
            usable = offered(wanted, MIN_REPLICATED_COPIES);
        }
        if (usable.isEmpty()) {
            boolean onlySilence = offers.size() < needed && offers.stream().noneMatch(offer -> offer.majorVersions().isEmpty());
            throw new DatabaseException(onlySilence ? Reason.BUSY : Reason.NO_ENGINE, "nothing was created: a database needs "
                    + description + (needed == 1 ? " on a storage node" : ", the same on three storage nodes") + findings());
        }
        return usable;
    }

    /** The versions that so many nodes have, the oldest first. */
    private List<Integer> offered(Predicate<Integer> wanted, int nodes) {
        return offers.stream().flatMap(offer -> offer.majorVersions().stream()).distinct().sorted().filter(wanted)
                .filter(major -> offers.stream().filter(offer -> offer.majorVersions().contains(major)).count() >= nodes)
                .toList();
    }

    /** Nodes of which the same is to say are named together. */
    private String findings() {
        Map<String, String> byNode = new TreeMap<>();
        silent.forEach(node -> byNode.put(node, "no answer"));
        offers.forEach(offer -> byNode.put(offer.node(), offer.majorVersions().isEmpty() ? offer.obstacle()
                : offer.majorVersions().stream().map(String::valueOf).collect(Collectors.joining(" and ", "PostgreSQL ", ""))));
        return byNode.keySet().stream().collect(Collectors.groupingBy(byNode::get, LinkedHashMap::new, Collectors.joining(", ")))
                .entrySet().stream().map(same -> ". On " + same.getValue() + ": " + same.getKey()).collect(Collectors.joining());
    }
}
