package io.lazuli.database.catalog;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.SeededDatabases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Enters restored databases into the catalog. */
record CatalogSeeds(CloudDatabases databases) implements SeededDatabases {

    /** For the third copy. After that it is enough that the database serves. */
    private static final Duration READY_WAIT = Duration.ofSeconds(30);
    /** After so long, a database that has problems and copies nothing will not serve without help. */
    private static final Duration SERVING_WAIT = Duration.ofMinutes(3);

    @Override
    public void check(SeedRequest seedRequest) {
        Catalog.checkName(seedRequest.name());
        Catalog catalog = databases.catalog().read();
        if (catalog.named(seedRequest.name()).filter(entry -> isOf(seedRequest, entry)).isPresent()) {
            throw new DatabaseException(Reason.BUSY, "database '" + seedRequest.name() + "' has just been restored; ask again");
        }
        catalog.requireRoomFor(seedRequest.name());
        databases.quotas().check(catalog, seedRequest.project(), seedRequest.name());
    }

    @Override
    public List<String> nodes(int majorVersion) {
        EngineChoice engines = databases.nodes().engines();
        if (engines.nearest(majorVersion) != majorVersion) {
            throw new DatabaseException(Reason.NO_ENGINE, "nothing was restored: the archive is of PostgreSQL " + majorVersion
                    + ", which too few storage nodes have. Install it there");
        }
        return engines.offers().stream().filter(offer -> offer.majorVersions().contains(majorVersion)).map(EngineOffer::node)
                .toList();
    }

    @Override
    public void add(SeedRequest seedRequest, int majorVersion, String id, String seedNode, DatabaseOptions options) {
        CatalogEntry empty = databases.draft(
                seedRequest.name(), seedRequest.project(), Definition.Life.LIVE, any -> majorVersion, options, Map.of(),
                seedRequest.requestId());
        Definition seeded = new Definition(id, 0, seedRequest.name(), seedRequest.project(), majorVersion, Definition.Life.LIVE,
                empty.definition().verifiers(), seedNode + Definition.RESTORED, Definition.NodeOrders.NONE, empty.options());
        CatalogEntry named = databases.add(empty.with(seeded));
        if (!isOf(seedRequest, named)) {
            throw Catalog.taken(seedRequest.name());
        }
    }

    @Override
    public Optional<Boolean> await(SeedRequest seedRequest, Duration limit) {
        return databases.catalog().read().named(seedRequest.name()).filter(entry -> isOf(seedRequest, entry))
                .map(entry -> databases.awaitReady(entry, limit) || servesAnyway(entry));
    }

    private boolean servesAnyway(CatalogEntry entry) {
        long ageMillis = Math.abs(databases.node().clock().epochMillis() - entry.createdMillis());
        Optional<DatabaseStatus> status = databases.catalog().status(entry).filter(any -> ageMillis > READY_WAIT.toMillis());
        status.filter(late -> ageMillis > SERVING_WAIT.toMillis() && !late.serves() && !late.problems().isEmpty()
                && late.copies().stream().noneMatch(copy -> copy.role() == DatabaseStatus.Role.COPYING)).ifPresent(stuck -> {
                    throw new DatabaseException(Reason.CONFLICT, "database '" + entry.name()
                            + "' is restored, but does not serve yet. " + String.join(" ", stuck.problems()));
                });
        return status.filter(DatabaseStatus::serves).isPresent();
    }

    private static boolean isOf(SeedRequest seedRequest, CatalogEntry entry) {
        return entry.project().equals(seedRequest.project()) && entry.requestId().equals(seedRequest.requestId())
                && !entry.definition().seedNode().isEmpty();
    }
}
