package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.QueryApi.CutOff;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.ReaderLogin;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.proxy.Destination;
import io.lazuli.database.query.Servers.Found;
import io.lazuli.kernel.ports.PortTable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the server of a query, and ends the query from outside when its time is over or the primary changes. Any thread. */
final class Runner {

    private static final Logger LOG = LoggerFactory.getLogger(Runner.class);
    private static final String NO_PRIVILEGE = "42501";
    private static final String TOO_MANY_CONNECTIONS = "53300";

    /** A query keeps its place meanwhile, so that the superuser's connections are limited too. */
    private static final Duration MAX_TERMINATION_WAIT = Duration.ofSeconds(2);

    /** @param cutOff empty if the sink has got all rows */
    record Outcome(Destination server, Optional<CutOff> cutOff) {}

    private final Servers servers;
    private final Topology topology;
    private final Map<Session, Destination> running = new ConcurrentHashMap<>();
    private final AtomicInteger turns = new AtomicInteger();

    Runner(Servers servers, Topology topology) {
        this.servers = servers;
        this.topology = topology;
        topology.onChange(this::endDisplaced);
    }

    /** A standby that fails hands over to the next one, and the last to the primary. The limit on time is for all together. */
    Outcome run(Found database, BoundSql sql, Limits limits, RowSink sink) {
        Route route = routeOf(database.definition().name()).filter(known -> known.id().equals(database.definition().id()))
                .orElseThrow(Runner::changing);
        CompletableFuture<Void> overdue =
                new CompletableFuture<Void>().completeOnTimeout(null, limits.time().toMillis(), TimeUnit.MILLISECONDS);
        Set<ServerAddress> failed = new HashSet<>();
        try {
            while (true) {
                Destination server = Destination.choose(database.definition().name(), route, PortTable.DATABASE_READ, failed,
                        turns.getAndIncrement()).orElseThrow(Runner::changing);
                QueryExecution execution = new QueryExecution(sql, limits, sink);
                try {
                    return new Outcome(server, attempt(database, server, execution, overdue));
                } catch (IOException e) {
                    if (overdue.isDone()) {
                        return new Outcome(server, Optional.of(execution.late()));
                    }
                    refuseUnlessOfStandby(e, sql, server);
                    LOG.debug("a query on {} of {} is tried elsewhere", server.server().node(), server.database(), e);
                    failed.addAll(e instanceof ServerError error && error.needsPrimary() ? route.standbys() : Set.of());
                    failed.add(server.server());
                }
            }
        } finally {
            overdue.cancel(false);
        }
    }

    private Optional<CutOff> attempt(
            Found database, Destination server, QueryExecution execution, CompletableFuture<Void> overdue)
            throws IOException {
        Session session = new Session();
        try (session) {
            running.put(session, server);
            overdue.thenRun(session::close);
            endDisplaced();
            servers.logInReader(session, database, server.server(), execution.limits().time());
            if (server.primary() && WalMessages.areOpenTo(session)) {
                closeWalMessages(database, server.server());
            }
            return execution.from(session);
        } finally {
            running.remove(session);
            session.workingPid().ifPresent(pid -> terminate(database, server.server(), pid));
        }
    }

    private void closeWalMessages(Found database, ServerAddress primary) {
        try (Session admin = new Session()) {
            servers.logInAdminAmongUsers(admin, database, primary);
            WalMessages.keepForOwner(admin);
            admin.logOut();
        } catch (IOException e) {
            throw unavailable(primary, e);
        }
    }

    private void refuseUnlessOfStandby(IOException failure, BoundSql sql, Destination server) {
        if (failure instanceof ServerError error && !error.isFatal() && (server.primary() || !error.needsPrimary())) {
            throw QueryErrors.quoting(error, BoundSql.invalid(error.explain(sql)));
        } else if (failure instanceof ServerError error && error.state().equals(NO_PRIVILEGE)) {
            throw new DatabaseException(DatabaseException.Reason.CONFLICT, "the database admits no queries; its owner allows them"
                    + " with: GRANT CONNECT ON DATABASE \"" + server.database() + "\" TO " + ReaderLogin.NAME);
        } else if (Thread.currentThread().isInterrupted()) {
            throw ApiException.busy("this node is stopping");
        } else if (!keepsItsPrimary(server)) {
            throw changing();
        } else if (server.primary() && failure instanceof ServerError error && error.state().equals(TOO_MANY_CONNECTIONS)) {
            throw ApiException.busy("the database has too many connections");
        } else if (server.primary()) {
            throw unavailable(server.server(), failure);
        }
    }

    static DatabaseException unavailable(ServerAddress server, IOException failure) {
        LOG.debug("the server on {} has not answered a query", server.node(), failure);
        return QueryErrors.quoting(failure, new DatabaseException(DatabaseException.Reason.BUSY, "the server on " + server.node()
                + " has not answered" + (failure instanceof ServerError ? ": " + failure.getMessage() : "") + "; try again"));
    }

    private static DatabaseException changing() {
        return new DatabaseException(DatabaseException.Reason.BUSY, "the database changes its primary; try again in a moment");
    }

    private void endDisplaced() {
        running.forEach((session, server) -> {
            if (!keepsItsPrimary(server) || routeOf(server.database()).filter(server::isOn).isEmpty()) {
                session.close();
            }
        });
    }

    private boolean keepsItsPrimary(Destination server) {
        return routeOf(server.database()).filter(route -> route.id().equals(server.id()) && route.epoch() == server.epoch()
                && route.primary().isPresent() && !route.draining()).isPresent();
    }

    private Optional<Route> routeOf(String database) {
        return Optional.ofNullable(topology.routes().get(database));
    }

    /** A statement can catch a cancel, and can switch off the check of its connection. The caller may be interrupted. */
    private void terminate(Found database, ServerAddress server, int pid) {
        Thread ending = Thread.startVirtualThread(() -> {
            try (Session admin = new Session()) {
                servers.logInAdmin(admin, database, server);
                admin.rows("select pg_terminate_backend(pid) from pg_stat_activity where pid::text = $1 and usename = $2",
                        Integer.toString(pid), ReaderLogin.NAME);
                admin.logOut();
            } catch (IOException e) {
                LOG.info("a query of {} on {} is left to its agent: {}",
                        database.definition().name(), server.node(), e.toString());
            }
        });
        try {
            ending.join(MAX_TERMINATION_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
