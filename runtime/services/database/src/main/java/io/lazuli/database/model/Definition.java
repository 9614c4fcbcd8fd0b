package io.lazuli.database.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * What people have ordered for one database. The catalog keeps it, and hands it to the database's supervisor.
 *
 * @param id 16 random hexadecimal digits. A database that is made again under its name, restored or recovered has a new one
 * @param serial from one counter of the catalog. Of two definitions of an id or of a name, the greater one counts
 * @param name of the database in PostgreSQL too: {@code [a-z][a-z0-9_-]*}, at most 40 characters
 * @param verifiers the SCRAM-SHA-256 verifiers of the two logins, as PostgreSQL stores them
 * @param seedNode has the data that the database begins with, after a recovery or, with {@link #RESTORED} behind it, after a
 *     restore from an archive. It is empty for a database that begins empty
 * @param options the stored form leaves them out while there are none, so that earlier releases can read it
 */
public record Definition(String id, long serial, String name, String project, int majorVersion, Life life,
        List<String> verifiers, String seedNode, NodeOrders nodes,
        @JsonInclude(value = JsonInclude.Include.CUSTOM, valueFilter = NoOptions.class) DatabaseOptions options) {

    /** The superuser, which only the cloud uses. */
    public static final String ADMIN = "lazuli_admin";

    /** No id of a node ends so. */
    public static final String RESTORED = "/restored";

    /** The database that stands for {@code postgres} where scratch databases are allowed. No other can have its name. */
    public static final String SCRATCH_ENTRY = "lazuli.scratch";

    /** Jackson leaves out a value that equals this. */
    static final class NoOptions {
        @Override
        public boolean equals(Object value) {
            return DatabaseOptions.NONE.equals(value);
        }

        @Override
        public int hashCode() {
            return DatabaseOptions.NONE.hashCode();
        }
    }

    public enum Life {
        /** It runs, but the address does not lead to it. A restore fills it. */
        HIDDEN,
        LIVE,
        /** All copies are erased. This is final. */
        DELETED
    }

    /**
     * What people have said of nodes, by their ids.
     *
     * @param drained they run no primary if another node can
     * @param retired their copies move to other nodes at once
     * @param fewerCopies those of the retired whose copies go even if no other node takes them
     */
    public record NodeOrders(List<String> drained, List<String> retired, List<String> fewerCopies) {
        public static final NodeOrders NONE = new NodeOrders(List.of(), List.of(), List.of());
    }

    public Definition {
        options = options == null ? DatabaseOptions.NONE : options;
    }

    public Definition(String id, long serial, String name, String project, int majorVersion, Life life, List<String> verifiers,
            String seedNode, NodeOrders nodes) {
        this(id, serial, name, project, majorVersion, life, verifiers, seedNode, nodes, DatabaseOptions.NONE);
    }

    public Definition with(DatabaseOptions next) {
        return new Definition(id, serial, name, project, majorVersion, life, verifiers, seedNode, nodes, next);
    }

    /** The node that has the seed, or an empty text. */
    public String seedPlace() {
        return seedNode.replace(RESTORED, "");
    }

    /** Whether it may serve before it has a standby, because a recovered cloud may have no other node that can run one. */
    public boolean mayOpenAlone() {
        return !seedNode.isEmpty() && !seedNode.endsWith(RESTORED);
    }

    /** The role that owns the database. It cannot log in. */
    public static String owner(String database) {
        return database + "_owner";
    }

    /** @param index 0 or 1, as in {@link #verifiers} */
    public static String login(String database, int index) {
        return database + (index == 0 ? "_a" : "_b");
    }

    /** @param extraLogin the name of an {@link ExtraLogin}; empty for the owner */
    public static String login(String database, String extraLogin, int index) {
        return extraLogin.isEmpty() ? login(database, index)
                : ExtraLogin.role(database, extraLogin) + ExtraLogin.SEPARATOR + (index == 0 ? "a" : "b");
    }

    /** The logins take turns, beginning with version 1. */
    public static int loginIndex(int passwordVersion) {
        return (passwordVersion - 1) % 2;
    }

    /** Leaves out the verifiers. */
    @Override
    public String toString() {
        return name + " (" + id + ", " + life + ", serial " + serial + ")";
    }
}
