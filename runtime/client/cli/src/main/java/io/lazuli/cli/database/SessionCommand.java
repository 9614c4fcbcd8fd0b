package io.lazuli.cli.database;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.lazuli.api.Endpoint;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.database.SessionApi;
import io.lazuli.api.database.SessionApi.Ended;
import io.lazuli.api.database.SessionApi.Session;
import io.lazuli.api.database.SessionApi.Sessions;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that show and end the sessions of a database. */
abstract class SessionCommand extends OneDatabase {

    /** It warns of the copies that have not answered. */
    final Reply<Sessions> list() {
        Reply<Sessions> reply = ask(SessionApi.LIST, new DatabaseApi.OfDatabase(name()));
        reply.value().problems().forEach(problem -> console().note("lazuli: warning: " + Console.plain(problem)));
        return reply;
    }

    final <Q extends Record, R> Reply<R> ask(Endpoint<Q, R> endpoint, Q request) {
        return Lookup.requireSupport("cannot show or end sessions",
                () -> admin().impatient(DatabaseClient.SLOW_TIMEOUT).ask(endpoint, request));
    }

    @Command(name = "sessions", description = "Lists the sessions on all copies, with their statements.")
    static final class ListSessions extends SessionCommand {

        @Override
        public Integer call() {
            print(list(), json(), all -> SessionText.sessions(all.sessions()));
            return 0;
        }
    }

    @Command(name = "locks", description = "Shows which sessions block which. Those that wait for no other come first.")
    static final class ListLocks extends SessionCommand {

        @Override
        public Integer call() {
            Reply<Sessions> reply = list();
            List<Session> sessions = reply.value().sessions();
            for (int i = sessions.size() - 1; i >= 0; i--) {
                if (!SessionText.hasLocks(sessions.get(i))) {
                    ((ArrayNode) reply.json().get("sessions")).remove(i);
                }
            }
            print(reply, json(), all -> SessionText.locks(sessions));
            return 0;
        }
    }

    @Destroys
    @Command(name = "end-session", description = "Ends sessions, which rolls back their open transactions.")
    static final class EndSession extends SessionCommand {

        @Parameters(index = "1..*", arity = "1..*", paramLabel = "PID", description = "As 'lazuli database sessions' shows it.")
        private List<Integer> pids;

        @Option(names = "--node", paramLabel = "NODE", description = "The node of the sessions (default: any).")
        private String node;

        /** A pid that is unknown or ambiguous ends the command before any session. */
        @Override
        public Integer call() {
            List<Session> all = list().value().sessions();
            List<Ended> ended = new ArrayList<>();
            for (Session session : pids.stream().distinct().map(pid -> find(all, pid)).toList()) {
                ended.add(end(session));
                if (!json()) {
                    console().print(SessionText.of(ended.getLast()));
                }
            }
            if (json()) {
                printJson(Map.of("sessions", ended));
            }
            return 0;
        }

        private Session find(List<Session> all, int pid) {
            List<Session> found = all.stream()
                    .filter(session -> session.pid() == pid && (node == null || session.node().equals(node))).toList();
            if (found.isEmpty()) {
                throw new CliException(name() + " has no session " + pid + (node == null ? "" : " on " + node)
                        + "; 'lazuli database sessions " + name() + "' lists them");
            } else if (found.size() > 1) {
                throw new CliException("several nodes have a session " + pid + "; choose one with --node");
            }
            return found.getFirst();
        }

        private Ended end(Session session) {
            try {
                return ask(SessionApi.END,
                        new SessionApi.End(name(), session.pid(), session.node(), session.startedAtMillis())).value();
            } catch (AdminException e) {
                if (!e.code().equals("SessionNotFound")) {
                    throw e;
                }
                // A session often ends by itself as soon as its blocker has ended.
                console().note("lazuli: " + Console.plain(e.getMessage()));
                return new Ended(session.node(), session.pid(), session.login(), true);
            }
        }
    }
}
