package io.lazuli.database.engine;

import io.lazuli.api.database.LoginApi;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles and rights of the {@link ExtraLogin}s. A login gets its rights once, so that what the owner revokes stays revoked.
 * The comment of its role then has its id. A restore makes the roles of a hidden database itself.
 */
final class ExtraLogins {

    /** The roles of all logins of the database {@code ?}, also of those that were removed. */
    private static final String ROLES = "select rolname from pg_roles where starts_with(rolname, ? || '.')";
    /** Extensions have objects of the superuser, on which the owner could grant nothing. */
    private static final String ON_PRESENT_OBJECTS = """
            with owners as (select oid from pg_roles where rolname = any (?) or rolname = 'pg_database_owner')
            select format('grant usage on schema %I', nspname) from pg_namespace
            where nspowner in (table owners) and nspname !~ '^pg_'
            union all
            select format('grant %s on %s', case relkind when 'S' then ? else ? end, oid::regclass) from pg_class
            where relowner in (table owners) and relkind in ('r', 'p', 'v', 'm', 'f', 'S') and relpersistence <> 't'""";
    private static final String AS_INVOKER = """
            with owners as (select oid from pg_roles where rolname = any (?))
            select format('alter routine %s security invoker; ', oid::regprocedure) from pg_proc
            where prosecdef and proowner in (table owners)
            union all
            select format('alter view %s set (security_invoker); ', oid::regclass) from pg_class
            where relkind = 'v' and relpersistence <> 't' and relowner in (table owners)""";
    /** A view has the rights of its owner, and a partition has policies of its own. */
    private static final String AROUND_POLICIES = """
            select c.oid::regclass::text from pg_class c
            where (c.relkind in ('v', 'm') and not coalesce(c.reloptions::text ~* 'security_invoker=(t|on|y|1)', false)
                   and exists (select from pg_rewrite r join pg_depend on classid = r.tableoid and objid = r.oid
                               join pg_class t on refclassid = t.tableoid and refobjid = t.oid
                               where ev_class = c.oid and t.relrowsecurity and not t.relforcerowsecurity)
                   or c.relkind in ('r', 'p') and not c.relrowsecurity
                   and exists (select from pg_inherits join pg_class t on t.oid = inhparent
                               where inhrelid = c.oid and t.relrowsecurity))
                  and exists (select from pg_roles g where starts_with(rolname, current_database() || '.')
                              and has_table_privilege(g.oid, c.oid, 'select'))
            order by 1 limit 10""";

    private ExtraLogins() {}

    /** Makes the roles, and closes those of removed logins. It needs no lock in the users' database. */
    static void apply(AdminSession session, Definition definition) throws IOException, InterruptedException {
        if (definition.life() != Definition.Life.LIVE) {
            return;
        }
        for (ExtraLogin login : definition.options().logins()) {
            String role = ExtraLogin.role(definition.name(), login.name());
            if (!Accounts.hasRole(session, role)) {
                session.execute("create role " + AdminSession.identifier(role));
            }
            for (int index = 0; index < login.verifiers().size(); index++) {
                Accounts.writeLogin(
                        session, Definition.login(definition.name(), login.name(), index), role, login.verifiers().get(index));
            }
        }
        List<String> removed = removedRoles(session, definition);
        for (String role : session.texts("select rolname from pg_roles where rolname = any (?) and rolcanlogin", removed)) {
            session.execute("alter role " + AdminSession.identifier(role) + " nologin password null");
        }
        if (!removed.isEmpty()) {
            session.endUserSessions("usename = any (?)", removed);
        }
    }

    /**
     * Grants and revokes, in the users' database. Their transactions can make this fail, so it is repeated.
     *
     * @param isCurrent whether no newer definition has come, which may have made roles meanwhile
     */
    static void reconcile(AdminSession session, Definition definition, BooleanSupplier isCurrent)
            throws IOException, InterruptedException {
        if (definition.life() != Definition.Life.LIVE) {
            return;
        }
        List<String> granted = grantedIds(session);
        for (ExtraLogin login : definition.options().logins()) {
            if (!granted.contains(login.id())) {
                grant(session, definition.name(), login);
            }
        }
        List<String> removed = removedRoles(session, definition);
        if (!removed.isEmpty() && isCurrent.getAsBoolean()) {
            session.execute(disowning(session, definition.name(), removed));
            // A grant in a scratch database keeps a role, which then has no right here and cannot log in.
            List<String> unused = session.texts("select rolname from pg_roles where rolname = any (?)"
                    + " and not rolcanlogin and oid not in (select refobjid from pg_shdepend)", removed);
            if (!unused.isEmpty() && isCurrent.getAsBoolean()) {
                session.execute("drop role " + list(unused));
            }
        }
    }

    static List<String> grantedIds(AdminSession session) throws IOException, InterruptedException {
        return session.texts("select description from pg_shdescription join pg_roles on oid = objoid"
                + " where classoid = 'pg_authid'::regclass and starts_with(rolname, current_database() || '.') order by 1");
    }

    /** Some of the relations through which a login reads rows that a policy hides from it. */
    static List<String> waysAroundPolicies(AdminSession session) throws IOException, InterruptedException {
        return session.texts(AROUND_POLICIES);
    }

    /** The statements are one transaction. TRUNCATE would ignore policies, and a trigger would run as the owner. */
    private static void grant(AdminSession session, String database, ExtraLogin login) throws IOException, InterruptedException {
        String name = ExtraLogin.role(database, login.name());
        String role = AdminSession.identifier(name);
        List<String> owners = List.of(Definition.owner(database), Definition.login(database, 0), Definition.login(database, 1));
        List<String> roles =
                List.of(name, Definition.login(database, login.name(), 0), Definition.login(database, login.name(), 1));
        List<String> statements = new ArrayList<>(List.of(disowning(session, database, roles),
                "grant connect on database " + AdminSession.identifier(database) + " to " + role));
        if (login.access() != LoginApi.Access.GRANTED) {
            boolean writes = login.access() == LoginApi.Access.WRITE;
            String onTables = writes ? "select, insert, update, delete" : "select";
            String onSequences = writes ? "select, usage" : "select";
            session.texts(ON_PRESENT_OBJECTS, owners, onSequences, onTables)
                    .forEach(each -> statements.add(each + " to " + role));
            Stream.of("usage on schemas", onTables + " on tables", onSequences + " on sequences").forEach(rights ->
                    statements.add("alter default privileges for role " + list(owners) + " grant " + rights + " to " + role));
        }
        statements.add("comment on role " + role + " is " + AdminSession.literal(login.id()));
        session.execute(String.join("; ", statements));
    }

    /** The owner gets their objects, but their code must not get its rights. Their grants and their own policies go. */
    private static String disowning(AdminSession session, String database, List<String> roles)
            throws IOException, InterruptedException {
        return String.join("", session.texts(AS_INVOKER, roles)) + "reassign owned by " + list(roles) + " to "
                + AdminSession.identifier(Definition.owner(database)) + "; drop owned by " + list(roles);
    }

    private static List<String> removedRoles(AdminSession session, Definition definition)
            throws IOException, InterruptedException {
        String name = definition.name();
        List<String> wanted = definition.options().logins().stream().map(ExtraLogin::name).flatMap(login -> Stream.of(
                ExtraLogin.role(name, login), Definition.login(name, login, 0), Definition.login(name, login, 1))).toList();
        return session.texts(ROLES + " and rolname <> all (?)", name, wanted);
    }

    private static String list(List<String> roles) {
        return roles.stream().map(AdminSession::identifier).collect(Collectors.joining(", "));
    }
}
