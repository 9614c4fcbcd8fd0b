package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.routes.DatabaseOperations;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.documents.Documents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the catalog, and hands its definitions to the supervisors. Methods block unless they return a stage. */
record StoredCatalog(Documents documents, BooleanSupplier levelReached, Supplier<Supervisors> supervisors) {

    private static final Logger LOG = LoggerFactory.getLogger(StoredCatalog.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** It does not ask for the format level, which a node that has just started may not know yet. */
    CompletionStage<Catalog> reading() {
        return documents.read(Catalog.DOCUMENT).thenApply(Catalog::of);
    }

    Catalog read() {
        return Blocking.await(reading());
    }

    CatalogEntry find(DatabaseOperations.Named database) {
        return read().named(database.name()).filter(entry -> database.admittedIn().map(entry.project()::equals).orElse(true))
                .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "there is no database '" + database.name() + "'"));
    }

    void requireLevel() {
        if (!levelReached.getAsBoolean()) {
            throw new DatabaseException(Reason.BUSY, "databases need format level " + FormatLevel.DATABASES
                    + ": not all nodes run this version of Lazuli yet, or the cloud has just started");
        }
    }

    /**
     * It does not wait for the supervisors. {@link CatalogReconciler} repeats what they have missed.
     *
     * @param change free of side effects
     */
    Catalog change(UnaryOperator<Catalog> change) {
        Catalog before = read();
        if (change.apply(before).equals(before)) {
            return before;
        }
        requireLevel();
        Catalog after = Catalog.of(Optional.of(
                Blocking.await(documents.update(Catalog.DOCUMENT, text -> change.apply(Catalog.of(text)).text()))));
        after.entries().stream().filter(entry -> entry.definition().serial() > before.serial()).forEach(this::define);
        return after;
    }

    /** By the ids of those whose supervisors answer. All are asked at once. */
    Map<String, DatabaseStatus> statuses(List<CatalogEntry> entries) {
        return entries.stream().map(this::define).toList().stream().flatMap(asked -> Blocking.await(asked).stream())
                .collect(Collectors.toMap(DatabaseStatus::id, status -> status));
    }

    Optional<DatabaseStatus> status(CatalogEntry entry) {
        return Blocking.await(define(entry));
    }

    /** Whether the database has met the condition in time. */
    boolean await(CatalogEntry entry, Duration limit, Predicate<DatabaseStatus> condition) {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (true) {
            Optional<DatabaseStatus> status = status(entry);
            if (status.filter(known -> known.health() == DatabaseStatus.Health.DELETED).isPresent()) {
                throw new DatabaseException(Reason.NOT_FOUND, "database '" + entry.name() + "' has been deleted");
            }
            boolean met = status.filter(condition).isPresent();
            if (met || System.nanoTime() - deadlineNanos >= 0 || Thread.currentThread().isInterrupted()) {
                return met;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Each question carries the definition, so it is answered also by a supervisor that has missed a change. */
    private CompletionStage<Optional<DatabaseStatus>> define(CatalogEntry entry) {
        return supervisors.get().define(entry.definition()).handle((status, failure) -> {
            if (failure != null) {
                LOG.debug("the supervisor of database {} has not answered", entry, failure);
            }
            return Optional.ofNullable(status);
        });
    }
}
