package io.lazuli.database.model;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One copy's data directory and its PostgreSQL server. One thread at a time calls it. All calls block, each wait has a limit, and
 * an interrupt ends a call soon, with its child processes. After a failure or crash any call may be repeated.
 */
public interface Server {

    /** The server does not start from its data, for another reason than its engine, port, memory or a full disk. */
    final class DamagedException extends IOException {
        public DamagedException(String message) {
            super(message);
        }
    }

    /** How a standby's log relates to a primary's. */
    enum WalRelation {
        /** It is a prefix, and the primary has the rest. */
        BEHIND,
        DIVERGED,
        /** The primary no longer has the WAL that it needs, or it is of another system. */
        STRANGE
    }

    /**
     * @param slots the replication slots that the primary keeps; it drops all others
     * @param synchronous the application names of which any one must flush a commit; empty for a single copy
     */
    record Standbys(List<String> slots, List<String> synchronous) {}

    /**
     * @param position a standby's is replayed, a primary's is flushed. A standby's timeline may be too low, but never too high
     * @param streaming whether a standby receives WAL now
     * @param flushedLsns of a primary's standbys that stream, by their application names
     * @param sizeBytes of the user's database; it may be some seconds old
     * @param connections of users
     * @param transactions those of the connections that are not idle
     * @param corrupt whether a page of this directory has failed its checksum
     */
    record Observation(WalPosition position, boolean streaming, Map<String, Long> flushedLsns, long sizeBytes, int connections,
            int transactions, boolean corrupt) {
        public static final Observation NONE = new Observation(WalPosition.NONE, false, Map.of(), 0, 0, 0, false);
    }

    /** False for a directory that is missing or empty, or whose making, copying or rewinding has not ended. */
    boolean hasData();

    /**
     * Whether somebody else has made this standby a primary. Its log may then lack commits, however far it reaches. That stays
     * so until {@link #copyFrom} or {@link #promote}.
     */
    boolean isForeign() throws IOException;

    /** Notes durably that it {@link #isForeign}. */
    void markForeign() throws IOException;

    /** Takes the settings and the admissions of a definition. It does not wait for them to be in force. */
    void tune(Definition definition);

    /** Any thread may call this, and it does not block. It begins the next probe when that is due. */
    ServerHealth checkup();

    /** Any thread may call this. */
    CancelledWaits cancelledWaits();

    /** The last entries of its log that are not of the cloud's own sessions, the oldest first. Any thread may call this. */
    List<String> log(int maxEntries) throws IOException;

    /** Makes new data, with a random password for the superuser. It leaves the server stopped. */
    void initialize() throws IOException, InterruptedException;

    /**
     * Makes the server a standby that receives nothing: it starts a stopped one, restarts a primary without letting a waiting
     * commit succeed, and ends the sessions of users. Its slots go.
     *
     * @return the exact end of the WAL on its disk, all of it synced and replayed. It is empty if the replay goes on; call again
     */
    Optional<WalPosition> fence() throws IOException, InterruptedException;

    /** Of a running standby. This and the next three fail unless the upstream is a primary on its timeline. */
    WalRelation compare(Upstream upstream) throws IOException, InterruptedException;

    /** Lets a fenced standby that is {@link WalRelation#BEHIND} stream. It does not wait for that. */
    void follow(Upstream upstream, String slot, String applicationName) throws IOException, InterruptedException;

    /** It has data again only when it is consistent with all that the primary had at the call. It acknowledges no commit. */
    void rewind(Upstream upstream, String slot) throws IOException, InterruptedException;

    /** Replaces the data by a base backup. It ends as {@link #rewind} does. */
    void copyFrom(Upstream upstream, String slot) throws IOException, InterruptedException;

    /** Makes a fenced standby the primary on exactly this timeline, with the standbys in force before its first commit. */
    void promote(int timeline, Standbys standbys) throws IOException, InterruptedException;

    /**
     * Gives a primary its database, roles, passwords and standbys, without waiting for a standby. When it returns, all of that is
     * flushed here, and only the named standbys can acknowledge a commit, and one must.
     */
    void configure(Definition definition, Standbys standbys) throws IOException, InterruptedException;

    /** Keeps a primary's users from filling the disk. It is called at each look, so it is cheap while nothing changes. */
    void limitWrites(DiskPressure pressure) throws IOException, InterruptedException;

    /** Fails if the server does not answer within a few seconds. */
    Observation observe() throws IOException, InterruptedException;

    /** Shortens a stop that follows. */
    void checkpoint() throws IOException, InterruptedException;

    /** Of the postmaster; 0 if it does not run. */
    long pid();

    /** Of a running server. */
    ServerAddress address();

    /** Of the superuser. */
    String password() throws IOException;

    /** Ends all its processes: cleanly, so that its standbys get all WAL, and by force if that takes too long. */
    void stop() throws IOException, InterruptedException;

    /** Ends all its processes at once, also stopped ones and those that an earlier node process has left. */
    void kill() throws IOException, InterruptedException;
}
