package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses new databases of a project that has reached a quota or the {@link DatabaseReserve} of the others. A hidden database
 * counts too, because it is about to be live. Methods block.
 *
 * @param statusById asks the supervisor of a database
 */
record DatabaseQuotas(StorageQuotas.Source quotas, Function<String, CompletionStage<DatabaseStatus>> statusById,
        Supplier<DatabaseReserve> reserve) {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseQuotas.class);
    /** One silent supervisor must not hold up the list of projects. */
    private static final long STATUS_TIMEOUT_MILLIS = 2_000;

    /** Checks both quotas and the reserve before the work for a new database begins. */
    void check(Catalog catalog, String project, String name) {
        StorageQuotas limits = Blocking.await(quotas.of(project));
        checkCount(catalog, project, name, limits);
        reserve.get().check(catalog, project, name);
        long limitBytes = limits.limit(StorageKind.DATABASE_BYTES);
        long usedBytes = limitBytes == 0 ? 0 : sizesBytes(catalog, Set.of(project)).getOrDefault(project, 0L);
        if (limitBytes != 0 && usedBytes >= limitBytes) {
            throw new DatabaseException(Reason.QUOTA_EXCEEDED, StorageKind.DATABASE_BYTES.refusal(project, usedBytes, limitBytes,
                    "to get a new database, drop tables or delete one with 'lazuli database delete'"));
        }
    }

    /** The change that adds the entry. It counts in the catalog's own write, so two requests cannot pass the quota together. */
    UnaryOperator<Catalog> adding(CatalogEntry entry) {
        StorageQuotas limits = Blocking.await(quotas.of(entry.project()));
        DatabaseReserve ofOthers = reserve.get();
        return stored -> {
            checkCount(stored, entry.project(), entry.name(), limits);
            ofOthers.check(stored, entry.project(), entry.name());
            return stored.added(entry);
        };
    }

    /** Of the entries with one name, only one can become live. So a name that the project has is no further database. */
    private static void checkCount(Catalog catalog, String project, String name, StorageQuotas limits) {
        Set<String> names = entries(catalog, Set.of(project)).map(CatalogEntry::name).collect(Collectors.toSet());
        if (limits.maxDatabases() != 0 && names.size() >= limits.maxDatabases() && !names.contains(name)) {
            throw new DatabaseException(Reason.QUOTA_EXCEEDED, StorageKind.DATABASE_COUNT.refusal(
                    project, names.size(), limits.maxDatabases(), "delete one with 'lazuli database delete'"));
        }
    }

    /** The number of databases by project. */
    static Map<String, Long> counts(Catalog catalog, Set<String> projects) {
        return entries(catalog, projects).map(entry -> Map.entry(entry.project(), entry.name())).distinct()
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.counting()));
    }

    /** By project. All supervisors are asked at once, and a database counts with its largest copy. */
    Map<String, Long> sizesBytes(Catalog catalog, Set<String> projects) {
        List<Map.Entry<String, CompletionStage<Long>>> asked =
                entries(catalog, projects).map(entry -> Map.entry(entry.project(), sizeBytes(entry))).toList();
        Map<String, Long> sizes = new HashMap<>();
        asked.forEach(size -> sizes.merge(size.getKey(), Blocking.await(size.getValue()), Long::sum));
        return sizes;
    }

    private CompletionStage<Long> sizeBytes(CatalogEntry entry) {
        return statusById.apply(entry.id())
                .thenApply(status -> status.copies().stream().mapToLong(DatabaseStatus.Copy::sizeBytes).max().orElse(0))
                .toCompletableFuture().orTimeout(STATUS_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.debug("database {} counts as empty, because its size is not known: {}", entry,
                            Failures.cause(failure).toString());
                    return 0L;
                });
    }

    private static Stream<CatalogEntry> entries(Catalog catalog, Set<String> projects) {
        return catalog.entries().stream().filter(entry -> entry.life() != Life.DELETED && projects.contains(entry.project()));
    }
}
