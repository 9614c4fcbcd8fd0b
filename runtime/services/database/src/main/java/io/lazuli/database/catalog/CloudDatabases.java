package io.lazuli.database.catalog;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseException.Reason;
import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.Definition.NodeOrders;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.SeededDatabases.SeedRequest;
import io.lazuli.database.model.Topology;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseUsers;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.projects.Projects;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes and deletes databases within their projects. It keeps no state. */
record CloudDatabases(ServiceContext node, StoredCatalog catalog, NodeIntentSync nodes, Passwords passwords,
        DatabaseQuotas quotas) implements Databases {

    private static final Logger LOG = LoggerFactory.getLogger(CloudDatabases.class);
    private static final int ID_BYTES = 8;

    /** For all copies of a new database. After that it is enough that it serves. */
    private static final Duration READY_WAIT = Duration.ofSeconds(30);
    private static final Duration SERVING_WAIT = Duration.ofMinutes(2);

    @Override
    public List<Entry> list() {
        return catalog.read().all(Life.LIVE).stream().map(CatalogEntry::summary).toList();
    }

    @Override
    public List<Entry> hidden() {
        return catalog.read().all(Life.HIDDEN).stream().map(CatalogEntry::summary).toList();
    }

    @Override
    public Optional<Entry> find(String name) {
        return catalog.read().named(name).map(CatalogEntry::summary);
    }

    @Override
    public Logins logins(String id, String login) {
        return logins(catalog.read().get(id), login);
    }

    Logins logins(CatalogEntry entry, String login) {
        Logins logins = passwords.open(entry, login);
        if (logins.passwords().get(logins.activeIndex()).isEmpty()) {
            throw new DatabaseException(Reason.CONFLICT, "the password of database '" + entry.name()
                    + "' is lost; 'lazuli database password " + entry.name()
                    + (login.isEmpty() ? "" : " --login " + login) + " --roll' makes a new one");
        }
        return logins;
    }

    @Override
    public Entry create(String name, String project) {
        return serving(begin(name, project, Optional.empty(), Optional.empty(), "", existing -> true));
    }

    /**
     * Stores a live database, and does not wait for it.
     *
     * @param locale empty for the best that the cloud's format level has
     * @param accepted whether one that the project has under this name counts as the result
     */
    CatalogEntry begin(String name, String project, Optional<Integer> majorVersion, Optional<String> locale, String requestId,
            Predicate<CatalogEntry> accepted) {
        DatabaseOptions options = DatabaseOptions.NONE.withLocale(locale.map(DatabaseLocale::parse)
                .orElse(hasOptions() ? DatabaseLocale.UNICODE : DatabaseLocale.C));
        ToIntFunction<EngineChoice> version = engines -> majorVersion.map(engines::exactly).orElseGet(engines::newest);
        Catalog stored = catalog.read();
        CatalogEntry entry = stored.named(name).orElseGet(() -> {
            CatalogEntry draft = draft(name, project, Life.LIVE, version, options, Map.of(), requestId);
            quotas.check(stored, project, name);
            return add(draft);
        });
        if (!entry.project().equals(project) || !accepted.test(entry)) {
            throw Catalog.taken(name);
        }
        return entry;
    }

    /** Returns the database that has the name afterwards. */
    CatalogEntry add(CatalogEntry draft) {
        UnaryOperator<Catalog> adding = quotas.adding(draft);
        CatalogEntry entry = catalog.change(stored -> stored.named(draft.name()).isPresent() ? stored : adding.apply(stored))
                .named(draft.name()).orElseThrow();
        if (entry.id().equals(draft.id())) {
            // A removal closes its project and then reads the catalog. So one of the two sees the other.
            if (!isOpen(entry.project())) {
                catalog.change(stored -> stored.deleted(entry.id()));
                throw noProject(entry.project());
            }
            announce(entry);
        }
        return entry;
    }

    @Override
    public void checkHidden(String name, int majorVersion, DatabaseOptions options) {
        Catalog.checkName(name);
        catalog.requireLevel();
        if (needsLevel(options) && !hasOptions()) {
            throw new DatabaseException(Reason.CONFLICT, "its locale, logins or settings need format level "
                    + FormatLevel.DATABASE_OPTIONS + "; finish the upgrade of all nodes first");
        }
        nodes.engines().nearest(majorVersion);
    }

    @Override
    public Entry createHidden(String name, String project, int majorVersion, DatabaseOptions options,
            Map<String, Logins> logins) {
        CatalogEntry draft = draft(name, project, Life.HIDDEN, engines -> engines.nearest(majorVersion), options, logins, "");
        CatalogEntry entry = catalog.change(stored -> stored.added(draft)).get(draft.id());
        try {
            return serving(entry);
        } catch (DatabaseException e) {
            discard(entry.id());
            throw e;
        }
    }

    @Override
    public Optional<Entry> madeFor(SeedRequest seedRequest) {
        return madeFor(seedRequest, catalog.read());
    }

    private static Optional<Entry> madeFor(SeedRequest seedRequest, Catalog stored) {
        return stored.entries().stream().filter(entry -> entry.life() != Life.DELETED
                && new SeedRequest(entry.name(), entry.project(), entry.requestId()).equals(seedRequest)).findAny()
                .map(CatalogEntry::summary);
    }

    @Override
    public Entry addHidden(SeedRequest seedRequest, int majorVersion, DatabaseOptions options) {
        CatalogEntry draft =
                draft(seedRequest.name(), seedRequest.project(), Life.HIDDEN, engines -> engines.nearest(majorVersion), options,
                Map.of(), seedRequest.requestId());
        UnaryOperator<Catalog> adding = quotas.adding(draft);
        return madeFor(
                seedRequest, catalog.change(stored -> madeFor(seedRequest, stored).isPresent() ? stored : adding.apply(stored)))
                .orElseThrow();
    }

    @Override
    public boolean awaitServing(String id, Duration limit) {
        CatalogEntry entry = catalog.read().get(id);
        return catalog.await(entry, limit, status -> admits(entry, status));
    }

    @Override
    public void allowExtensions(String id, List<String> extensions) {
        if (!hasOptions()) {
            return;
        }
        CatalogEntry entry = catalog.change(stored -> stored.changed(id, hidden -> hidden.with(hidden.options().withExtensions(
                Stream.concat(hidden.options().extensions().stream(), extensions.stream()).distinct().sorted().toList()))))
                .get(id);
        if (!catalog.await(entry, SERVING_WAIT, status -> status.appliedSerial() >= entry.definition().serial())) {
            throw new DatabaseException(Reason.BUSY, "the servers of the new database have not taken its extensions");
        }
    }

    @Override
    public void publish(String id, boolean replace) {
        CatalogEntry hidden = catalog.read().get(id);
        if (!isOpen(hidden.project())) {
            throw noProject(hidden.project());
        }
        CatalogEntry live = catalog.change(stored -> stored.published(id, replace)).get(id);
        announce(live);
        if (!catalog.await(live, READY_WAIT, status -> admits(live, status))) {
            LOG.warn("the address does not lead to the restored database {} yet", live);
        }
    }

    @Override
    public void discard(String id) {
        catalog.change(stored -> stored.discarded(id));
    }

    void delete(CatalogEntry entry) {
        release(entry);
        catalog.change(stored -> stored.deleted(entry.id()));
        LOG.info("database '{}' ({}) is deleted", entry.name(), entry.id());
    }

    /** @param login empty for the owner */
    List<DatabaseUsers.User> users(CatalogEntry entry, String login) {
        return node.all(DatabaseUsers.class).stream()
                .flatMap(users -> Blocking.await(users.of(entry.project(), nameInDeployments(entry, login))).stream()).toList();
    }

    static String nameInDeployments(CatalogEntry entry, String login) {
        return login.isEmpty() ? entry.name() : ExtraLogin.role(entry.name(), login);
    }

    boolean hasOptions() {
        return node.formatLevel().hasReached(FormatLevel.DATABASE_OPTIONS);
    }

    void requireOptions(String feature) {
        if (!hasOptions()) {
            throw ApiException.nodesTooOld(feature, FormatLevel.DATABASE_OPTIONS);
        }
    }

    /** Whether the address leads to it in time, with all the copies that it can get now. */
    boolean awaitReady(CatalogEntry entry, Duration limit) {
        Topology topology = node.require(Topology.class);
        return catalog.await(entry, limit, status -> admits(entry, status) && (status.health() == DatabaseStatus.Health.READY
                || (topology.missesStorageNode() && status.copies().stream().allMatch(DatabaseStatus.Copy::votes))));
    }

    private Entry serving(CatalogEntry entry) {
        if (!awaitReady(entry, READY_WAIT) && !catalog.await(entry, SERVING_WAIT, status -> admits(entry, status))) {
            throw new DatabaseException(Reason.BUSY, "database '" + entry.name() + "' does not serve yet. "
                    + catalog.status(entry).map(status -> String.join(" ", status.problems())).orElse("Its state is not known."));
        }
        return entry.summary();
    }

    private boolean admits(CatalogEntry entry, DatabaseStatus status) {
        return status.serves() && (entry.life() == Life.HIDDEN
                || Optional.ofNullable(node.require(Topology.class).routes().get(entry.name()))
                        .filter(route -> route.id().equals(entry.id()) && route.primary().isPresent()).isPresent());
    }

    CatalogEntry draft(String name, String project, Life life, ToIntFunction<EngineChoice> version,
            DatabaseOptions options, Map<String, Logins> logins, String requestId) {
        Catalog.checkName(name);
        catalog.requireLevel();
        if (needsLevel(options)) {
            requireOptions("locales, more logins and settings of databases");
        }
        if (!isOpen(project)) {
            throw noProject(project);
        }
        int majorVersion = version.applyAsInt(nodes.engines());
        nodes.catchUp();
        Definition definition = new Definition(HexFormat.of().formatHex(Passwords.randomBytes(ID_BYTES)), 0, name, project,
                majorVersion, life, List.of(), "", NodeOrders.NONE, hasOptions() ? options : DatabaseOptions.NONE);
        CatalogEntry entry = new CatalogEntry(definition, node.clock().epochMillis(), 1, List.of(), 0, requestId);
        for (String login : entry.logins()) {
            entry = passwords.give(entry, login, Optional.ofNullable(logins.get(login)));
        }
        return entry;
    }

    private static boolean needsLevel(DatabaseOptions options) {
        return !options.withExtensions(List.of()).equals(DatabaseOptions.NONE);
    }

    /** Grants and budgets go before the name is free, so that no crash leaves them to the next database. */
    private void release(CatalogEntry entry) {
        List<String> users = entry.logins().stream().flatMap(login -> users(entry, login).stream())
                .map(DatabaseUsers.User::deployment).distinct().toList();
        if (!users.isEmpty()) {
            throw new DatabaseException(Reason.CONFLICT, "database '" + entry.name() + "' is named by these deployments: "
                    + String.join(", ", users) + "; remove them, or update them without it");
        }
        node.all(ProjectData.class).forEach(service -> Blocking.await(service.forget(Resource.database(entry.name()))));
    }

    private void announce(CatalogEntry entry) {
        LOG.info("project '{}' has the new database '{}' ({})", entry.project(), entry.name(), entry.id());
        for (ProjectData service : node.all(ProjectData.class)) {
            service.arrived(Resource.database(entry.name()), false).exceptionally(failure -> {
                LOG.warn("not all services know the project of database '{}' yet: {}", entry.name(), failure.toString());
                return null;
            });
        }
    }

    private boolean isOpen(String project) {
        return Blocking.await(node.require(Projects.class).list()).stream()
                .anyMatch(known -> known.name().equals(project) && !known.closing());
    }

    private static DatabaseException noProject(String project) {
        return new DatabaseException(Reason.INVALID, "there is no project named '" + project + "', or it is being removed");
    }
}
