package io.lazuli.cli.database;

import static io.lazuli.cli.terminal.Table.orDash;

import io.lazuli.api.database.SessionApi.Ended;
import io.lazuli.api.database.SessionApi.Lock;
import io.lazuli.api.database.SessionApi.Session;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.stream.Collectors;

/** Sessions and their locks for people. The JSON has what is left out here. */
final class SessionText {

    private static final int MAX_STATEMENT_CHARS = 80;
    private static final int MAX_BLOCKERS = 3;
    private static final int MAX_LOCKS = 2;

    private SessionText() {}

    static String sessions(List<Session> sessions) {
        Table table = new Table("NODE", "PID", "LOGIN", "DATABASE", "APPLICATION", "STATE", "AGE", "TRANSACTION", "STARTED",
                "WAITS FOR", "BLOCKED BY", "STATEMENT");
        sessions.forEach(session -> table.row(session.node(), session.pid(), session.login(), session.database(),
                orDash(session.application()), session.state(), Age.of(session.sessionMillis()), age(session.transactionMillis()),
                age(session.statementMillis()), session.state().equals("active") ? orDash(session.waitEvent()) : "-",
                some(session.blockedBy(), MAX_BLOCKERS), statement(session)));
        return sessions.isEmpty() ? "There are no sessions." : table + unlistedBlockers(sessions);
    }

    static boolean hasLocks(Session session) {
        return session.blocks() > 0 || session.awaitedLock() != null || !session.heldLocks().isEmpty();
    }

    /** @param sessions all of them, also those without locks */
    static String locks(List<Session> sessions) {
        Table table = new Table("NODE", "PID", "BLOCKS", "BLOCKED BY", "STATE", "TRANSACTION", "WAITS FOR", "HOLDS", "STATEMENT");
        sessions.stream().filter(SessionText::hasLocks).forEach(session -> table.row(session.node(), session.pid(),
                session.blocks(), some(session.blockedBy(), MAX_BLOCKERS), session.state(), age(session.transactionMillis()),
                session.awaitedLock() == null ? "-" : of(session.awaitedLock()),
                some(session.heldLocks().stream().map(SessionText::of).toList(), MAX_LOCKS), statement(session)));
        return sessions.stream().anyMatch(SessionText::hasLocks) ? table + unlistedBlockers(sessions)
                : "No session waits for a lock, or holds a notable one.";
    }

    static String of(Ended ended) {
        return Console.plain("The session " + ended.pid() + " of " + ended.login() + " on " + ended.node()
                + (ended.gone() ? " has ended." : " is told to end, and still runs."));
    }

    private static String of(Lock lock) {
        return lock.mode() + " on " + lock.target();
    }

    private static String unlistedBlockers(List<Session> sessions) {
        List<String> listed = sessions.stream().map(session -> session.pid() + " on " + session.node()).toList();
        String others = sessions.stream()
                .flatMap(session -> session.blockedBy().stream().map(pid -> pid + " on " + session.node()))
                .distinct().filter(blocker -> !listed.contains(blocker)).collect(Collectors.joining(", "));
        return others.isEmpty() ? "" : "\n\nThese belong to the cloud or the server, as a backup, autovacuum and a standby's"
                + " replay do: " + Console.plain(others) + ".";
    }

    private static String statement(Session session) {
        String line = session.statement().strip().replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= MAX_STATEMENT_CHARS ? orDash(line)
                : line.substring(0, line.offsetByCodePoints(0, MAX_STATEMENT_CHARS)) + "...";
    }

    private static String some(List<?> items, int max) {
        return orDash(items.stream().limit(max).map(Object::toString).collect(Collectors.joining(", ")))
                + (items.size() > max ? ", ..." : "");
    }

    private static String age(Long millis) {
        return millis == null ? "-" : Age.of(millis);
    }
}
