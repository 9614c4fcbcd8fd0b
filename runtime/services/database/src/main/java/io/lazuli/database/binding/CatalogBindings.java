package io.lazuli.database.binding;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.proxy.DatabaseEndpoint;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.client.TrustFiles;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseBindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Asks the catalog, which blocks. Requests and starts of instances are limited, and so are these threads. */
record CatalogBindings(ServiceContext node) implements DatabaseBindings {

    private static final Executor WAITING = Thread::startVirtualThread;

    @Override
    public CompletionStage<List<Database>> list() {
        return CompletableFuture.supplyAsync(() -> catalog().list().stream().flatMap(CatalogBindings::byLogin).toList(), WAITING);
    }

    private static Stream<Database> byLogin(Databases.Entry entry) {
        Definition database = entry.definition();
        return Stream.concat(Stream.of(new Database(database.name(), database.project(), database.id(), entry.passwordVersion())),
                database.options().logins().stream().map(login -> new Database(
                        ExtraLogin.role(database.name(), login.name()), database.project(),
                        database.id() + ExtraLogin.SEPARATOR + login.id(), entry.extraPasswordVersions().get(login.name()))));
    }

    @Override
    public CompletionStage<Void> create(String project, String name) {
        return CompletableFuture.runAsync(() -> catalog().create(name, project), WAITING);
    }

    @Override
    public CompletionStage<Optional<Login>> login(String project, String name, String login) {
        return CompletableFuture.supplyAsync(() -> find(project, name, login).map(database -> {
            Databases.Logins logins = catalog().logins(database.id(), login);
            DatabaseEndpoint endpoint = DatabaseEndpoint.forRoles(node, PortTable.DATABASE);
            return new Login(endpoint.host(), endpoint.port(), Definition.login(name, login, logins.activeIndex()),
                    logins.passwords().get(logins.activeIndex()), endpoint.requiresTls() ? tlsParameters() : Map.of());
        }), WAITING);
    }

    /** Drivers check a certificate only against a file of roots. A node has one if it knows the cloud's CA. */
    private Map<String, String> tlsParameters() {
        return node.all(TrustFiles.class).stream().findAny()
                .map(trust -> Map.of("sslmode", "verify-full", "sslrootcert", trust.bundle().toAbsolutePath().toString()))
                .orElse(Map.of("sslmode", "require"));
    }

    private Optional<Definition> find(String project, String name, String login) {
        // A node that has just started may not know the level yet. The catalog would then seem empty.
        if (!node.formatLevel().hasReached(FormatLevel.DATABASES)) {
            throw new DatabaseException(DatabaseException.Reason.BUSY, "this node does not know the cloud's databases yet");
        }
        return catalog().find(name).map(Databases.Entry::definition).filter(found -> found.project().equals(project))
                .filter(found -> login.isEmpty() || found.options().login(login).isPresent());
    }

    private Databases catalog() {
        return node.require(Databases.class);
    }
}
