package io.lazuli.sync;

import static io.lazuli.sync.Database.BEGINS;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The paths with a pending action or a problem to report. The queue is the SQLite table {@code agenda}, so its length costs no
 * memory.
 */
final class SyncQueue {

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
        /** Another spelling is synced, or is about to be. */
        TWIN,
        /** The path is examined again when it changes. */
        REPORTED
    }

    /**
     * @param premise the ctime and the ETag for which the action was decided
     * @param trace tells which tasks are about one file, and which is older
     * @param since when the name was queued
     * @param changes how often the local file has changed since
     */
    record Task(String name, Action action, String premise, Lane lane, long length, Trace trace, long since, int changes,
            long due, int failures, Optional<String> problem) {}

    /** Of the file or blob of a task. Times are in nanoseconds, and what is not known is 0. */
    record Trace(long inode, long modified, long created) {

        static final Trace NONE = new Trace(0, 0, 0);
    }

    static final long NEVER = Long.MAX_VALUE;

    private static final String NEW_NAME =
            "exists (select 1 from agenda n where n.action = iif(agenda.action = 'DELETE_REMOTE', 'SEND', 'FETCH') and ";
    private static final String SAME_LENGTH = "n.length = agenda.length and +n.lane in ('SMALL', 'LARGE', 'TWIN') and ";
    private static final String RESPELLED = "exists (select 1 from entries e cross join entries o where e.name = agenda.name and "
            + Records.SAME_FILE_OTHER_SPELLING + " and o.etag = o.base_etag"
            + " and not exists (select 1 from agenda d where d.name = o.name))";
    /**
     * A deletion whose file seems to have a new name that is not stored yet, whatever keeps it from that: another spelling, or a
     * name with the same length and the same inode or mtime. It is free once its bytes are in sync under another spelling.
     */
    static final String HELD = "((" + NEW_NAME + "n.fold = agenda.fold)"
            + " or (inode > 0 and " + NEW_NAME + SAME_LENGTH + "n.inode = agenda.inode))"
            + " or (modified <> 0 and " + NEW_NAME + SAME_LENGTH + "n.modified = agenda.modified)))"
            + " and not " + RESPELLED + ")";
    /** A deletion that waits for any transfer of the same length, unless that has failed. */
    static final String OVERTAKEN = "(length > 0 and " + NEW_NAME
            + "n.length = agenda.length and +n.lane in ('SMALL', 'LARGE') and n.problem is null))";

    /** The age of a folder is that of the oldest among so many of its names. */
    private static final int MAX_COMPARED = 1000;
    private static final String SELECT = """
            select name, action, premise, lane, length, inode, since, changes, due, failures, problem, modified, created
            from agenda\s""";

    private final Database database;

    SyncQueue(Database database) {
        this.database = database;
    }

    /** Drops all tasks but the decisions on deletions, because a scan finds the others again. */
    void restart() {
        database.run("delete from agenda where lane not in ('ASKED', 'CLEARED')");
        database.run("update agenda set since = 0, due = 0, failures = 0, problem = null");
    }

    Optional<Task> get(String name) {
        return database.first(SELECT + "where name = ?", SyncQueue::task, name);
    }

    void put(Task task) {
        database.run("insert or replace into agenda values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, ?)", task.name(),
                task.action(), task.premise(), task.lane(), task.length(), task.trace().inode(), task.since(), task.changes(),
                task.due(), task.failures(), task.problem().orElse(null), SyncPaths.fold(task.name()), task.trace().modified(),
                task.trace().created());
    }

    void remove(String name) {
        database.run("delete from agenda where name = ?", name);
    }

    void removeBelow(String prefix) {
        database.run("delete from agenda where name" + BEGINS, prefix);
    }

    void removeReports(String prefix) {
        database.run("delete from agenda where name" + BEGINS + " and lane = 'REPORTED'", prefix);
    }

    /** SQLite compiles a statement again whenever its limit is bound, so each of the few limits has a statement. */
    List<Task> due(Lane lane, long now, int limit) {
        return database.all(SELECT + "where lane = ? and due <= ? order by due limit " + limit, SyncQueue::task, lane, now);
    }

    long nextDue(Lane lane) {
        return database.first("select due from agenda where lane = ? order by due", row -> row.getLong(1), lane).orElse(NEVER);
    }

    List<Task> page(String after, int limit) {
        return database.all(SELECT + "where name > ? order by name limit ?", SyncQueue::task, after, limit);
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

    void hold(String name, Lane lane, String reason) {
        database.run("update agenda set lane = ?, problem = ? where name = ?", lane, reason, name);
    }

    void release() {
        database.run("update agenda set lane = iif(length >= " + FileFingerprint.LARGE
                + ", 'LARGE', 'SMALL'), problem = null where lane in ('WAITING', 'TWIN')");
    }

    boolean has(Lane lane) {
        return database.has("select 1 from agenda where lane = ?", lane);
    }

    boolean has(String name, Action action) {
        return database.has("select 1 from agenda where name = ? and +action = ?", name, action);
    }

    /**
     * Whether the deletion of this blob was allowed to begin, and may have had its effect. A refusal shows that it has had none.
     *
     * @param gone whether the changes have shown a deletion
     */
    boolean mayHaveDeleted(String name, boolean gone) {
        return database.has("select 1 from agenda where name = ? and +action = 'DELETE_REMOTE' and +lane = 'CLEARED'"
                + " and (? or unanswered = 1 or (failures > 0 and problem is null))", name, gone);
    }

    boolean hasPending() {
        return database.has("select 1 from agenda where lane in ('SMALL', 'LARGE', 'UNJUDGED', 'CLEARED') and problem is null"
                + " and not (lane = 'UNJUDGED' and " + HELD + ")");
    }

    boolean hasDownloads() {
        return database.has("select 1 from agenda where action = 'FETCH' and +lane in ('SMALL', 'LARGE') and problem is null");
    }

    /** The oldest name with this action that is this file or folder, or lies in it, whatever the spelling of its last part. */
    Optional<String> oldestSpelling(String bare, Action action) {
        String some = "select * from (select name, created, premise from agenda where action = ?2 and fold";
        String limit = " and (action = 'FETCH' or failures = 0) and substr(name, 1, length(?4)) = ?4 limit "
                + MAX_COMPARED + ")";
        // A listing tells whole seconds. ETags grow with the time, and the premise of a download ends with one.
        return database.text(some + " = ?3" + limit + " union all " + some + BEGINS + limit + " order by 2, 3, 1 limit 1",
                SyncPaths.fold(bare) + "/", action, SyncPaths.fold(bare), SyncPaths.parent(bare));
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
                row.getLong(5), new Trace(row.getLong(6), row.getLong(12), row.getLong(13)), row.getLong(7), row.getInt(8),
                row.getLong(9), row.getInt(10), Optional.ofNullable(row.getString(11)));
    }
}
