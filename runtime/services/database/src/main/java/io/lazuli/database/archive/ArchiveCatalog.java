package io.lazuli.database.archive;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.model.Archives;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.Databases;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ServiceContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the archives of the whole cloud, on any node. The methods block. */
record ArchiveCatalog(
        ServiceContext node, ArchiveSettings settings, ArchiveStore store, RestoreClient restoreClient, long startedNanos)
        implements Archives {

    private static final Logger LOG = LoggerFactory.getLogger(ArchiveCatalog.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    /** After the whole cloud was down, each archive is behind until its database serves again. */
    private static final Duration START_GRACE = Duration.ofMinutes(1);

    /** @param live empty for a deleted database */
    record Entry(String id, ArchiveManifest head, Optional<Databases.Entry> live) {}

    boolean isOn() {
        return settings.isOn() && node.formatLevel().hasReached(FormatLevel.REPORTS);
    }

    @Override
    public List<ArchiveApi.Archive> list() {
        long nowMillis = node.clock().epochMillis();
        boolean settled = node.clock().nanos() - startedNanos > Math.min(START_GRACE.toNanos(),
                TimeUnit.MILLISECONDS.toNanos(settings.warnAfterMillis()));
        return !isOn() ? List.of()
                : all(true).stream().map(each -> ArchiveReport.of(each, settings, nowMillis, settled)).toList();
    }

    /**
     * Returns the archives sorted by name. Within a name the live database comes first, then the most recently ended one.
     *
     * @param lenient an archive that cannot be read then counts as failing if its database lives, and else as absent
     */
    List<Entry> all(boolean lenient) {
        // The catalog is read last, so that a new database is never taken for a deleted one.
        Set<String> ids = new HashSet<>(read(() -> store.all().keySet(), lenient, failure -> Set.of()));
        Map<String, Databases.Entry> live = node.require(Databases.class).list().stream()
                .collect(Collectors.toMap(entry -> entry.definition().id(), entry -> entry));
        ids.addAll(live.keySet());
        return ids.stream().map(id -> CompletableFuture.supplyAsync(
                        () -> readEntry(id, Optional.ofNullable(live.get(id)), lenient), Thread::startVirtualThread)).toList()
                .stream().flatMap(asked -> Blocking.await(asked).stream())
                .sorted(Comparator.comparing((Entry each) -> each.head().name()).thenComparing(each -> each.live().isEmpty())
                        .thenComparing(each -> -each.head().untilMillis())).toList();
    }

    /**
     * Waits until the archive covers the recovery target.
     *
     * @param timeMillis counts only for {@link RestoreEndpoint.RecoveryTarget#TIME}
     */
    ArchiveManifest await(String id, RestoreEndpoint.RecoveryTarget recoveryTarget, long timeMillis, Duration limit)
            throws InterruptedException {
        boolean exact = recoveryTarget == RestoreEndpoint.RecoveryTarget.TIME;
        long wantedMillis = switch (recoveryTarget) {
            case TIME -> timeMillis;
            case NOW -> Long.MAX_VALUE;
            case LAST -> 0;
        };
        for (long deadlineNanos = System.nanoTime() + limit.toNanos(); ; Thread.sleep(POLL_INTERVAL)) {
            // The clocks of nodes differ, so the archiver's clock defines the current time.
            long archiverMillis = restoreClient.requestFlush(id).orElse(Long.MAX_VALUE);
            long millis = wantedMillis == Long.MAX_VALUE ? archiverMillis : wantedMillis;
            wantedMillis = millis;
            Optional<ArchiveManifest> head = store.head(id);
            List<ArchiveApi.Span> ranges = head.map(ArchiveManifest::ranges).orElse(List.of());
            if (exact ? head.flatMap(found -> found.covering(millis)).isPresent()
                    : !ranges.isEmpty() && ranges.getLast().toMillis() >= millis) {
                return head.get();
            } else if (exact && head.filter(found -> found.untilMillis() >= millis).isPresent()) {
                throw ArchiveChoice.outside(head.get().name(), millis, ranges);
            } else if (System.nanoTime() - deadlineNanos > 0) {
                throw new DatabaseException(Reason.CONFLICT, "the archive has not caught up within " + limit.toSeconds() + " s: "
                        + head.map(found -> found.failure().problem())
                        .filter(problem -> !problem.isEmpty())
                        .orElse("its first base backup goes on, or the database does not serve") + ArchiveChoice.words(ranges));
            }
        }
    }

    private Optional<Entry> readEntry(String id, Optional<Databases.Entry> live, boolean lenient) {
        Optional<ArchiveManifest> empty = live.map(entry -> ArchiveManifest.of(entry.definition(), entry.createdMillis()));
        return read(() -> store.head(id).or(() -> empty), lenient,
                failure -> empty.map(head -> head.failing("it cannot be read: " + failure, 0)))
                .map(head -> new Entry(id, head, live));
    }

    private static <T> T read(Supplier<T> reading, boolean lenient, Function<String, T> fallback) {
        try {
            return reading.get();
        } catch (RuntimeException e) {
            if (!lenient) {
                throw e;
            }
            LOG.debug("archives cannot be read now", e);
            return fallback.apply(ArchiveContext.words(e));
        }
    }
}
