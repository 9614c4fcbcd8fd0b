package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.database.engine.Installations;
import io.lazuli.database.engine.TestPostgres;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lazuli database import} and {@code export}, from the database {@code old} to the database {@code shop}. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.QUERIES)
class DatabaseImportTest {

    private static final String CONTENT = """
            select concat_ws(' ', (select md5(string_agg(i::text, '' order by id)) from items i), (table total), twice(2),
                (select last_value from items_id_seq),
                (select string_agg(lo_get(oid)::text, '') from pg_largeobject_metadata))""";
    private static final String BEGINNING = "--\n-- PostgreSQL database dump\n--\n";
    private static final String END = "-- PostgreSQL database dump complete\n";
    private static final String TENANTS = """
            CREATE TABLE public.invoices AS SELECT n AS id, n % 3 AS tenant FROM generate_series(1, 30) n;
            ALTER TABLE public.invoices OWNER TO app_owner;
            ALTER TABLE public.invoices ENABLE ROW LEVEL SECURITY;
            CREATE POLICY own ON public.invoices TO auditor, "App, ""a""=b" USING (tenant = current_setting('app.tenant')::int);
            GRANT SELECT, UPDATE (id) ON TABLE public.invoices TO "App, ""a""=b", auditor;
            ALTER DEFAULT PRIVILEGES FOR ROLE app_owner IN SCHEMA public GRANT INSERT ON TABLES TO "App, ""a""=b";
            """;

    @AutoClose
    private static TestCloud cloud;
    @AutoClose
    private static Connection old;
    @AutoClose
    private static Connection shop;
    private static String oldUrl;
    private static Path pgDump;

    @TempDir
    private Path files;

    @BeforeAll
    static void start() throws SQLException {
        cloud = TestCloud.start(1);
        JsonNode login = create("old");
        oldUrl = login.path("url").asText();
        old = DriverManager.getConnection(login.path("jdbcUrl").asText());
        shop = DriverManager.getConnection(create("shop").path("jdbcUrl").asText());
        Installations installed = TestPostgres.INSTALLED;
        pgDump = installed.program(installed.majorVersions().getLast(), "pg_dump").orElseThrow();
        ask(old, """
                create extension citext;
                create table items (id serial primary key, name citext, parent int references items);
                insert into items (name) select md5(i::text) from generate_series(1, 500) i;
                insert into items (name, parent) values (E'\\\\.\\n\\\\! é;''\\t', 1), ('', 1), (null, 1);
                create materialized view total as select count(*) from items;
                create policy mine on items to old_owner using (true);
                alter table items enable row level security;
                grant select on items to old_b;
                select lo_from_bytea(0, 'large');
                alter database old set work_mem = '5MB';
                create function twice(n int) returns int begin atomic select n * 2; end""");
    }

    @BeforeEach
    void empty() throws SQLException {
        ask(shop, "drop owned by shop_owner; alter database shop reset all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Fp --clean", "-Fp -Z1 --create --clean --if-exists --inserts", "-Fc", "-Ft", "-Fd",
        "-Fp --encoding=LATIN1 --use-set-session-authorization --column-inserts --rows-per-insert=7"})
    void eachFormatBringsTheSameContent(String options) throws Exception {
        JsonNode imported = lazuli("import", "shop", dump(options).toString(), "--json").json();
        assertEquals(503, imported.path("rows").asInt());
        assertTrue(imported.path("notes").toString().contains("old_b"), imported::toString);
        assertEquals(ask(old, CONTENT), ask(shop, CONTENT));
        assertEquals("{shop_owner} shop_owner", ask(shop, "select roles::text || ' ' || tableowner from pg_policies"
                + " natural join pg_tables"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Fp", "-Fp -Z1", "-Fc", "-Ft", "-Fd"})
    void aDumpThatIsCutOffLeavesNothing(String options) throws Exception {
        Path dump = dump(options);
        try (Stream<Path> all = Files.walk(dump)) {
            Path cut = all.filter(file -> Files.isRegularFile(file) && file.toFile().length() > 9_000)
                    .filter(file -> !file.endsWith("toc.dat")).findFirst().orElseThrow();
            Files.write(cut, Arrays.copyOf(Files.readAllBytes(cut), (int) Files.size(cut) * 2 / 3));
        }
        assertNothingImported("cut off", dump);
    }

    @Test
    void aDirectoryBringsNoFileFromOutside() throws Exception {
        Path dump = dump("-Fd -Z0");
        Path outside = Files.writeString(files.resolve("outside"), "private");
        Path list;
        try (Stream<Path> all = Files.list(dump)) {
            list = all.filter(file -> file.toString().endsWith(".toc")).findAny().orElseThrow();
        }
        String[] oidAndName = Files.readString(list).strip().split(" ");
        for (String name : List.of("..//outside", "../".repeat(100) + outside, "../".repeat(300) + outside)) {
            Files.writeString(list, oidAndName[0] + " " + name + "\n");
            assertNothingImported("pg_restore: error: could not", dump);
        }
        Files.writeString(list, String.join(" ", oidAndName) + "\n");
        Files.delete(dump.resolve(oidAndName[1]));
        Files.createSymbolicLink(dump.resolve(oidAndName[1]), outside);
        assertNothingImported(oidAndName[1] + " is a symbolic link", dump);
    }

    @Test
    void theServerReadsDatesInTheGivenOrder() throws Exception {
        Path file = Files.writeString(files.resolve("times.csv"), "at;n\n01.02.2026 10:30;1\n01/02/26;2\n");
        lazuli("import", "shop", file.toString(), "--type", "at=timestamp", "--dates", "dmy");
        assertEquals("2026-02-01 10:30:00,2026-02-01 00:00:00",
                ask(shop, "select string_agg(at::text, ',' order by n) from times"));
    }

    @Test
    void anArchiveOfALaterVersionTellsWhatToInstall() throws Exception {
        byte[] archive = Files.readAllBytes(dump("-Fc"));
        archive["PGDMP".length()]++;
        assertNothingImported("postgresql-client", Files.write(files.resolve("later"), archive));
    }

    @Test
    void whatOnlyAnotherServerCanApplyIsLeftOutAndNamed() throws Exception {
        Output output = lazuli("import", "shop", script("""
                SET future_timeout = 0;
                CREATE DATABASE app WITH TEMPLATE = template0 LOCALE = 'de_DE.UTF-8';
                \\connect app
                ALTER ROLE shop_a PASSWORD 'secret';
                CREATE SCHEMA public;
                COMMENT ON EXTENSION plpgsql IS 'a';
                CREATE EXTENSION IF NOT EXISTS not_installed;
                SET default_tablespace = fast;
                CREATE TABLE public.t (n int PRIMARY KEY REFERENCES public.t);
                ALTER TABLE public.t OWNER TO postgres;
                ALTER TABLE public.t DISABLE TRIGGER ALL;
                SET standard_conforming_strings = off;
                INSERT INTO public.t VALUES (length('\\';'));
                GRANT SELECT ON TABLE public.t TO PUBLIC;
                ALTER DEFAULT PRIVILEGES FOR ROLE postgres GRANT ALL ON TABLES TO web;
                """).toString());
        for (String told : List.of("future_timeout", "de_DE", "ALTER ROLE", "plpgsql", "not_installed", "fast", "OWNER", "web")) {
            assertTrue(output.error().contains(told), told + " in " + output);
        }
        assertFalse(output.error().contains("secret"));
        assertEquals("2", ask(shop, "select n from t where has_table_privilege('public', 't', 'select')"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Fp --create", "-Fc"})
    void aDumpsSynchronousCommitIsLeftOutAndNamed(String options) throws Exception {
        ask(old, "alter database old set synchronous_commit = off");
        Path dump = dump(options);
        ask(old, "alter database old reset synchronous_commit");
        Output output = lazuli("import", "shop", dump.toString());
        assertTrue(output.error().contains("Left out: synchronous_commit"), output::toString);
        assertFalse(output.error().contains("locale"), output::toString);
        assertEquals("{work_mem=5MB}", ask(shop, "select setconfig from pg_db_role_setting where setrole = 0"));
    }

    @Test
    void noScriptWeakensTheCommitOfItsImport() throws Exception {
        lazuli("import", "shop", script("""
                CREATE TABLE t (at_commit text);
                CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
                    AS $$ BEGIN UPDATE t SET at_commit = current_setting('synchronous_commit'); RETURN NULL; END $$;
                CREATE CONSTRAINT TRIGGER note AFTER INSERT ON t INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION note();
                DO $$ BEGIN SET synchronous_commit = off; END $$;
                INSERT INTO t VALUES ('');
                """).toString());
        assertEquals("on", ask(shop, "table t"));
    }

    @Test
    void anImportTellsWhereRowLevelSecurityDoesNotBindTheOwner() throws Exception {
        String told = lazuli("import", "shop", script(TENANTS + """
                CREATE TABLE public.forced ();
                ALTER TABLE public.forced ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                CREATE VIEW public.direct AS TABLE public.invoices;
                CREATE MATERIALIZED VIEW public.indirect AS TABLE public.direct;
                CREATE VIEW public.invoking WITH (security_invoker) AS TABLE public.invoices;
                """).toString()).error();
        for (String part : List.of("their policies:\n  public.invoices\nGive", "login add shop LOGIN", "FORCE ROW LEVEL SECURITY",
                "read them:\n  public.direct\n  public.indirect\nRevoke", "Left out: Policies", "\n  \"App, \"\"a\"\"=b\"\n")) {
            assertTrue(told.contains(part), part + " in " + told);
        }
    }

    @Test
    void aMappedLoginHasTheDumpsGrantsAndPoliciesAlsoAfterAnExport() throws Exception {
        Path dump = script(TENANTS);
        assertRefused("lazuli database login add shop app", "import", "shop", dump.toString(), "--role", "a=app");
        String told;
        try (Connection app = addLogin("app", "granted"); Connection next = addLogin("next", "granted")) {
            told = lazuli("import", "shop", dump.toString(), "--role", "App, \"a\"=b=app", "--role", "typo=app").error();
            assertTenant(app);
            for (String name : List.of("shop.sql", "shop.dump")) {
                lazuli("export", "shop", files.resolve(name).toString());
            }
            for (String name : List.of("shop.sql", "shop.dump")) {
                empty();
                lazuli("import", "shop", files.resolve(name).toString(), "--role", "shop.app=next");
                assertTenant(next);
                assertThrows(SQLException.class, () -> ask(app, "table invoices"));
            }
            empty();
            lazuli("import", "shop", files.resolve("shop.dump").toString());
            assertTenant(app);
        }
        for (String part : List.of("names \"typo\"", "\n  \"auditor\"\n", "must use the login app,")) {
            assertTrue(told.contains(part), part + " in " + told);
        }
    }

    @Test
    void anExtensionOnTheCloudsListIsCreatedAndAnotherNamesTheCommand() throws Exception {
        String told = lazuli("import", "shop", script("""
                CREATE EXTENSION IF NOT EXISTS pg_stat_statements WITH SCHEMA public;
                CREATE EXTENSION IF NOT EXISTS dblink WITH SCHEMA public;
                COPY pg_catalog.pg_description (description) FROM stdin;
                \\.
                """).toString()).error();
        assertTrue(told.contains("'lazuli database extension add NAME':\n  CREATE EXTENSION IF NOT EXISTS dblink"), told);
        assertEquals("pg_stat_statements", ask(shop, "select string_agg(extname, ',') from pg_extension where oid >= 16384"));
    }

    @Test
    void aFunctionThatNamesUnaccentWithoutItsSchemaIsImported() throws Exception {
        // Later versions build indexes with a fixed path.
        String index = shop.getMetaData().getDatabaseMajorVersion() < 17 ? "CREATE INDEX ON public.t (public.bare(name));" : "";
        Output output = lazuli("import", "shop", script("""
                SELECT pg_catalog.set_config('search_path', '', false);
                SET check_function_bodies = false;
                CREATE EXTENSION unaccent WITH SCHEMA public;
                CREATE FUNCTION public.bare(text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT unaccent('unaccent', $1) $$;
                CREATE TABLE public.t (name text, bare text GENERATED ALWAYS AS (public.bare(name)) STORED);
                COPY public.t (name) FROM stdin;
                é
                \\.
                INSERT INTO public.t VALUES ('ü');
                %s
                CREATE TABLE public.path AS SELECT current_schemas(false);
                """.formatted(index)).toString());
        assertFalse(output.error().contains("ANALYZE"), output::toString);
        assertEquals("eu{}", ask(shop, "select string_agg(bare, '' order by bare) || (table path)::text from t"));
    }

    @Test
    void aFailureNamesItsLineAndUndoesAlsoWhatTheScriptHasCommitted() throws Exception {
        String start = "BEGIN; CREATE TABLE t (n int); COMMIT;\n";
        assertNothingImported("line 7 (COPY t", script(start + "COPY t FROM stdin;\n1\nx\n\\.\n"));
        assertNothingImported("line 6 (INSERT", script(start + "INSERT INTO t VALUES (1);\nINSERT INTO t VALUES (1 / 0);\n"));
        assertNothingImported("line 5 (\\! touch", script(start + "\\! touch " + files.resolve("ran") + "\n"));
        assertFalse(Files.exists(files.resolve("ran")));
        assertRefused("shop may have got data", "import", "shop", script(start + "SELEC;").toString(), "--no-transaction");
        assertEquals("0", ask(shop, "select count(*) from t"));
    }

    @Test
    void aSpreadsheetsFileBecomesANewTable() throws Exception {
        Path file = Files.writeString(files.resolve("Orders 2026.csv"),
                "Nr.;PLZ;Größe (m);Notiz;Tag\r\n"
                        + "1;01067;1.234,50;\"a\r\n\\.\t€\";31.12.2026\r\n2;80331;;\"\";\r\n3;;2\r\n\r\n",
                Charset.forName("windows-1252"));
        Output output = lazuli("import", "shop", file.toString());
        assertEquals("""
                Imported 3 rows into the new table orders_2026:
                  nr bigint
                  plz text
                  größe_m numeric
                  notiz text
                  tag date
                """, output.text());
        assertTrue(output.error().contains("Windows-1252") && output.error().contains("line 5"), output::toString);
        assertEquals("(1,01067,1234.50,\"a\r\n\\\\.\t€\",2026-12-31)(2,80331,,\"\",)(3,,2,,)Nr.", ask(shop,
                "select string_agg(o::text, '' order by nr) || col_description('orders_2026'::regclass, 1) from orders_2026 o"));
        assertRefused("exists already", "import", "shop", file.toString());
        assertRefused("in row 1, column notiz", "import", "shop", file.toString(), "--table", "b", "--type", "Notiz=int");
        Path packed = files.resolve("packed");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
            Files.copy(file, out);
        }
        assertEquals("public.b", lazuli("import", "shop", packed.toString(), "--table", "public.B", "--json").json()
                .path("table").asText());
    }

    @Test
    void anExportIsPrivateReplacesNothingUnaskedAndCanBeImported() throws Exception {
        Path file = files.resolve("old.dump");
        lazuli("export", "old", file.toString());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertRefused("--force", "export", "old", file.toString());
        lazuli("import", "shop", file.toString());
        assertEquals("work_mem\n5MB\n", lazuli("query", "shop", "show work_mem", "--csv").text());
        Path script = Files.writeString(files.resolve("shop.sql"), "former");
        lazuli("export", "shop", script.toString(), "--force");
        assertTrue(Files.readString(script).startsWith(BEGINNING));
        empty();
        lazuli("import", "shop", script.toString());
        assertEquals(ask(old, CONTENT), ask(shop, CONTENT));
    }

    @Test
    void rowsThatAPolicyHidesFailTheExportAndLeaveTheFormerFile() throws Exception {
        ask(shop, "create table hidden as select 1; alter table hidden enable row level security, force row level security");
        Path file = Files.writeString(files.resolve("shop.dump"), "former");
        assertRefused("the table \"hidden\" forces row-level security", "export", "shop", file.toString(), "--force");
        assertEquals("former", Files.readString(file));
        assertEquals(List.of("shop.dump"), List.of(files.toFile().list()));
    }

    @Test
    void aLargeObjectOfAnotherLoginFailsTheExportUntilItIsGranted() throws Exception {
        String file = files.resolve("shop.dump").toString();
        try (Connection writer = addLogin("writer", "granted")) {
            String object = ask(writer, "select lo_from_bytea(0, 'large')");
            try {
                assertRefused("GRANT SELECT on it to \"shop_owner\"", "export", "shop", file);
                ask(writer, "grant select on large object " + object + " to shop_owner");
                lazuli("export", "shop", file);
            } finally {
                ask(writer, "select lo_unlink(" + object + ")");
            }
        }
    }

    private static JsonNode create(String name) {
        cloud.command("database", "create", name);
        return cloud.command("database", "password", name, "--json").json();
    }

    private static Connection addLogin(String name, String access) throws SQLException {
        return DriverManager.getConnection(
                lazuli("login", "add", "shop", name, "--access", access, "--json").json().path("jdbcUrl").asText());
    }

    /** The login has the rights of {@link #TENANTS}, and no others. */
    private static void assertTenant(Connection login) throws SQLException {
        ask(login, "set app.tenant = 1");
        assertEquals("10", ask(login, "select count(*) from invoices"));
        ask(shop, "create table later ()");
        assertEquals("invoices SELECT, later INSERT", ask(login, "select string_agg(table_name || ' ' || privilege_type, ', '"
                + " order by table_name) from information_schema.table_privileges where grantee = current_user"));
        ask(login, "update invoices set id = id");
        ask(shop, "drop table later");
    }

    /** Its name does not tell its format. */
    private Path dump(String options) throws IOException, InterruptedException {
        Path file = files.resolve("saved");
        ProcessBuilder program = new ProcessBuilder(pgDump.toString(), "--dbname=" + oldUrl, "--file=" + file).inheritIO();
        program.command().addAll(List.of(options.split(" ")));
        assertEquals(0, program.start().waitFor());
        return file;
    }

    private Path script(String statements) throws IOException {
        return Files.writeString(files.resolve("script"), BEGINNING + statements + END);
    }

    /** Returns the first value of the first result, if there is one. */
    private static String ask(Connection database, String sql) throws SQLException {
        try (Statement statement = database.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : "";
        }
    }

    private static Output run(String... arguments) {
        return cloud.run(Map.of("PATH", pgDump.getParent().toString()),
                Stream.concat(Stream.of("database"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static Output lazuli(String... arguments) {
        Output output = run(arguments);
        assertEquals(0, output.status(), output::toString);
        return output;
    }

    private static void assertRefused(String reason, String... arguments) {
        Output refused = run(arguments);
        assertTrue(refused.status() == 1 && refused.error().contains(reason), refused::toString);
    }

    private static void assertNothingImported(String reason, Path file) throws SQLException {
        assertRefused(reason, "import", "shop", file.toString());
        assertEquals("0", ask(shop, "select count(*) from pg_class where relowner = 'shop_owner'::regrole"));
    }
}
