package io.lazuli.database.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.service.documents.StoredDocuments;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report catalog of a database as one item, whose properties are its stored form. A restore merges it, so it is never a
 * conflict.
 */
record ReportTransfer(ReportStore reportStore, Clock clock) implements PropertiesTransfer {

    @Override
    public boolean isInUse(FrozenRows rows) {
        return catalogsAfter(rows, "").findFirst().isPresent();
    }

    /** A page has one item, because a report catalog may be large. A cursor is the name of the last database. */
    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        return catalogsAfter(rows, cursor).findFirst().map(catalog -> new Page<>(List.of(new Item(ItemKind.REPORTS, "",
                catalog.database(), ApiJson.read(catalog.text(), ObjectNode.class), TransferJson.object(), "")),
                catalog.database()))
                .orElseGet(() -> Page.last(List.of()));
    }

    /** A report catalog whose database was lost is left out. */
    private Stream<ReportCatalog> catalogsAfter(FrozenRows rows, String database) {
        StoredDocuments frozen = new StoredDocuments(rows.store(), Runnable::run);
        return frozen.names(ReportStore.PREFIX).stream()
                .filter(name -> name.compareTo(ReportStore.PREFIX + database) > 0).sorted()
                .flatMap(name -> Blocking.await(frozen.read(name)).stream()).map(ReportCatalog::of)
                .filter(catalog -> !catalog.reports().isEmpty() && databaseOf(catalog).isPresent());
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        explained(() -> {
            reportStore.requireLevel();
            ReportCatalog backup = backupIn(item);
            databaseOf(backup).map(reportStore::of).ifPresent(catalog -> catalog.merged(backup, options.replace()).checked());
        });
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        return item.name();
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        ReportCatalog backup = backupIn(item);
        ReportCatalog seen =
                reportStore.of(databaseOf(backup).orElseThrow(() -> new BackupException(BackupException.Reason.FAILED,
                "project " + backup.project() + " has no such database; restore that too, or add --except reports:"
                        + item.properties().path("database").asText())));
        explained(() -> reportStore.change(seen, catalog -> catalog.merged(backup, options.replace()).checked()));
    }

    /** A database that gets a new name gets no schedules, because they would write into the folders of the original. */
    private ReportCatalog backupIn(Item item) {
        ReportCatalog saved = ReportCatalog.of(item.properties().toString());
        long nowMillis = clock.epochMillis();
        return new ReportCatalog(
                item.name(), saved.project(), saved.reports().stream().map(report -> report.with(report.scheduled()
                .filter(any -> saved.database().equals(item.name())).map(kept -> kept.restored(nowMillis)).orElse(null)))
                .toList(), saved.pages());
    }

    private Optional<Definition> databaseOf(ReportCatalog catalog) {
        return reportStore.databases().find(catalog.database()).map(Databases.Entry::definition)
                .filter(database -> database.project().equals(catalog.project()));
    }

    private static void explained(Runnable step) {
        try {
            step.run();
        } catch (ApiException e) {
            throw new BackupException(BackupException.Reason.FAILED, e.getMessage(), e);
        }
    }
}
