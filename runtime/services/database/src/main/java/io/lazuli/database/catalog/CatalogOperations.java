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
record CatalogOperations(ServiceContext node, StoredCatalog catalog, CloudDatabases databases, PasswordRotation rotation)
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
        CatalogEntry entry = catalog.find(database);
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public Seen create(String name, String project, Optional<Integer> majorVersion, Optional<String> locale, String requestId,
            Duration limit) {
        String request = requestId.isEmpty() ? UUID.randomUUID().toString() : requestId;
        CatalogEntry entry =
                databases.begin(name, project, majorVersion, locale, request, existing -> existing.requestId().equals(request));
        databases.awaitReady(entry, limit);
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public void delete(Named database, String id) {
        CatalogEntry entry = catalog.find(database);
        if (!id.isEmpty() && !id.equals(entry.id())) {
            throw new DatabaseException(Reason.CONFLICT,
                    "nothing was deleted: another database has the name '" + entry.name() + "' by now");
        }
        databases.delete(entry);
    }

    @Override
    public Databases.Logins logins(Named database, String login) {
        return databases.logins(catalog.find(database), login);
    }

    @Override
    public DatabaseApi.Rolled roll(Named database, String login, int fromVersion, Duration limit) {
        CatalogEntry seen = catalog.find(database);
        int seenVersion = seen.passwordsOf(login).version();
        if (fromVersion > seenVersion) {
            throw new DatabaseException(Reason.CONFLICT,
                    "the password of database '" + seen.name() + "' has only reached version " + seenVersion);
        }
        CatalogEntry entry = fromVersion != 0 && fromVersion < seenVersion ? seen
                : rotation.roll(seen, login, databases.users(seen, login), limit);
        LoginPasswords rolled = entry.passwordsOf(login);
        return new DatabaseApi.Rolled(entry.name(), Definition.login(entry.name(), login, rolled.activeIndex()),
                Definition.login(entry.name(), login, rolled.idleIndex()), rolled.version(), follow(entry, login));
    }

    /** The roll is done, so a failure here must not make the client repeat it. */
    private List<String> follow(CatalogEntry entry, String login) {
        String named = CloudDatabases.nameInDeployments(entry, login);
        return node.all(DatabaseUsers.class).stream()
                .map(users -> users.followPassword(entry.project(), named).exceptionally(failure -> {
                    LOG.warn("deployments get the new password of database '{}' later: {}", entry.name(), failure.toString());
                    return List.of("Deployments that name the database get the password a little later.");
                })).flatMap(asked -> Blocking.await(asked).stream()).toList();
    }

    @Override
    public Seen switchOver(Named database, String to) {
        CatalogEntry entry = catalog.find(database);
        return new Seen(entry.summary(), Optional.of(Blocking.await(catalog.supervisors().get().switchOver(entry.id(), to))));
    }

    @Override
    public Seen acceptLoss(Named database) {
        CatalogEntry entry = catalog.find(database);
        return new Seen(entry.summary(), Optional.of(Blocking.await(catalog.supervisors().get().acceptLoss(entry.id()))));
    }
}
