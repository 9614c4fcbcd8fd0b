package io.lazuli.cli.database;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Name;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.DatabaseApi.Database;
import io.lazuli.api.database.LoginApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Asks for databases, and waits for their changes. */
public final class DatabaseClient {

    /** Longer than a node waits for the servers of a database. */
    static final Duration SLOW_TIMEOUT = Duration.ofSeconds(40);

    /** The paths that came with databases themselves. */
    private static final String OF_FIRST_RELEASE = "(?!.*/(logins|settings|scratch|restart|log|database-extensions)\\b).*";

    private final AdminClient admin;
    private final Console console;

    public DatabaseClient(AdminClient admin, Console console) {
        this.admin = admin;
        this.console = console;
    }

    DatabaseClient(CloudCommand command) {
        this(command.admin(), command.console());
    }

    static String checked(String name) {
        return checked(Name.DATABASE, name);
    }

    static String checked(Name kind, String name) {
        return CliException.checking(() -> kind.checked(name));
    }

    <Q extends Record, R> Reply<R> ask(Endpoint<Q, R> endpoint, Q request) {
        return Lookup.requireSupport(endpoint.path().matches(OF_FIRST_RELEASE) ? "has no databases" : "has no such command",
                () -> (endpoint.changes() ? admin.impatient(SLOW_TIMEOUT) : admin).ask(endpoint, request));
    }

    /** For a request that is safe to repeat. It waits for a cloud that is busy, but not for one that is not there. */
    <Q extends Record, R> Reply<R> repeat(Endpoint<Q, R> endpoint, Q request) {
        try {
            return ask(endpoint, request);
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                throw e;
            }
            console.progress("trying again: " + e.getMessage());
            return Patience.patiently(() -> ask(endpoint, request));
        }
    }

    Reply<Database> show(String name) {
        return repeat(DatabaseApi.SHOW, new DatabaseApi.OfDatabase(name));
    }

    Reply<DatabaseApi.Login> login(String name) {
        return repeat(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase(checked(name)));
    }

    /** @param login the name of an extra login; null for the owner */
    Reply<DatabaseApi.Login> login(String name, String login) {
        return login == null ? login(name) : repeat(LoginApi.PASSWORD, new LoginApi.OfLogin(name, checked(Name.LOGIN, login)));
    }

    /** Returns the database when its servers run with its settings, and the primary serves. */
    Reply<Database> awaitRestarted(String name, int timeoutSeconds) {
        return await(name, database -> database.serves() && !database.restarting()
                && database.copies().stream().noneMatch(copy -> copy.role().equals("starting")), "has not restarted",
                timeoutSeconds);
    }

    void delete(Database database) {
        // It is gone if the answer to an earlier attempt was lost, or if somebody else was faster.
        Lookup.unless("DatabaseNotFound",
                () -> repeat(DatabaseApi.DELETE, new DatabaseApi.Delete(database.name(), database.id())));
    }

    /** Returns the database when it serves in that epoch or a later one. */
    Reply<Database> awaitServing(String name, long epoch, int timeoutSeconds) {
        return await(name, database -> database.serves() && database.epoch() >= epoch, "has no new primary", timeoutSeconds);
    }

    private Reply<Database> await(String name, Predicate<Database> condition, String otherwise, int timeoutSeconds) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        while (true) {
            Reply<Database> seen = Patience.patiently(() -> ask(DatabaseApi.SHOW, new DatabaseApi.OfDatabase(name)));
            Database database = seen.value();
            if (condition.test(database)) {
                return seen;
            }
            String state = (database.state() + ". " + String.join(" ", database.problems())).strip();
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(name + " " + otherwise + " after " + timeoutSeconds + " s; its state is " + state
                        + " 'lazuli database show " + name + "' tells how it goes on");
            }
            console.progress(name + ": " + state);
            Processes.pause();
        }
    }

    /** It warns of the primaries that no other node can take. */
    public void awaitNoPrimaryOn(String node, long deadlineNanos) {
        Predicate<Database> leads = database -> database.primary().equals(node);
        Predicate<Database> canMove = database -> !database.state().equals("waiting") && database.copies().stream()
                .anyMatch(copy -> copy.votes() && !copy.drained() && !Set.of("away", "failed").contains(copy.role()));
        // After a switchover the node may be the only standby until the other one follows again.
        Predicate<Database> settles = database -> database.state().equals("changing") && hasCopyOn(database, node);
        awaitNone(leads.and(canMove).or(settles), node + " may still run the primary of ", deadlineNanos).stream().filter(leads)
                .forEach(database -> console.note("lazuli: warning: the primary of database " + database.name() + " stays on "
                        + node + ", because no other node can take it"));
    }

    /** @param id of the node; it is asked for only in a cloud with databases */
    public void awaitNoCopyOn(Supplier<String> id, long deadlineNanos) {
        if (!ofCloud().isEmpty()) {
            String node = id.get();
            awaitNone(database -> hasCopyOn(database, node), node + " may still hold a copy of ", deadlineNanos);
        }
    }

    private static boolean hasCopyOn(Database database, String node) {
        return database.copies().stream().anyMatch(copy -> copy.node().equals(node));
    }

    private List<Database> awaitNone(Predicate<Database> pending, String what, long deadlineNanos) {
        while (true) {
            List<Database> all = ofCloud();
            String left = all.stream().filter(pending.or(database -> database.state().equals(Database.UNKNOWN)))
                    .map(database -> "database " + database.name()).collect(Collectors.joining(", "));
            if (left.isEmpty()) {
                return all;
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new CliException(what + left + "; the cloud goes on, and 'lazuli database show' tells how far it is");
            }
            console.progress("moving " + left);
            Processes.pause();
        }
    }

    private List<Database> ofCloud() {
        return Lookup.find(admin.inProject(Optional.empty()), DatabaseApi.LIST, Empty.INSTANCE).map(all -> all.databases())
                .orElse(List.of());
    }
}
