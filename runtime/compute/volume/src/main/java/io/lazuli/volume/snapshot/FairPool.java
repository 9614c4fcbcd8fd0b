package io.lazuli.volume.snapshot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Shares by project a pool whose units can be taken back, among claims that need all their units or none. It grants next the
 * claim that leaves its project with the least, and within a project the smallest and then the oldest. It only decides: a holder
 * asks again regularly, and gives its units back when its claim is no longer granted. Any thread.
 */
final class FairPool {

    private record Rank(Claim claim, long projectUnits) {}

    /** What one holder needs. */
    final class Claim implements AutoCloseable {

        private final String project;
        private long units;
        private boolean isGranted;

        private Claim(String project) {
            this.project = project;
        }

        /** Notes what it needs from now on, and returns whether it may have that. */
        boolean request(long neededUnits) {
            synchronized (FairPool.this) {
                isDecided &= !claims.add(this) && units == neededUnits;
                units = neededUnits;
                if (!isDecided) {
                    decide();
                }
                return isGranted;
            }
        }

        /** It needs nothing until its next request. */
        @Override
        public void close() {
            synchronized (FairPool.this) {
                boolean wasKnown = claims.remove(this);
                isDecided &= !wasKnown;
            }
        }
    }

    private long capacity;
    /** The oldest first. */
    private final Set<Claim> claims = new LinkedHashSet<>();
    private boolean isDecided;

    FairPool(long capacity) {
        this.capacity = capacity;
    }

    synchronized void resize(long newCapacity) {
        isDecided &= capacity == newCapacity;
        capacity = newCapacity;
    }

    Claim claim(String project) {
        return new Claim(project);
    }

    private void decide() {
        Map<String, Long> byProject = new HashMap<>();
        List<Rank> ranks = new ArrayList<>();
        for (Claim claim : claims.stream().sorted(Comparator.comparingLong(each -> each.units)).toList()) {
            ranks.add(new Rank(claim, byProject.merge(claim.project, claim.units, Long::sum)));
        }
        ranks.sort(Comparator.comparingLong(Rank::projectUnits));
        long freeUnits = capacity;
        for (Rank rank : ranks) {
            rank.claim.isGranted = rank.claim.units <= freeUnits;
            freeUnits -= rank.claim.isGranted ? rank.claim.units : 0;
        }
        isDecided = true;
    }
}
