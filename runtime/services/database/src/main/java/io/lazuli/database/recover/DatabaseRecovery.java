package io.lazuli.database.recover;

import com.typesafe.config.Config;
import io.lazuli.database.catalog.Catalog;
import io.lazuli.database.catalog.CatalogEntry;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The databases' share of {@code lazuli recover}. Each gets a new id, and so a supervisor that waits for no old node. That
 * supervisor starts from the best copy that is left.
 */
public final class DatabaseRecovery {

    private static final SecureRandom RANDOM = new SecureRandom();

    private final List<SurvivingCopy> copies;
    private final List<String> report = new ArrayList<>();

    private DatabaseRecovery(List<SurvivingCopy> copies) {
        this.copies = copies;
    }

    /**
     * Reads the copies in the data directories of old nodes.
     *
     * @param config says where PostgreSQL is. It is asked only if there is a copy
     * @throws io.lazuli.database.model.DatabaseException if the person must do something first
     */
    public static DatabaseRecovery survey(List<Path> nodes, Supplier<Config> config) throws IOException {
        List<SurvivingCopy> copies = new ArrayList<>();
        for (Path root : nodes.stream().map(node -> node.resolve(CopyRecord.DIRECTORY)).filter(Files::isDirectory).toList()) {
            for (Path directory : DurableFiles.list(root)) {
                if (directory.getFileName().toString().matches("[0-9a-f]{16}") && Files.isDirectory(directory)) {
                    copies.add(SurvivingCopy.read(directory, new Installations(config.get())));
                }
            }
        }
        return new DatabaseRecovery(copies);
    }

    /**
     * Rewrites the catalog, and returns the lines of the report. A cloud without databases has none.
     *
     * @param directory of the new node; empty if nothing is to be copied
     */
    public List<String> run(RecoveredStore store, String node, Optional<Path> directory, long nowMillis) throws IOException {
        Catalog old = Catalog.of(StoredDocuments.read(store, Catalog.DOCUMENT));
        List<Definition> survivors =
                Survivors.of(old, copies.stream().flatMap(copy -> copy.record().stream()).map(CopyRecord::definition).toList());
        List<CatalogEntry> entries = new ArrayList<>();
        for (Definition database : survivors) {
            Optional<SurvivingCopy> best = choose(database);
            if (best.isPresent()) {
                entries.add(reborn(entryOf(database, old, nowMillis), old.serial() + entries.size() + 1, node));
                if (directory.isPresent()) {
                    best.get().copyTo(directory.get().resolve(CopyRecord.DIRECTORY).resolve(entries.getLast().id()));
                }
            }
        }
        copies.stream().filter(copy -> copy.isUsable() && survivors.stream().map(Definition::id).noneMatch(copy.id()::equals))
                .forEach(this::reportLeftOut);
        if (!entries.isEmpty()) {
            report.add("Of each database the copy is taken whose WAL reaches furthest. Acknowledged commits may be missing,");
            report.add("unless two of its three copies were found and were in use to the end, or it had only this copy.");
            report.add("Its last commits may be ones that no client saw succeed.");
        }
        Catalog recovered = new Catalog(old.serial() + entries.size(), NodeOrders.NONE, entries, old.allowedExtensions());
        if (!recovered.equals(old)) {
            StoredDocuments.write(store, Catalog.DOCUMENT, recovered.text());
        }
        return report;
    }

    private Optional<SurvivingCopy> choose(Definition database) {
        List<SurvivingCopy> found = copies.stream().filter(copy -> copy.id().equals(database.id())).toList();
        List<SurvivingCopy> usable = found.stream().filter(SurvivingCopy::isUsable).toList();
        Optional<SurvivingCopy> best = usable.stream()
                .max(Comparator.comparing((SurvivingCopy copy) -> !copy.isForeign()).thenComparing(SurvivingCopy::end));
        report.add("database " + database.name() + " of project " + database.project() + ": " + (best.isPresent()
                ? "usable copies found: " + usable.size()
                : "NO USABLE COPY. It is lost; 'lazuli restore DEST --database " + database.name() + "' takes it from a backup"));
        for (SurvivingCopy copy : found) {
            report.add((best.equals(Optional.of(copy)) ? "  taken   " : "  unused  ") + copy.directory() + ": "
                    + (copy.isUsable() ? "its WAL ends at " + copy.end() : copy.defect())
                    + (copy.isForeign() ? "; it was promoted by hand, so it comes last" : ""));
            copy.record().map(CopyRecord::floor).filter(floor -> copy.isUsable() && floor.compareTo(copy.end()) > 0)
                    .ifPresent(floor -> report.add("          its WAL is damaged: it had reached " + floor));
        }
        if (best.flatMap(SurvivingCopy::record).filter(record -> record.definition().life() == Life.HIDDEN).isPresent()) {
            report.add("  its restore may be incomplete: this copy was last in use during it");
        }
        return best;
    }

    /** The catalog's passwords count even if a copy knows of later ones, because the cloud can hand out only those. */
    private CatalogEntry entryOf(Definition database, Catalog old, long nowMillis) {
        Optional<CatalogEntry> known = old.entries().stream().filter(entry -> entry.id().equals(database.id())).findAny();
        String roll = "; run 'lazuli database password " + database.name() + " --roll'";
        if (known.isEmpty()) {
            report.add("  its passwords are not known, as group 0 lacks it" + roll + ", and create its project if that is gone");
        } else if (!known.get().definition().verifiers().equals(database.verifiers())) {
            report.add("  a roll of its password is undone" + roll);
        }
        return known.orElseGet(() -> new CatalogEntry(database, nowMillis, 1, List.of("", ""), 0, ""));
    }

    private static CatalogEntry reborn(CatalogEntry old, long serial, String node) {
        Definition definition = new Definition(HexFormat.of().toHexDigits(RANDOM.nextLong()), serial, old.name(), old.project(),
                old.definition().majorVersion(), Life.LIVE, old.definition().verifiers(), node, NodeOrders.NONE,
                old.definition().options());
        return new CatalogEntry(definition, old.createdMillis(), old.passwordVersion(), old.passwords(), 0, "",
                old.extraPasswords());
    }

    private void reportLeftOut(SurvivingCopy copy) {
        report.add("left out: " + copy.directory() + ": " + copy.record()
                .map(record -> "this database " + record.definition().name() + " was deleted, replaced or not wholly restored")
                .orElse("nothing tells of which database it is"));
    }
}
