package io.lazuli.database.catalog;

import io.lazuli.api.database.LoginApi;
import io.lazuli.api.database.OptionApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.EngineOffer;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerSetting;
import io.lazuli.database.model.Topology;
import io.lazuli.database.routes.DatabaseOperations.Named;
import io.lazuli.database.routes.DatabaseOperations.Seen;
import io.lazuli.database.routes.OptionOperations;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.databases.DatabaseUsers;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes the options of databases in the catalog, and waits until their primaries have them. */
record CatalogOptions(StoredCatalog catalog, CloudDatabases databases, ServerSetting.Limits limits) implements OptionOperations {

    private static final int LOGIN_ID_BYTES = 8;

    @Override
    public Seen addLogin(Named database, String login, LoginApi.Access access, Duration limit) {
        databases.requireOptions("more logins of databases");
        CatalogEntry seen = catalog.find(database);
        ExtraLogin wanted =
                new ExtraLogin(login, access, HexFormat.of().formatHex(Passwords.randomBytes(LOGIN_ID_BYTES)), List.of());
        CatalogEntry draft =
                databases.passwords().give(seen.with(seen.options().withLogins(List.of(wanted))), login, Optional.empty());
        CatalogEntry entry = change(seen, present -> {
            if (present.options().login(login).isPresent()) {
                return present;
            } else if (present.options().logins().size() >= LoginApi.MAX_LOGINS) {
                throw new DatabaseException(
                        Reason.CONFLICT, "a database can have at most " + LoginApi.MAX_LOGINS + " more logins");
            }
            return present.with(present.options().withLogins(
                    Stream.concat(present.options().logins().stream(), draft.options().logins().stream()).toList()))
                    .withPasswords(login, draft.passwordsOf(login));
        });
        ExtraLogin added = entry.options().login(login).orElseThrow();
        if (added.access() != access) {
            throw new DatabaseException(Reason.CONFLICT, "database '" + entry.name() + "' has a login '" + login
                    + "' with other rights already; change them by GRANT and REVOKE, or remove it first");
        }
        return await(entry, limit, status -> status.facts().grantedLogins().contains(added.id()),
                "the login does not have its rights yet. A transaction that changes a table can delay that");
    }

    @Override
    public void removeLogin(Named database, String login, Duration limit) {
        CatalogEntry seen = catalog.find(database);
        seen.passwordsOf(login);
        List<String> users = databases.users(seen, login).stream().map(DatabaseUsers.User::deployment).toList();
        if (!users.isEmpty()) {
            throw new DatabaseException(Reason.CONFLICT, "the login '" + login + "' is named by these deployments: "
                    + String.join(", ", users) + "; remove them, or update them without it");
        }
        CatalogEntry entry = changeOptions(seen, options ->
                options.withLogins(options.logins().stream().filter(each -> !each.name().equals(login)).toList()));
        if (!catalog.await(entry, limit, status -> isApplied(entry, status))) {
            throw new DatabaseException(Reason.CONFLICT, "the login '" + login + "' is removed, but its password works until"
                    + " the servers of database '" + entry.name() + "' hear of that");
        }
    }

    @Override
    public Seen set(Named database, Map<String, String> values, Duration limit) {
        databases.requireOptions("settings of databases");
        Map<String, String> changes = new TreeMap<>();
        values.forEach((key, value) -> changes.put(ServerSetting.of(key).key(),
                value == null || value.isBlank() ? "" : ServerSetting.of(key).normalized(value, limits)));
        CatalogEntry entry = changeOptions(catalog.find(database), options -> {
            Map<String, String> settings = new TreeMap<>(options.settings());
            settings.putAll(changes);
            settings.values().removeIf(String::isEmpty);
            return options.withSettings(settings, "");
        });
        catalog.await(entry, limit, status -> isApplied(entry, status));
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public Seen allowScratch(Named database, boolean allowed, Duration limit) {
        databases.requireOptions("scratch databases");
        CatalogEntry entry = changeOptions(catalog.find(database), options -> options.withScratch(allowed));
        Topology topology = databases.node().require(Topology.class);
        return await(entry, limit, status -> Optional.ofNullable(topology.routes().get(entry.name()))
                .filter(route -> route.scratch() == allowed).isPresent(), "the servers do not have the change yet");
    }

    @Override
    public Seen restart(Named database) {
        databases.requireOptions("restarts of databases");
        CatalogEntry entry = changeOptions(catalog.find(database), DatabaseOptions::restarted);
        return new Seen(entry.summary(), catalog.status(entry));
    }

    @Override
    public OptionApi.Log log(Named database, String node, int maxEntries) {
        databases.requireOptions("logs of databases");
        CatalogEntry entry = catalog.find(database);
        DatabaseStatus status = catalog.status(entry)
                .orElseThrow(() -> new DatabaseException(Reason.BUSY, "the database's supervisor has not answered"));
        List<String> nodes = status.copies().stream().map(DatabaseStatus.Copy::node).toList();
        String chosen = Stream.concat(Stream.of(node, status.primary()), nodes.stream()).filter(each -> !each.isEmpty())
                .findFirst().filter(nodes::contains).orElseThrow(() -> new DatabaseException(Reason.INVALID,
                        "database '" + entry.name() + "' has its copies on " + String.join(", ", nodes)));
        return new OptionApi.Log(chosen, Blocking.await(catalog.supervisors().get().log(entry.id(), chosen, maxEntries)));
    }

    @Override
    public OptionApi.Extensions extensions() {
        databases.requireOptions("lists of extensions");
        List<EngineOffer> offers = databases.nodes().offers();
        return new OptionApi.Extensions(catalog.read().allowedExtensions().stream().map(name -> new OptionApi.Extension(name,
                offers.stream().filter(offer -> offer.extensions().values().stream().anyMatch(names -> !names.contains(name)))
                        .map(EngineOffer::node).toList())).toList());
    }

    /** A database that does not serve gets the list before it serves again. */
    @Override
    public OptionApi.Extensions allowExtension(String extension, boolean allowed, Duration limit) {
        databases.requireOptions("lists of extensions");
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        for (CatalogEntry entry : catalog.change(stored -> stored.allowing(extension, allowed)).all(Life.LIVE)) {
            if (!catalog.await(entry, Duration.ofNanos(deadlineNanos - System.nanoTime()),
                    status -> !status.serves() || isApplied(entry, status))) {
                throw new DatabaseException(Reason.BUSY, "the list is changed, but not all databases have it yet");
            }
        }
        return extensions();
    }

    private CatalogEntry changeOptions(CatalogEntry seen, UnaryOperator<DatabaseOptions> change) {
        return change(seen, entry -> entry.with(change.apply(entry.options())));
    }

    private CatalogEntry change(CatalogEntry seen, UnaryOperator<CatalogEntry> change) {
        return catalog.change(stored -> stored.changed(seen.id(), change)).get(seen.id());
    }

    private Seen await(CatalogEntry entry, Duration limit, Predicate<DatabaseStatus> condition, String otherwise) {
        if (!catalog.await(entry, limit, status -> isApplied(entry, status) && condition.test(status))) {
            throw new DatabaseException(Reason.BUSY, "database '" + entry.name() + "': " + otherwise);
        }
        return new Seen(entry.summary(), catalog.status(entry));
    }

    private static boolean isApplied(CatalogEntry entry, DatabaseStatus status) {
        return status.appliedSerial() >= entry.definition().serial();
    }
}
