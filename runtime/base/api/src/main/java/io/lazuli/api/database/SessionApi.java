package io.lazuli.api.database;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.database.DatabaseApi.OfDatabase;
import java.util.List;

/** Shows and ends the sessions of SQL databases. The cloud's own sessions are neither shown nor ended. */
public final class SessionApi {

    /** A longer statement is cut, and ends in three dots. */
    public static final int MAX_STATEMENT_CHARS = 1000;

    /** So many of the locks that a session holds are listed. */
    public static final int MAX_HELD_LOCKS = 10;

    /** So many of the processes that block a session are listed. */
    public static final int MAX_BLOCKERS = 20;

    public static final Endpoint<OfDatabase, Sessions> LIST = Endpoint.get(
            "/databases/{database}/sessions", QueryApi.DATA, OfDatabase.class, Sessions.class,
            "Lists the sessions on all copies that serve, with their locks").revealing(Reveals.DATA).on(Target.DATABASE);
    public static final Endpoint<End, Ended> END = Endpoint.delete(
            "/databases/{database}/sessions/{pid}", QueryApi.DATA, End.class, Ended.class,
            "Ends a session, which rolls back its open transaction").on(Target.DATABASE);

    private SessionApi() {}

    public record End(
            @InPath @Named(Name.DATABASE) String database,
            @InPath("The session's process") @Range(min = 1) int pid,
            @InQuery(value = "The node of its copy; by default that of the primary", fallback = "") String node,
            @InQuery("If it is given, a later session with the same pid is not ended") @Range Long startedAtMillis) {}

    /** @param gone false if the process was told to end, and still ran a moment later */
    public record Ended(String node, int pid, String login, boolean gone) {}

    /**
     * @param sessions first those that block others and wait for none, then those that wait, then the rest
     * @param problems a sentence for each copy whose sessions are missing
     */
    public record Sessions(List<Session> sessions, List<String> problems) {}

    /**
     * @param standby whether the copy on its node is a standby
     * @param pid unique only together with the node
     * @param database the one of the server that it is connected to
     * @param application the name that its client has given itself; it may be empty
     * @param state as PostgreSQL names it, such as {@code active}, {@code idle} or {@code idle in transaction}
     * @param startedAtMillis since 1970, by the clock of its node
     * @param transactionMillis the age of its transaction; null if none is open
     * @param statementMillis since its present or last statement began; null before the first
     * @param waitEvent PostgreSQL's type and name, such as {@code IPC: SyncRep}; empty if it does not wait
     * @param blockedBy up to {@link #MAX_BLOCKERS} pids on its node. One that is not listed belongs to the cloud or the server
     * @param blocks how many listed sessions wait for it directly
     * @param awaitedLock null if it waits for none
     * @param heldLocks up to {@link #MAX_HELD_LOCKS}: first those that others wait for, then advisory locks, and locks on
     *     relations that are stronger than those of reading and writing rows
     * @param statement the present or last one, up to {@link #MAX_STATEMENT_CHARS} and without the password of a role
     */
    public record Session(
            String node, boolean standby, int pid, String login, String database, String application, String state,
            long startedAtMillis, long sessionMillis, @Nullable Long transactionMillis, @Nullable Long statementMillis,
            String waitEvent, List<Integer> blockedBy, int blocks, @Nullable Lock awaitedLock, List<Lock> heldLocks,
            String statement) {}

    /**
     * @param type PostgreSQL's {@code locktype}, such as {@code relation}, {@code transactionid} or {@code advisory}
     * @param mode such as {@code AccessExclusiveLock}
     * @param target for people, such as {@code public.orders}, {@code a row of public.orders} or {@code advisory key 7}. A
     *     relation whose name cannot be read has its number, as in {@code relation 16390}
     */
    public record Lock(String type, String mode, String target) {}
}
