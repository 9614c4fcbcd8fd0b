package io.lazuli.builder.control;

import io.lazuli.api.ApiJson;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ReservedPool;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.CommitLoop;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * All builds of the cloud, in one partition. Each change is atomic, and any node may make it. Methods block.
 *
 * <pre>
 * b|PROJECT|DEPLOYMENT|NUMBER   the record
 * u|ID                          a copy of it, while the build is unfinished
 * s|ID                          its spec, likewise
 * p|ID                          its product, if it has succeeded
 * </pre>
 */
final class BuildCatalog {

    private static final PartitionId PARTITION = BuildRows.KIND.partition(BuildRows.GROUP, "catalog");
    private static final String RECORD = "b|";
    private static final String UNFINISHED = "u|";
    private static final String SPEC = "s|";
    private static final String PRODUCT = "p|";
    private static final int MAX_DROPS_PER_COMMIT = 500;

    private final RowStore store;
    private final Clock clock;
    private final Map<BuildState, Long> endCounts = new ConcurrentHashMap<>();

    BuildCatalog(RowStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    Optional<BuildRecord> find(String project, String deployment, int number) {
        return get(prefixOf(project, deployment) + number, BuildRecord.class);
    }

    /** The present state of a build. It is empty if the build was dropped. */
    Optional<BuildRecord> current(BuildRecord known) {
        return find(known.project(), known.deployment(), known.number()).filter(found -> found.id().equals(known.id()));
    }

    /** The latest first. */
    List<BuildRecord> of(String project, String deployment) {
        return list(prefixOf(project, deployment), build -> true).stream()
                .sorted(Comparator.comparingInt(BuildRecord::number).reversed()).toList();
    }

    List<BuildRecord> all(Predicate<BuildRecord> wanted) {
        return list(RECORD, wanted);
    }

    List<BuildRecord> unfinished() {
        return list(UNFINISHED, build -> true);
    }

    Optional<BuildSpec> spec(BuildRecord build) {
        return get(SPEC + build.id(), BuildSpec.class);
    }

    Optional<BuildProduct> product(BuildRecord build) {
        return get(PRODUCT + build.id(), BuildProduct.class);
    }

    /** How many builds this node has brought to that end since it started. */
    long endCount(BuildState end) {
        return endCounts.getOrDefault(end, 0L);
    }

    /** Adds a build as {@link BuildQueue#admit} says, or returns the one that the same request has added. */
    BuildRecord add(BuildRecord.Origin origin, BuildSpec spec, int highestNumber, QueueSettings settings, Set<String> sharing) {
        return update(change -> {
            List<BuildRecord> ofProject = list(RECORD + origin.project() + "|", build -> true);
            return ofProject.stream().filter(build -> isSameRequest(build.origin(), origin)).findAny().orElseGet(() -> {
                BuildQueue.Admission admission =
                        BuildQueue.admit(origin, highestNumber, ofProject, unfinished(), settings, sharing);
                admission.superseded().forEach(change::save);
                admission.dropped().forEach(change::drop);
                change.put(SPEC + origin.id(), spec);
                return change.save(admission.build());
            });
        });
    }

    private static boolean isSameRequest(BuildRecord.Origin one, BuildRecord.Origin other) {
        return one.requestId().equals(other.requestId()) && one.principal().equals(other.principal())
                && one.deployment().equals(other.deployment());
    }

    /** Does nothing if the build has left the state in which it was seen. The same holds for the next three. */
    void enqueue(BuildRecord seen, String recipe, List<String> candidates) {
        enqueue(seen, recipe, candidates, Optional.empty());
    }

    /** @param spec replaces that of the order */
    void enqueue(BuildRecord seen, String recipe, List<String> candidates, Optional<BuildSpec> spec) {
        update(change -> current(seen).filter(seen::equals).map(build -> {
            spec.ifPresent(decided -> change.put(SPEC + build.id(), decided));
            return change.save(build.queued(recipe, candidates));
        }));
    }

    void end(BuildRecord seen, BuildState end, String reason) {
        update(change ->
                current(seen).filter(seen::equals).map(build -> change.save(build.ended(end, reason, clock.epochMillis()))));
    }

    void succeed(BuildRecord seen, BuildProduct product) {
        update(change -> current(seen).filter(seen::equals).map(build -> {
            change.put(PRODUCT + build.id(), product);
            return change.save(build.ended(BuildState.SUCCEEDED, "", clock.epochMillis()));
        }));
    }

    /** Ends a build in whatever state it is unfinished. */
    void stop(BuildRecord known, String reason) {
        update(change -> current(known).filter(build -> !build.state().isEnd())
                .map(build -> change.save(build.ended(BuildState.STOPPED, reason, clock.epochMillis()))));
    }

    /** Gives the node the build that {@link BuildQueue#next} chooses. */
    Optional<BuildRecord> take(String node, ReservedPool slots, Set<String> overdue) {
        return update(change -> BuildQueue.next(node, slots, unfinished(), overdue)
                .map(build -> change.save(build.running(node, clock.epochMillis()))));
    }

    /** Deletes builds, also unfinished ones, and tells whether there were any. If not, nothing is written. */
    boolean drop(Predicate<BuildRecord> unwanted) {
        int count = all(unwanted).size();
        for (int dropped = 0; dropped < count; dropped += MAX_DROPS_PER_COMMIT) {
            update(change -> {
                all(unwanted).stream().limit(MAX_DROPS_PER_COMMIT).forEach(change::drop);
                return null;
            });
        }
        return count > 0;
    }

    private <T> T update(Function<Change, T> decide) {
        Change change = new Change();
        T result = BuildRows.COMMITS.updateBlocking(store, PARTITION, claim -> {
            change.ops.clear();
            change.ends.clear();
            T decided = decide.apply(change);
            return new CommitLoop.Mutation<>(List.copyOf(change.ops), decided);
        });
        change.ends.forEach(end -> endCounts.merge(end, 1L, Long::sum));
        return result;
    }

    private <T> Optional<T> get(String key, Class<T> type) {
        return Blocking.await(store.get(PARTITION, BuildRows.key(key), ReadPoint.latest())).map(json -> ApiJson.read(json, type));
    }

    private List<BuildRecord> list(String prefix, Predicate<BuildRecord> wanted) {
        List<BuildRecord> found = new ArrayList<>();
        BuildRows.scan(store, PARTITION, prefix,
                row -> Optional.of(ApiJson.read(row.value(), BuildRecord.class)).filter(wanted).ifPresent(found::add));
        return found;
    }

    private static String prefixOf(String project, String deployment) {
        return RECORD + project + "|" + deployment + "|";
    }

    /** Collects the writes of one commit. */
    private static final class Change {
        private final List<RowOp> ops = new ArrayList<>();
        private final List<BuildState> ends = new ArrayList<>();

        BuildRecord save(BuildRecord build) {
            put(keyOf(build), build);
            if (build.state().isEnd()) {
                delete(UNFINISHED + build.id(), SPEC + build.id());
                ends.add(build.state());
            } else {
                put(UNFINISHED + build.id(), build);
            }
            return build;
        }

        void drop(BuildRecord build) {
            delete(keyOf(build), UNFINISHED + build.id(), SPEC + build.id(), PRODUCT + build.id());
        }

        void put(String key, Record value) {
            ops.add(new RowOp.Put(BuildRows.key(key), ApiJson.write(value)));
        }

        private void delete(String... keys) {
            Stream.of(keys).forEach(key -> ops.add(new RowOp.Delete(BuildRows.key(key))));
        }

        private static String keyOf(BuildRecord build) {
            return prefixOf(build.project(), build.deployment()) + build.number();
        }
    }
}
