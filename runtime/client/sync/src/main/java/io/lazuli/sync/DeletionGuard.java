package io.lazuli.sync;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Lets deletions through, unless they are many, or all of a file system. The old name of a rename waits for the new one. */
final class DeletionGuard {

    /** Deletions within this time count as one event. */
    private static final long WINDOW_MILLIS = 60_000;
    /** A few deletions do not wait longer for a pause. */
    private static final long MAX_WAIT_MILLIS = 10_000;

    private static final String READY = "lane = 'UNJUDGED' and not " + SyncQueue.OVERTAKEN + " and not " + SyncQueue.HELD;
    /** A file whose bytes and time do not stay under another name. */
    private static final String LOSES = """
             and exists (select 1 from entries e where e.name = agenda.name and e.sha256 > '' and not exists (
                select 1 from entries t where t.sha256 = e.sha256 and t.agreed_modified = e.agreed_modified
                and t.etag = t.base_etag and not exists (
                    select 1 from agenda d where d.name = t.name and d.action in ('DELETE_LOCAL', 'DELETE_REMOTE'))))""";
    private static final String ASKED = "lane = 'ASKED'";
    private static final String BELOW = " and +action = 'DELETE_REMOTE' and name" + Database.BEGINS;

    private record Batch(long at, long count) {}

    private final Database database;
    private final Records records;
    private final MountPoints mounts;
    private final SyncOptions options;
    private final long quietMillis;
    private final Deque<Batch> recent = new ArrayDeque<>();
    private long firstNoted;
    private long lastNoted;
    private long lastJudged;

    DeletionGuard(Database database, MountPoints mounts, SyncOptions options, long quietMillis) {
        this.database = database;
        this.records = new Records(database);
        this.mounts = mounts;
        this.options = options;
        this.quietMillis = quietMillis;
    }

    static void answer(Database database, Question.Answer answer) {
        switch (answer) {
            case DELETE -> database.run("update agenda set lane = 'CLEARED' where " + ASKED);
            case MERGE, RESTORED -> {
                new Records(database).forgetBases("select name from agenda where lane in ('UNJUDGED', 'ASKED', 'CLEARED')");
                database.run("delete from agenda");
            }
        }
    }

    /** One of the names that the question is about. */
    static Optional<String> asked(Database database) {
        return database.text("select name from agenda where " + ASKED + " order by length desc");
    }

    long quietMillis() {
        return quietMillis;
    }

    /**
     * A file system has left this folder, which has been scanned since. It asks, unless no deletion is left to ask about.
     *
     * @param busy whether a job below it is running. Its file is planned for deletion only when it has ended
     */
    void unmounted(String prefix, boolean busy) {
        askAboutMount(prefix, "lane in ('UNJUDGED', 'ASKED')");
        if (!busy) {
            mounts.forget(prefix);
        }
    }

    /** Another file system at the same place, or a new one over synced files, shows as the loss of all files there. */
    private void askAboutEmptiedMounts(String which) {
        mounts.all().stream().filter(prefix -> !records.keepsFileBelow(prefix)).forEach(prefix -> askAboutMount(prefix, which));
    }

    private void askAboutMount(String prefix, String which) {
        if (database.has("select 1 from agenda where " + which + BELOW, prefix)) {
            int count = database.run("update agenda set lane = 'ASKED' where lane <> 'CLEARED'" + BELOW, prefix);
            throw new Stopped(Question.Kind.MOUNT_MISSING, "The file system at " + prefix + " is gone, or has none of its files."
                    + " If it is not mounted, mount it. Sync would delete " + count + " in the container too.");
        }
    }

    /** Another deletion was planned. */
    void note(long now) {
        firstNoted = firstNoted == 0 ? now : firstNoted;
        lastNoted = now;
    }

    /** When the deletions that were noted have had their pause. */
    long due() {
        return firstNoted == 0 ? SyncQueue.NEVER : lastNoted + quietMillis;
    }

    /** A question stays until it is answered or its files are back. Nothing of another disk is sent before it is asked. */
    void askAgain() {
        askAboutEmptiedMounts(ASKED);
        askAboutEmptiedMounts(READY + LOSES);
        if (count(ASKED + LOSES) > 0) {
            throw ask();
        }
        database.run("update agenda set lane = 'UNJUDGED' where " + ASKED);
    }

    /** Returns whether it has cleared any deletion. */
    boolean judge(long now) {
        boolean quiet = firstNoted == 0 || now >= due();
        if (!quiet && now - Math.max(firstNoted, lastJudged) < MAX_WAIT_MILLIS) {
            return false;
        }
        lastJudged = now;
        firstNoted = quiet ? 0 : firstNoted;
        recent.removeIf(batch -> now - batch.at() > WINDOW_MILLIS);
        long count = count(READY + LOSES);
        if (count > 0) {
            askAboutEmptiedMounts(READY + LOSES);
        }
        long before = recent.stream().mapToLong(Batch::count).sum();
        if (count > 0 && Decision.isMany(count + before, records.files() + before, options.deletionLimit())) {
            if (quiet) {
                throw ask();
            }
            return false;
        }
        if (count > 0) {
            recent.add(new Batch(now, count));
        }
        return database.run("update agenda set lane = 'CLEARED' where " + READY) > 0;
    }

    private Stopped ask() {
        database.run("update agenda set lane = 'ASKED' where " + READY);
        return new Stopped(Question.Kind.MANY_DELETIONS, (describe(Action.DELETE_REMOTE, "the folder", "the container")
                + describe(Action.DELETE_LOCAL, "the container", "the folder")).strip());
    }

    private String describe(Action action, String from, String to) {
        String which = ASKED + " and action = '" + action + "'" + LOSES;
        long count = count(which);
        return database.text("select name from agenda where " + which).map(example -> "Many files are gone from " + from
                + ", such as " + example + ". Sync would delete " + count + " in " + to + " too. ").orElse("");
    }

    private long count(String condition) {
        return database.number("select count(*) from agenda where " + condition);
    }
}
