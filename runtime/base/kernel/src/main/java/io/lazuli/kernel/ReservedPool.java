package io.lazuli.kernel;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares among projects a pool whose units cannot be taken back, such as running builds or routes. Pure.
 *
 * <p>Each project has a guaranteed share: an equal part of half the pool, and at least one unit. Beyond it, a project gets only
 * what leaves the unused shares of the others free. That reserve is at most half the pool, and a cloud's only project meets none.
 *
 * @param capacity the units of the whole pool
 * @param usedByProject the units in use. It names every project that has a share, also with 0
 */
public record ReservedPool(int capacity, Map<String, Integer> usedByProject) {

    public ReservedPool {
        usedByProject = Map.copyOf(usedByProject);
    }

    /**
     * Counts the units in use.
     *
     * @param users the project of each unit
     * @param sharing the projects that have a share also without a unit
     */
    public static ReservedPool of(int capacity, Collection<String> users, Collection<String> sharing) {
        Map<String, Integer> used = new HashMap<>();
        sharing.forEach(project -> used.put(project, 0));
        users.forEach(project -> used.merge(project, 1, Integer::sum));
        return new ReservedPool(capacity, used);
    }

    /** How many more units the project can get now. It is 0 for a project that already has more than it would get today. */
    public int availableTo(String project) {
        int free = capacity - usedByProject.values().stream().mapToInt(Integer::intValue).sum();
        int unusedShare = guaranteedShare(project) - usedByProject.getOrDefault(project, 0);
        return Math.max(0, Math.max(Math.min(unusedShare, free), free - reservedAgainst(project)));
    }

    /** The units that are kept free for the other projects. */
    public int reservedAgainst(String project) {
        int share = guaranteedShare(project);
        int unusedShares = usedByProject.entrySet().stream().filter(other -> !other.getKey().equals(project))
                .mapToInt(other -> Math.max(0, share - other.getValue())).sum();
        return Math.min(unusedShares, capacity / 2);
    }

    private int guaranteedShare(String project) {
        int projects = usedByProject.size() + (usedByProject.containsKey(project) ? 0 : 1);
        return Math.max(1, capacity / (2 * projects));
    }
}
