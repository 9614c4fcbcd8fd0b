package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user's database, its owner and its two logins. It writes only what differs, so a failover pays for no commit. */
final class Accounts {

    /**
     * For the templates that users' databases copy. A cancel makes a waiting commit report success. The row of
     * {@code pg_init_privs} keeps the revocation out of dumps, where it would fail a restore by the owner.
     */
    static final String REVOKE_CANCEL = """
            revoke execute on function pg_cancel_backend from public
            insert into pg_init_privs select oid, tableoid, 0, 'i', proacl from pg_proc where proname = 'pg_cancel_backend'
            """;

    private static final Logger LOG = LoggerFactory.getLogger(Accounts.class);
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final Pattern VERIFIER = Pattern.compile("SCRAM-SHA-256\\$[A-Za-z0-9+/=:$]+");

    private Accounts() {}

    /** For new data. A database that is made here costs no WAL, and no checkpoint before the first base backup. */
    static String firstStatements(String name) {
        return REVOKE_CANCEL + "revoke all on database postgres, template1 from public\n" + createOwner(name) + "\n"
                + createDatabase(name) + " strategy file_copy\n";
    }

    /** For data of another database. They take this name, and none of that database's passwords works any more. */
    static String inheriting(String formerName, String name, String adminVerifier) {
        List<String> statements = new ArrayList<>(List.of("alter role " + Definition.ADMIN + " password '" + adminVerifier + "'",
                "update pg_authid set rolpassword = null, rolsuper = false where rolname <> '" + Definition.ADMIN + "'"));
        if (!name.equals(formerName)) {
            // A scratch database may have the new name.
            statements.add("update pg_database set datname = 'scratch.' || oid where datname = " + AdminSession.literal(name));
            statements.add("update pg_authid set rolname = " + AdminSession.literal(name) + " || substr(rolname, "
                    + (formerName.length() + 1) + ") where starts_with(rolname, "
                    + AdminSession.literal(ExtraLogin.role(formerName, "")) + ")");
            statements.add(renaming("database", formerName, name));
            statements.add(renaming("role", Definition.owner(formerName), Definition.owner(name)));
            statements.add(renaming("role", Definition.login(formerName, 0), Definition.login(name, 0)));
            statements.add(renaming("role", Definition.login(formerName, 1), Definition.login(name, 1)));
        }
        return String.join("\n", statements) + "\n";
    }

    private static String renaming(String kind, String from, String to) {
        return "alter " + kind + " " + AdminSession.identifier(from) + " rename to " + AdminSession.identifier(to);
    }

    /** Sessions belong to the logins. Without these two roles the owner could neither see nor end its own. */
    private static String createOwner(String name) {
        return "create role " + AdminSession.identifier(Definition.owner(name)) + " in role pg_read_all_stats, pg_signal_backend";
    }

    private static String createDatabase(String name) {
        return "create database " + AdminSession.identifier(name) + " owner " + AdminSession.identifier(Definition.owner(name));
    }

    static void apply(AdminSession session, Definition definition) throws IOException, InterruptedException {
        try {
            write(session, definition);
        } catch (IOException e) {
            if (!LOCK_NOT_AVAILABLE.equals(AdminSession.state(e))) {
                throw e;
            }
            // A user can alter its own role or database, and leave the transaction open.
            int ended = session.endUserSessions("backend_xid is not null and xact_start < now() - ? * interval '1 ms'",
                    AdminSession.LOCK_TIMEOUT.toMillis());
            LOG.warn("a transaction blocks a change of the logins of {}, so {} sessions are ended", definition.name(), ended);
            write(session, definition);
        }
    }

    private static void write(AdminSession session, Definition definition) throws IOException, InterruptedException {
        String name = definition.name();
        if (!hasRole(session, Definition.owner(name))) {
            session.execute(createOwner(name));
        }
        reopen(session, name);
        if (!session.exists("select from pg_database where datname = ?", name)) {
            if (ScratchDatabases.hasEntry(session)) {
                throw new IOException("the database was dropped from a scratch database; restore it under another name");
            }
            session.execute(createDatabase(name));
        }
        for (int index = 0; index < definition.verifiers().size(); index++) {
            writeLogin(session, Definition.login(name, index), Definition.owner(name), definition.verifiers().get(index));
        }
        ExtraLogins.apply(session, definition);
    }

    /** Undoes what the owner has done to shut itself out, and returns whether there was anything. */
    static boolean reopen(AdminSession session, String name) throws IOException, InterruptedException {
        String database = AdminSession.identifier(name);
        // The users' database is older than all scratch databases.
        List<String> renamed = session.texts("""
                select datname from pg_database where datname not in ('postgres', 'template0', 'template1')
                and oid < (select oid from pg_database where datname = ?)
                and not exists (select from pg_database where datname = ?) order by oid limit 1""",
                Definition.SCRATCH_ENTRY, name);
        for (String other : renamed) {
            session.endUserSessions("datname = ?", other);
            session.execute(renaming("database", other, name));
        }
        boolean closed = session.exists("select from pg_database where datname = ?"
                + " and (datconnlimit = 0 or not datallowconn or not has_database_privilege(datdba, oid, 'connect'))", name);
        if (closed) {
            session.execute("alter database " + database + " connection limit -1 allow_connections true;"
                    + " grant connect on database " + database + " to " + AdminSession.identifier(Definition.owner(name)));
        }
        return closed || !renamed.isEmpty();
    }

    /** @param ownerName the role whose rights it has */
    static void writeLogin(AdminSession session, String name, String ownerName, String verifier)
            throws IOException, InterruptedException {
        if (!VERIFIER.matcher(verifier).matches()) {
            throw new IOException("the password of " + name + " is not given as a SCRAM verifier");
        }
        if (session.exists("select from pg_shadow where usename = ? and passwd = ? and ? = any (useconfig)"
                + " and pg_has_role(usesysid, ?::name, 'member')", name, verifier, "role=" + ownerName, ownerName)) {
            return;
        }
        String login = AdminSession.identifier(name);
        String owner = AdminSession.identifier(ownerName);
        session.execute((hasRole(session, name) ? "" : "create role " + login + "; ") + "grant " + owner + " to " + login + "; "
                + "alter role " + login + " login password '" + verifier + "'; alter role " + login + " set role = " + owner);
    }

    static boolean hasRole(AdminSession session, String name) throws IOException, InterruptedException {
        return session.exists("select from pg_roles where rolname = ?", name);
    }
}
