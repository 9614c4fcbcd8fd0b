package io.lazuli.cli.importing;

import io.lazuli.api.database.LoginApi;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Tells where the policies of a database do not hold, because the login that an application gets by default owns all. */
final class RowSecurity {

    private static final String TABLES = """
            select oid from pg_class where relrowsecurity and not relforcerowsecurity and pg_has_role(relowner, 'usage')""";
    private static final String VIEWS = """
            with recursive reading (oid) as (%s
                union select ev_class from reading
                join pg_depend on refobjid = reading.oid and refclassid = 'pg_class'::regclass
                join pg_rewrite on pg_rewrite.oid = objid and classid = 'pg_rewrite'::regclass and ev_type = '1')
            select oid from reading join pg_class using (oid) where relkind in ('v', 'm') and (select option_value::boolean
                from pg_options_to_table(reloptions) where option_name = 'security_invoker') is not true""".formatted(TABLES);

    private RowSecurity() {}

    static List<String> notes(Target target, String database, RoleMap map) throws SQLException {
        String logins = map.logins().values().stream().map(LoginApi.ExtraLogin::name).distinct()
                .collect(Collectors.joining(" or "));
        String remedy = logins.isEmpty() ? "Give the application a login that owns nothing: run "
                + RoleMap.addCommand(database, "LOGIN") + " and import with --role DUMPED=LOGIN, or add one with --access write."
                : "The application must use the login " + logins + ", which the policies bind.";
        List<String> notes = new ArrayList<>();
        add(notes, target, TABLES, "Row-level security does not bind the owner's login in these tables, because it owns them"
                + " and they do not force their policies", remedy + "\nOr run ALTER TABLE name FORCE ROW LEVEL SECURITY.");
        add(notes, target, VIEWS, "These views read such tables as the owner, so they bypass the policies for each login that"
                + " may read them", "Revoke that right. Or, for a plain view, run ALTER VIEW name SET (security_invoker).");
        return notes;
    }

    private static void add(List<String> notes, Target target, String oids, String heading, String remedy) throws SQLException {
        long count = Long.parseLong(target.ask("select count(*) from (" + oids + ") found").getFirst());
        if (count > 0) {
            List<String> names = target.ask("select (pg_identify_object('pg_class'::regclass, oid, 0)).identity from (" + oids
                    + ") found order by 1 limit " + LeftOut.MAX_NAMES);
            notes.add(LeftOut.listing(heading, names, count) + "\n" + remedy);
        }
    }
}
