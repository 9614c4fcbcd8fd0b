package io.lazuli.database.engine;

import io.lazuli.database.model.Definition;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets the owner create more databases in its servers, as the tools of migrations and tests do. */
final class ScratchDatabases {

    private static final Logger LOG = LoggerFactory.getLogger(ScratchDatabases.class);

    private ScratchDatabases() {}

    /** It writes only what differs. */
    static void apply(Postmaster postmaster, Definition definition) throws IOException, InterruptedException {
        AdminSession session = postmaster.session();
        boolean allowed = definition.options().scratch();
        String owner = Definition.owner(definition.name());
        if (allowed && !hasEntry(session)) {
            prepareTemplate(postmaster);
            session.execute("create database " + AdminSession.identifier(Definition.SCRATCH_ENTRY));
        }
        if (session.exists("select from pg_roles where rolname = ? and rolcreatedb <> ?", owner, allowed)) {
            // Nobody drops a template by accident.
            session.execute("alter database " + AdminSession.identifier(definition.name()) + " is_template " + allowed
                    + "; alter role " + AdminSession.identifier(owner) + (allowed ? " createdb" : " nocreatedb"));
        }
    }

    /** Whether the owner may have had sessions outside its database. */
    static boolean hasEntry(AdminSession session) throws IOException, InterruptedException {
        return session.exists("select from pg_database where datname = ?", Definition.SCRATCH_ENTRY);
    }

    /** A copy of {@code template0} must not give back what {@link Accounts} has revoked. */
    private static void prepareTemplate(Postmaster postmaster) throws IOException, InterruptedException {
        postmaster.session().execute("alter database template0 allow_connections true");
        try (AdminSession template = postmaster.connect("template0")) {
            if (template.exists("select from pg_proc where proname = 'pg_cancel_backend' and proacl is null")) {
                template.execute(Accounts.REVOKE_CANCEL.replace('\n', ';'));
            }
        }
        postmaster.session().execute("alter database template0 allow_connections false");
    }

    /**
     * Where they are not allowed they would count for the size, and nobody could reach them.
     *
     * @param session in the users' database, which so cannot be among them
     * @param isCurrent whether no newer definition has come, which may allow them again
     */
    static void dropUnwanted(AdminSession session, Definition definition, BooleanSupplier isCurrent)
            throws IOException, InterruptedException {
        // Those that are older than the entry were not made by the owner. The entry goes last.
        for (String name : definition.options().scratch() ? List.<String>of() : session.texts("""
                select datname from pg_database where datname <> current_database()
                and oid >= (select oid from pg_database where datname = ?) order by oid desc""", Definition.SCRATCH_ENTRY)) {
            if (!isCurrent.getAsBoolean()) {
                return;
            }
            String database = AdminSession.identifier(name);
            if (session.exists("select from pg_database where datname = ? and datistemplate", name)) {
                session.execute("alter database " + database + " is_template false");
            }
            session.execute("drop database " + database + " with (force)");
            LOG.info("a scratch database of '{}' is dropped, because it allows none", definition.name());
        }
    }
}
