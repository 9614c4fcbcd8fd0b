package io.lazuli.database.plan;

import io.lazuli.database.model.Definition;
import io.lazuli.database.plan.StorageNodes.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides how many copies a database has, and on which nodes. */
final class Placement {

    private static final int REPLICATED_COPIES = 3;
    /** All copies may move at the same time. */
    private static final int MAX_PLACES = 2 * REPLICATED_COPIES;

    private Placement() {}

    /** The next step. The number of copies falls only by a person's order. */
    static List<Event> change(DatabaseView now) {
        DatabaseState state = now.state();
        Definition definition = state.definition();
        int kept = (int) state.places().stream().filter(node -> !definition.nodes().fewerCopies().contains(node)).count();
        long storageNodes = now.nodes().known().stream().filter(node -> !definition.nodes().retired().contains(node)).count();
        // The node that goes has no place if it has been down since the database was created.
        boolean mayShrink = kept < state.places().size()
                || (!definition.nodes().fewerCopies().isEmpty() && storageNodes < REPLICATED_COPIES && kept == storageNodes);
        if (state.wantedCopies() < REPLICATED_COPIES && storageNodes >= REPLICATED_COPIES && !mayShrink) {
            return List.of(new Event.Resized(REPLICATED_COPIES));
        }
        if (state.places().isEmpty() && !definition.seedNode().isEmpty()) {
            return List.of(new Event.Placed(definition.seedPlace()));
        }
        if (now.staying().size() < state.wantedCopies()) {
            Optional<String> site = bestSite(now);
            if (site.isPresent() && state.places().size() < MAX_PLACES) {
                return List.of(new Event.Placed(site.get()));
            } else if (mayShrink && kept > 0 && kept < state.wantedCopies()) {
                return List.of(new Event.Resized(kept));
            }
        }
        return state.places().stream().filter(node -> mayVacate(now, node) && !now.hasVoterOn(node))
                .<Event>map(Event.Vacated::new).toList();
    }

    /** A copy that answers goes when its successor votes, and a silent one as soon as it has a successor. */
    static boolean mayVacate(DatabaseView now, String node) {
        List<String> staying = now.staying();
        return !staying.contains(node) && staying.size() == now.state().wantedCopies()
                && (now.reportFrom(node).isEmpty() || staying.stream().allMatch(now::hasVoterOn));
    }

    /** The first place gets the first primary. A copy without an extension is better than none: it still keeps the commits. */
    private static Optional<String> bestSite(DatabaseView now) {
        Definition definition = now.state().definition();
        List<String> staying = now.staying();
        Set<String> usedDomains = now.nodes().sites().stream().filter(site -> staying.contains(site.host().node()))
                .map(Site::faultDomain).collect(Collectors.toSet());
        return now.nodes().sites().stream()
                .filter(site -> site.isOpenTo(definition) && !now.state().places().contains(site.host().node()))
                .min(Comparator.comparing((Site site) -> site.missingExtensions(definition).size())
                        .thenComparing(site -> usedDomains.contains(site.faultDomain()))
                        .thenComparing(site -> definition.nodes().drained().contains(site.host().node()))
                        .thenComparing(Site::copies).thenComparing(Site::primaries).thenComparing(site -> site.host().node()))
                .map(site -> site.host().node());
    }
}
