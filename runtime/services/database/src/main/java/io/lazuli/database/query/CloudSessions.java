package io.lazuli.database.query;

import io.lazuli.api.ApiException;
import io.lazuli.api.database.SessionApi;
import io.lazuli.api.database.SessionApi.Ended;
import io.lazuli.api.database.SessionApi.Sessions;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology;
import io.lazuli.database.query.Servers.Found;
import io.lazuli.database.routes.DatabaseOperations.Named;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and ends sessions on all copies that serve. It uses the superuser's reserved connections, and places of its own, because
 * users and blocked queries may hold all others. Any thread.
 */
final class CloudSessions implements SessionRoutes.Operations {

    private static final Logger LOG = LoggerFactory.getLogger(CloudSessions.class);

    /** On one node. Each takes one reserved connection of each server, and one project gets half. */
    private static final int MAX_REQUESTS = 4;
    private static final Duration MAX_PLACE_WAIT = Duration.ofSeconds(5);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(4);
    private static final Duration NAMES_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration MAX_EXIT_WAIT = Duration.ofSeconds(2);

    /** It must not be a cancel, after which a commit that waits for a standby reports success. */
    private static final String TERMINATE = "select usename, pg_terminate_backend(pid, " + MAX_EXIT_WAIT.toMillis()
            + ") from pg_stat_activity where " + Activity.IS_OF_USER + " and pid::text = $1 and $2 in ('', "
            + Activity.STARTED_AT_MILLIS + "::text)";

    private static final Comparator<SessionApi.Session> BLOCKERS_FIRST = Comparator.comparingInt(CloudSessions::rank)
            .thenComparing(SessionApi.Session::transactionMillis, Comparator.nullsLast(Comparator.reverseOrder()));

    private interface AdminCall<T> {
        T run(Session admin) throws IOException;
    }

    private final Servers servers;
    private final Topology topology;
    private final QueryLimiter limiter = new QueryLimiter(MAX_REQUESTS, MAX_PLACE_WAIT, "requests for sessions");

    CloudSessions(Servers servers, Topology topology) {
        this.servers = servers;
        this.topology = topology;
    }

    @Override
    public Sessions list(Named database) {
        Found found = servers.find(database);
        limiter.take(found.definition().project());
        try {
            List<CompletableFuture<Sessions>> asked = serving(found)
                    .map(server -> CompletableFuture.supplyAsync(() -> listOn(found, server), Thread::startVirtualThread))
                    .toList();
            List<Sessions> answers = asked.stream().map(CompletableFuture::join).toList();
            return new Sessions(answers.stream().flatMap(answer -> answer.sessions().stream()).sorted(BLOCKERS_FIRST).toList(),
                    answers.stream().flatMap(answer -> answer.problems().stream()).toList());
        } finally {
            limiter.release(found.definition().project());
        }
    }

    @Override
    public Ended end(Named database, SessionApi.End session) {
        Found found = servers.find(database);
        ServerAddress server = serving(found).filter(each -> session.node().isEmpty() || each.node().equals(session.node()))
                .findFirst().orElseThrow(() -> ApiException.invalid("no copy of " + database.name() + " serves on that node"));
        limiter.take(found.definition().project());
        try {
            return within(ANSWER_TIMEOUT.plus(MAX_EXIT_WAIT), admin -> {
                servers.logInAdmin(admin, found, server);
                return admin.rows(TERMINATE, Integer.toString(session.pid()), Objects.toString(session.startedAtMillis(), ""));
            }).stream().findFirst().map(row -> new Ended(server.node(), session.pid(), row.get(0), row.get(1).equals("t")))
                    .orElseThrow(() -> new ApiException(HttpURLConnection.HTTP_NOT_FOUND, "SessionNotFound",
                            "there is no session " + session.pid() + " on " + server.node()
                                    + (session.startedAtMillis() == null ? "" : " any more")));
        } catch (IOException e) {
            throw Runner.unavailable(server, e);
        } finally {
            limiter.release(found.definition().project());
        }
    }

    /** The primary comes first. */
    private Stream<ServerAddress> serving(Found database) {
        return Stream.concat(Stream.of(database.primary().address()),
                Stream.ofNullable(topology.routes().get(database.definition().name()))
                        .filter(route -> route.id().equals(database.definition().id()))
                        .flatMap(route -> route.standbys().stream())).distinct();
    }

    private Sessions listOn(Found database, ServerAddress server) {
        try {
            Activity activity = within(ANSWER_TIMEOUT, admin -> {
                servers.logInAdmin(admin, database, server);
                return Activity.read(admin, database.definition().name());
            });
            return new Sessions(activity.sessions(server.node(), names(database, server, activity.locks())), List.of());
        } catch (IOException e) {
            LOG.info("cannot list the sessions of {} on {}: {}", database.definition().name(), server.node(), e.toString());
            return new Sessions(List.of(), List.of("The server on " + server.node() + " has not answered"
                    + (e instanceof ServerError ? " (" + e.getMessage() + ")" : "") + ", so its sessions are missing."));
        }
    }

    private Map<String, String> names(Found database, ServerAddress server, Locks locks) {
        try {
            return !locks.canBeNamed() ? Map.of() : within(NAMES_TIMEOUT, admin -> {
                servers.logInAdminAmongUsers(admin, database, server);
                return locks.readNames(admin);
            });
        } catch (IOException e) {
            LOG.debug("the locks of {} on {} are shown without names", database.definition().name(), server.node(), e);
            return Map.of();
        }
    }

    /** The interrupt at the end of the time closes the connection. */
    private static <T> T within(Duration timeout, AdminCall<T> adminCall) throws IOException {
        FutureTask<T> task = new FutureTask<>(() -> {
            try (Session admin = new Session()) {
                T result = adminCall.run(admin);
                admin.logOut();
                return result;
            }
        });
        Thread.startVirtualThread(task);
        try {
            return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("this node is stopping");
        } finally {
            task.cancel(true);
        }
    }

    /** The session at the root of a queue comes first, and those that have nothing to do with one last. */
    private static int rank(SessionApi.Session session) {
        if (!session.blockedBy().isEmpty()) {
            return session.blocks() > 0 ? 1 : 2;
        }
        return session.blocks() > 0 ? 0 : 3;
    }
}
