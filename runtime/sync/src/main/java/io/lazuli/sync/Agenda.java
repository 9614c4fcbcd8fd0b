package io.lazuli.sync;

import static io.lazuli.sync.Database.BEGINS;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The names for which something is to be done or to be told. It is a table, so its length costs no memory. */
final class Agenda {

    /** Where a name waits. Stored by name. */
    enum Lane {
        SMALL,
        LARGE,
        /** Deletions that {@link DeletionGuard} has not judged. */
        UNJUDGED,
        /** Deletions about which the user is asked. */
        ASKED,
        /** Deletions that may be carried out. */
        CLEARED,
        /** Another name is in the way. */
        WAITING,
        /** It is looked at again when it changes. */
        REPORTED
    }

    /**
     * @param premise the ctime and the ETag for which the action was decided
     * @param since when the name came onto the agenda
     * @param changes how often the local file has changed since
     */
    record Task(String name, Action action, String premise, Lane lane, long length, long inode, long since, int changes, long due,
            int failures, Optional<String> problem) {}

    static final long NEVER = Long.MAX_VALUE;

    private static final String SELECT =
            "select name, action, premise, lane, length, inode, since, changes, due, failures, problem from agenda ";

    private final Database database;

    Agenda(Database database) {
        this.database = database;
    }

    /** A scan finds everything again, except what was said about deletions. */
    void restart() {
        database.run("delete from agenda where lane not in ('ASKED', 'CLEARED')");
        database.run("update agenda set since = 0, due = 0, failures = 0, problem = null");
    }

    Optional<Task> get(String name) {
        return database.first(SELECT + "where name = ?", Agenda::task, name);
    }

    void put(Task task) {
        database.run("insert or replace into agenda values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0)", task.name(),
                task.action(), task.premise(), task.lane(), task.length(), task.inode(), task.since(), task.changes(),
                task.due(), task.failures(), task.problem().orElse(null));
    }

    void remove(String name) {
        database.run("delete from agenda where name = ?", name);
    }

    void removeReports(String prefix) {
        database.run("delete from agenda where name" + BEGINS + " and lane = 'REPORTED'", prefix);
    }

    List<Task> due(Lane lane, long now, int limit) {
        return database.all(SELECT + "where lane = ? and due <= ? order by due limit ?", Agenda::task, lane, now, limit);
    }

    long nextDue(Lane lane) {
        return database.first("select due from agenda where lane = ? order by due", row -> row.getLong(1), lane).orElse(NEVER);
    }

    List<Task> page(String after, int limit) {
        return database.all(SELECT + "where name > ? order by name limit ?", Agenda::task, after, limit);
    }

    void postpone(String name, long due, int failures, Optional<String> problem) {
        database.run("update agenda set due = ?, failures = ?, problem = ? where name = ?",
                due, failures, problem.orElse(null), name);
    }

    /** Returns how many failures of this sort are now in a row. A cloud that was away says nothing about a lost race. */
    int fail(Task task, boolean unanswered) {
        boolean otherSort = database.run("update agenda set unanswered = ?1 where name = ?2 and unanswered <> ?1", unanswered,
                task.name()) > 0;
        return otherSort ? 1 : task.failures() + 1;
    }

    /** The task fits no job any more. A next one for the name still learns from it how long the file has been changing. */
    void done(String name) {
        database.run("update agenda set premise = '' where name = ?", name);
    }

    void hold(String name, String reason) {
        database.run("update agenda set lane = 'WAITING', problem = ? where name = ?", reason, name);
    }

    void release() {
        database.run("update agenda set lane = iif(length >= " + Stamp.LARGE
                + ", 'LARGE', 'SMALL'), problem = null where lane = 'WAITING'");
    }

    boolean has(Lane lane) {
        return database.has("select 1 from agenda where lane = ?", lane);
    }

    boolean hasPending() {
        return database.has("select 1 from agenda where lane in ('SMALL', 'LARGE', 'UNJUDGED', 'CLEARED') and problem is null");
    }

    boolean hasBelow(String folder, Action action) {
        return database.has("select 1 from agenda where name" + BEGINS + " and +action = ?2", folder, action);
    }

    long pending() {
        return database.number("select count(*) from agenda where problem is null");
    }

    long problemCount() {
        return database.number("select count(problem) from agenda");
    }

    List<SyncStatus.Problem> problems() {
        return database.all("select name, problem from agenda where problem is not null order by name limit "
                + SyncStatus.MAX_PROBLEMS, row -> new SyncStatus.Problem(row.getString(1), row.getString(2)));
    }

    private static Task task(ResultSet row) throws SQLException {
        return new Task(row.getString(1), Action.valueOf(row.getString(2)), row.getString(3), Lane.valueOf(row.getString(4)),
                row.getLong(5), row.getLong(6), row.getLong(7), row.getInt(8), row.getLong(9), row.getInt(10),
                Optional.ofNullable(row.getString(11)));
    }
}
