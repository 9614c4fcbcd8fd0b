package io.lazuli.builder.control;

import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.ReservedPool;
import io.lazuli.storage.store.MemoryRowStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** A catalog in memory, in which a project runs two builds at a time and has three unfinished ones. */
final class CatalogFixture {

    static final QueueSettings SETTINGS = new QueueSettings(1, 2, 5, 3, 600_000, 1_000);
    static final BuildSpec SPEC = new BuildSpec("make", List.of(), Map.of(), Map.of(), false, "", true);
    static final BuildProduct PRODUCT = new BuildProduct("ab", List.of(), Map.of());
    static final ReservedPool FREE_SLOT = new ReservedPool(1, Map.of());
    static final long DEPLOYED_AT_MILLIS = 7;

    private final MemoryRowStore store = new MemoryRowStore();
    private final Set<String> sharing = ConcurrentHashMap.newKeySet();
    private final ManualClock clock = new ManualClock(1_000_000);
    private final BuildCatalog catalog = new BuildCatalog(store, clock);

    /** The projects that have a reserve. */
    Set<String> sharing() {
        return sharing;
    }

    MemoryRowStore store() {
        return store;
    }

    ManualClock clock() {
        return clock;
    }

    BuildCatalog catalog() {
        return catalog;
    }

    BuildRecord.Origin origin(String project, String name, String principal, String requestId) {
        clock.advanceMillis(1);
        return new BuildRecord.Origin(UUID.randomUUID().toString(), project, name, principal, requestId, "", clock.epochMillis(),
                SETTINGS.maxPerProject(), "deployment/" + name, new BuildRecord.Baseline(0, 0, DEPLOYED_AT_MILLIS, false, false));
    }

    BuildRecord start(String project, String name) {
        return catalog.add(origin(project, name, "admin", UUID.randomUUID().toString()), SPEC, 0, SETTINGS, sharing);
    }

    BuildRecord queue(String project, String name, String... nodes) {
        BuildRecord build = start(project, name);
        catalog.enqueue(build, "make", List.of(nodes));
        return now(build);
    }

    BuildRecord run(String project, String name, String node) {
        queue(project, name, node);
        return catalog.take(node, FREE_SLOT, Set.of()).orElseThrow();
    }

    BuildRecord now(BuildRecord build) {
        return catalog.current(build).orElseThrow();
    }

    List<BuildState> states(BuildRecord... builds) {
        return Stream.of(builds).map(build -> now(build).state()).toList();
    }
}
