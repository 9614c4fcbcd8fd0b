package io.lazuli.database.report;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.documents.DocumentException;
import io.lazuli.service.documents.Documents;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Stores one {@link ReportCatalog} for each database name. A restore or a recovery gives a database a new id, and it keeps its
 * reports. All methods block.
 *
 * @param names lists the names of the documents with a given prefix
 */
public record ReportStore(
        Documents documents, Function<String, List<String>> names, Databases databases, BooleanSupplier levelReached) {

    /** The prefix of the documents' names. */
    static final String PREFIX = "reports|";

    /**
     * Reads the catalog of a live database.
     *
     * @param admittedIn a database of another project does not count
     */
    ReportCatalog of(String database, Optional<String> admittedIn) {
        return of(definition(database, admittedIn));
    }

    ReportCatalog of(Definition database) {
        return own(Blocking.await(documents.read(PREFIX + database.name())),
                ReportCatalog.empty(database.name(), database.project()));
    }

    /** Reads the catalogs of all live databases, sorted by name. */
    List<ReportCatalog> all() {
        return databases.list().stream().map(entry -> of(entry.definition())).toList();
    }

    /**
     * Changes a catalog atomically, and returns it. Nothing is written if the change is refused for {@code seen}, or leaves it
     * as it is.
     *
     * @param change may be called several times
     */
    ReportCatalog change(ReportCatalog seen, UnaryOperator<ReportCatalog> change) {
        if (change.apply(seen).equals(seen)) {
            return seen;
        }
        requireLevel();
        Optional<String> before = Blocking.await(documents.read(PREFIX + seen.database()));
        definition(seen.database(), Optional.of(seen.project()));
        return ReportCatalog.of(update(PREFIX + seen.database(), text -> {
            // Another project may have taken the name since the catalog was read.
            if (!text.equals(before)
                    && text.map(ReportCatalog::of).filter(other -> !other.project().equals(seen.project())).isPresent()) {
                throw Resource.database(seen.database()).notFound();
            }
            return change.apply(own(text, seen.cleared())).text();
        }));
    }

    void requireLevel() {
        if (!levelReached.getAsBoolean()) {
            throw ApiException.nodesTooOld("reports", FormatLevel.REPORTS);
        }
    }

    /** Removes the reports of a database or a project, or stops the schedules that write into an account. */
    void forget(Resource resource, long nowMillis) {
        switch (resource.kind()) {
            case DATABASE -> tidy(PREFIX + resource.name(), ReportCatalog::cleared);
            case PROJECT -> tidyAll(catalog -> catalog.project().equals(resource.name()) ? catalog.cleared() : catalog);
            case ACCOUNT -> tidyAll(catalog -> catalog.leftBy(resource.name(), nowMillis));
            case CLOUD, DEPLOYMENT -> { }
        }
    }

    private Definition definition(String database, Optional<String> project) {
        return databases.find(database).map(Databases.Entry::definition)
                .filter(found -> project.map(found.project()::equals).orElse(true))
                .orElseThrow(Resource.database(database)::notFound);
    }

    private void tidyAll(UnaryOperator<ReportCatalog> change) {
        names.apply(PREFIX).forEach(name -> tidy(name, change));
    }

    /** Changes a catalog even if its database is gone. */
    private void tidy(String document, UnaryOperator<ReportCatalog> change) {
        if (Blocking.await(documents.read(document)).map(ReportCatalog::of)
                .filter(catalog -> !change.apply(catalog).equals(catalog)).isPresent()) {
            update(document, text -> change.apply(ReportCatalog.of(text.orElseThrow())).text());
        }
    }

    private String update(String document, Function<Optional<String>, String> change) {
        try {
            return Blocking.await(documents.update(document, change));
        } catch (DocumentException e) {
            throw e.reason() == DocumentException.Reason.CONTENDED
                    ? new DatabaseException(DatabaseException.Reason.BUSY, e.getMessage()) : e;
        }
    }

    private static ReportCatalog own(Optional<String> text, ReportCatalog empty) {
        return text.map(ReportCatalog::of).filter(stored -> stored.project().equals(empty.project())).orElse(empty);
    }
}
