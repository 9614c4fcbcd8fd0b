package io.lazuli.database.catalog;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.routes.DatabaseOperations;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseUsers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the database that a request names, and passes the request on. */
record CatalogOperations(ServiceContext node, StoredCatalog catalog, CloudDatabases databases, PasswordRolls rolls)
        implements DatabaseOperations {

    private static final Logger LOG = LoggerFactory.getLogger(CatalogOperations.class);

    @Override
    public List<Seen> list() {
        List<CatalogEntry> entries = catalog.read().all(Life.LIVE);
        Map<String, DatabaseStatus> statuses = catalog.statuses(entries);
        return entries.stream().map(entry -> new Seen(entry.summary(), Optional.ofNullable(statuses.get(entry.id())))).toList();
    }

    @Override
    public Seen show(Named database) {
        CatalogEntry entry = find(database);
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public Seen create(String name, String project, Optional<Integer> majorVersion, String requestId, Duration limit) {
        String request = requestId.isEmpty() ? UUID.randomUUID().toString() : requestId;
        CatalogEntry entry =
                databases.begin(name, project, majorVersion, request, existing -> existing.requestId().equals(request));
        databases.awaitReady(entry, limit);
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public void delete(Named database, String id) {
        CatalogEntry entry = find(database);
        if (!id.isEmpty() && !id.equals(entry.id())) {
            throw new DatabaseException(Reason.CONFLICT,
                    "nothing was deleted: another database has the name '" + entry.name() + "' by now");
        }
        databases.delete(entry);
    }

    @Override
    public Databases.Logins logins(Named database) {
        return databases.logins(find(database));
    }

    @Override
    public DatabaseApi.Rolled roll(Named database, int fromVersion, Duration limit) {
        CatalogEntry seen = find(database);
        if (fromVersion > seen.passwordVersion()) {
            throw new DatabaseException(Reason.CONFLICT,
                    "the password of database '" + seen.name() + "' has only reached version " + seen.passwordVersion());
        }
        CatalogEntry entry =
                fromVersion != 0 && fromVersion < seen.passwordVersion() ? seen : rolls.roll(seen, databases.users(seen), limit);
        return new DatabaseApi.Rolled(entry.name(), Definition.login(entry.name(), entry.activeIndex()),
                Definition.login(entry.name(), entry.idleIndex()), entry.passwordVersion(), follow(entry));
    }

    /** The roll is done, so a failure here must not make the client repeat it. */
    private List<String> follow(CatalogEntry entry) {
        return node.all(DatabaseUsers.class).stream()
                .map(users -> users.followPassword(entry.project(), entry.name()).exceptionally(failure -> {
                    LOG.warn("deployments get the new password of database '{}' later: {}", entry.name(), failure.toString());
                    return List.of("Deployments that name the database get the password a little later.");
                })).flatMap(asked -> Blocking.await(asked).stream()).toList();
    }

    @Override
    public Seen switchOver(Named database, String to) {
        CatalogEntry entry = find(database);
        return new Seen(entry.summary(), Optional.of(Blocking.await(catalog.supervisors().get().switchOver(entry.id(), to))));
    }

    @Override
    public Seen acceptLoss(Named database) {
        CatalogEntry entry = find(database);
        return new Seen(entry.summary(), Optional.of(Blocking.await(catalog.supervisors().get().acceptLoss(entry.id()))));
    }

    private CatalogEntry find(Named database) {
        return catalog.read().named(database.name())
                .filter(entry -> database.admittedIn().map(entry.project()::equals).orElse(true))
                .orElseThrow(() -> new DatabaseException(Reason.NOT_FOUND, "there is no database '" + database.name() + "'"));
    }
}
