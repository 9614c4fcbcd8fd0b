package io.lazuli.database.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.LoginApi.Access;
import io.lazuli.database.model.DatabaseLocale;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerFacts;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real server, whose database has the default locale. Each test begins without other options. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.POSTGRES)
class OptionsTest {

    private static final DatabaseOptions UNICODE = DatabaseOptions.NONE.withLocale(DatabaseLocale.UNICODE);
    private static final String LETTERS = """
            select 'MÜLLER' ilike '%müller%' and lower('ÉMILE') = 'émile' and 'Müller'::citext = 'MÜLLER'::citext
               and 'Москва' % 'Москва' and to_tsvector('german', 'ÄPFEL') @@ plainto_tsquery('german', 'äpfel')
               and 'ü' ~ '\\w'""";
    private static final String ORDER = "select string_agg(w, ' ' order by w) from unnest(array['z', 'ä', 'B', 'a']) w";

    private static Copies copies;
    private static Copies.Copy copy;
    private static Path nodeDirectory;
    private static int timeline = 2;

    @BeforeAll
    static void create(@TempDir Path directory) throws Exception {
        nodeDirectory = directory;
        copies = new Copies(directory);
        copy = start("a", UNICODE);
    }

    private static Copies.Copy start(String name, DatabaseOptions options) throws Exception {
        Copies.Copy made = copies.add(name, "max-connections = 10");
        made.server().tune(Copies.definition(Copies.PASSWORD).with(options));
        made.server().initialize();
        made.promote(timeline);
        made.sql("create extension citext; create extension pg_trgm");
        return made;
    }

    @BeforeEach
    void reset() throws Exception {
        copy.configure(UNICODE);
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    private static void refused(String sqlState, Callable<?> attempt) {
        assertEquals(sqlState, assertThrows(SQLException.class, attempt::call).getSQLState());
    }

    private static void restart(DatabaseOptions options) throws Exception {
        copy.server().tune(Copies.definition(Copies.PASSWORD).with(options));
        copy.fence();
        copy.server().promote(++timeline, Copies.ALONE);
        copy.configure(options);
    }

    @Test
    void newDatabaseKnowsAllLettersAndSortsByCodePoint() throws Exception {
        assertEquals("t", copy.sql(LETTERS));
        assertEquals("B a z ä", copy.sql(ORDER));
    }

    @Test
    void languageDecidesTheOrderAndAChangedLibraryNamesItsIndexesUntilTheyAreRebuilt() throws Exception {
        Copies.Copy german = start("german", DatabaseOptions.NONE.withLocale("de-DE"));
        assertEquals("t", german.sql(LETTERS));
        assertEquals("a ä B z", german.sql(ORDER));
        german.sql("create table t (n int primary key, w text unique); create index lowered on t (lower(w))");
        String versions = german.awaitCheckup(seen -> seen.facts().areKnown()).facts().localeVersions();
        assertTrue(versions.contains("ICU "), versions);
        assertEquals(List.of(), german.probe().facts().staleIndexes());

        german.admin("comment on database postgres is 'Indexes are built with glibc 2.17, ICU 1 from file 0 on'");
        german.awaitCheckup(seen -> seen.facts().staleIndexes().equals(List.of("public.lowered", "public.t_w_key")));
        german.probe();
        german.sql("reindex index lowered");
        german.awaitCheckup(seen -> seen.facts().staleIndexes().equals(List.of("public.t_w_key")));
        german.server().kill();
    }

    @Test
    void ownerCreatesExactlyTheListedExtensions() throws Exception {
        copy.sql("create extension pg_stat_statements; comment on extension pg_stat_statements is 'mine'");
        copy.awaitCheckup(seen -> seen.facts().extensions().contains("pg_stat_statements"));
        refused("42501", () -> copy.sql("create extension earthdistance cascade"));
        copy.configure(UNICODE.withAllowedExtensions(List.of("earthdistance")));
        copy.sql("drop extension pg_stat_statements; create extension earthdistance cascade; drop extension cube cascade");
        refused("42501", () -> copy.sql("create extension pg_stat_statements"));
        refused("42501", () -> copy.sql("create extension dblink"));
    }

    private static ExtraLogin login(String name, Access access, String id) {
        return new ExtraLogin(name, access, id, Copies.definition(Copies.PASSWORD).verifiers());
    }

    private static void giveLogins(ExtraLogin... logins) throws Exception {
        copy.configure(UNICODE.withLogins(List.of(logins)));
        copy.awaitCheckup(seen -> seen.facts().grantedLogins().equals(Stream.of(logins).map(ExtraLogin::id).sorted().toList()));
    }

    private static String as(String login, String statements) throws SQLException {
        String user = Definition.login(Copies.DATABASE, login, 1);
        try (Connection connection = copy.connect(Copies.DATABASE, user, Copies.PASSWORD)) {
            return Copies.run(connection, statements);
        }
    }

    @Test
    void loginsHaveTheirRightsOnPresentAndFutureTablesAndPoliciesBindThem() throws Exception {
        copy.sql("create table early (id serial, tenant int); insert into early (tenant) values (1), (2)");
        giveLogins(login("bi", Access.READ, "1"), login("app", Access.WRITE, "2"), login("few", Access.GRANTED, "3"));
        copy.sql("set role none; create schema later; create table later.t (id serial); insert into later.t default values");
        for (String table : List.of("early", "later.t")) {
            as("app", "insert into " + table + " default values");
            assertEquals("t", as("bi", "select count(*) > 1 from " + table));
            refused("42501", () -> as("bi", "delete from " + table));
            refused("42501", () -> as("app", "truncate " + table));
            refused("42501", () -> as("few", "table " + table));
        }
        for (String login : List.of("bi", "app", "few")) {
            refused("42501", () -> as(login, "select rolpassword from pg_authid"));
            refused("42501", () -> as(login, "create table mine (n int)"));
            refused("42501", () -> as(login, "set role \"" + Definition.owner(Copies.DATABASE) + "\""));
        }
        copy.sql("""
                alter table early enable row level security; grant select on early to "my-shop.few";
                create policy one on early to "my-shop.app", "my-shop.few" using (tenant = 1);
                revoke select on early from "my-shop.bi\"""");
        assertEquals("1", as("app", "select count(*) from early"));
        assertEquals("1", as("few", "select count(*) from early"));
        copy.sql("create view all_rows as table early; create view own_rows with (security_invoker) as table early");
        copy.awaitCheckup(seen -> seen.facts().waysAroundPolicies().equals(List.of("public.all_rows")));
        refused("42501", () -> as("bi", "table early"));
        copy.sql("grant create on schema public to \"my-shop.few\"");
        as("few", "create function who() returns name security definer return current_user");

        // The login that is made again must not keep the rights of the former one.
        giveLogins(login("app", Access.READ, "4"));
        refused("42501", () -> as("app", "insert into later.t default values"));
        refused("28P01", () -> as("few", "select 1"));
        assertEquals("my-shop.app", as("app", "select who()"));
        giveLogins();
        assertEquals("0", copy.sql("select count(*) from pg_roles where rolname like 'my-shop.%'"));
    }

    private static String in(String database, String statements) throws SQLException {
        try (Connection connection = copy.connect(database, Definition.login(Copies.DATABASE, 0), Copies.PASSWORD)) {
            return Copies.run(connection, statements);
        }
    }

    @Test
    void scratchDatabasesCountForTheSizeAndOpenNothingElse() throws Exception {
        refused("42501", () -> copy.sql("create database test_shop"));
        Usage usage = new Usage(new CopyFiles(copy.directory(), null));
        copy.configure(UNICODE.withScratch(true));
        long before = usage.measureSizeBytes();
        in(Definition.SCRATCH_ENTRY, "create database test_shop template template0");
        assertTrue(usage.measureSizeBytes() > before + (5 << 20));
        assertEquals("émile", in("test_shop", "select lower('ÉMILE'); create table t (n int)"));
        refused("42501", () -> in("test_shop", "select pg_cancel_backend(pg_backend_pid())"));
        for (String closed : List.of("postgres", "template0", "template1")) {
            refused("28000", () -> in(closed, "select 1"));
        }
        refused("42809", () -> in("test_shop", "drop database \"my-shop\""));

        copy.configure(UNICODE);
        copy.awaitCheckup(seen -> uncheckedSql("select count(*) from pg_database").equals("4"));
        copy.admin("create database rescue");
        copy.probe();
        copy.probe();
        copy.admin("drop database rescue");
        refused("42501", () -> copy.sql("create database test_shop"));
    }

    @Test
    void databaseThatItsOwnerHasClosedOrRenamedComesBack() throws Exception {
        copy.configure(UNICODE.withScratch(true));
        in(Definition.SCRATCH_ENTRY, "alter database \"my-shop\" allow_connections false");
        copy.admin("select pg_terminate_backend(pid) from pg_stat_activity where datname = 'my-shop'");
        in(Definition.SCRATCH_ENTRY, "alter database \"my-shop\" rename to gone");
        copy.awaitCheckup(seen -> {
            assertFalse(seen.isUnfit(), seen::toString);
            return uncheckedSql("select 'Müller'::citext").equals("Müller");
        });
    }

    private static String uncheckedSql(String statement) {
        try {
            return copy.sql(statement);
        } catch (SQLException e) {
            return e.toString();
        }
    }

    @Test
    void settingsApplyAndAValueWithWhichTheServerDoesNotStartIsRefused() throws Exception {
        DatabaseOptions good = UNICODE.withSettings(Map.of("max_connections", "30", "work_mem", "9MB"), "");
        copy.configure(good);
        assertEquals("9MB", copy.sql("show work_mem"));
        restart(good);
        copy.awaitCheckup(seen -> seen.facts().maxConnections() == 30 && seen.refusal().isEmpty());

        restart(UNICODE.withSettings(Map.of("max_connections", "30", "shared_buffers", "15TB"), ""));
        ServerHealth refused = copy.server().checkup();
        assertTrue(refused.refusal().orElseThrow().reason().contains("FATAL"), refused::toString);
        assertEquals(Map.of("max_connections", "30"), refused.started().values());
        restart(UNICODE);
        assertEquals(Optional.empty(), copy.server().checkup().refusal());
    }

    @Test
    void logHasTheStatementsOfUsersAndNoneOfTheCloud() throws Exception {
        copy.configure(UNICODE.withSettings(Map.of("log_min_duration_statement", "0ms"), "")
                .withLogins(List.of(login("logged", Access.READ, "5"))));
        assertFalse(copy.server().cancelledWaits().mayInclude(1));
        assertThrows(SQLException.class, () -> copy.admin("select 'of the cloud'::int"));
        copy.sql("select 'first\n2030-01-01 00:00:00.000 UTC lazuli_admin [1] LOG:  second'");
        Copies.await(() -> copy.server().log(100).stream().anyMatch(entry -> entry.matches("(?s).*first\n\t.*second'")));
        String shown = String.join("\n", copy.server().log(2_000));
        assertFalse(shown.matches("(?s).*(of the cloud|marker|lazuli.generation).*"), shown);
        assertFalse(Files.readString(copy.directory().resolve("server.log")).contains("SCRAM-SHA-256$"));
    }

    @Test
    void probeTellsTheVersionAndWhatMakesCommitsWeak() throws Exception {
        copy.sql("alter database \"my-shop\" set synchronous_commit = 'LOCAL'");
        ServerFacts facts = copy.awaitCheckup(seen -> !seen.facts().weakCommits().isEmpty()).facts();
        copy.sql("alter database \"my-shop\" reset synchronous_commit");
        assertEquals(List.of("ALTER DATABASE \"my-shop\" SET synchronous_commit = LOCAL"), facts.weakCommits());
        assertTrue(copy.sql("show server_version").startsWith(facts.version()) && facts.version().contains("."));
    }

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void serverSeesNoOtherDataOfItsNodeAndCannotChangeItsCopy() throws Exception {
        Path key = Files.writeString(nodeDirectory.resolve("master.key"), "secret");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertTrue(copy.awaitCheckup(seen -> seen.facts().areKnown()).facts().sandboxed());
        for (String file : List.of(key.toString(), "/proc/" + ProcessHandle.current().pid() + "/root" + key)) {
            refused("58P01", () -> copy.admin("select pg_read_file(" + AdminSession.literal(file) + ")"));
        }
        assertThrows(SQLException.class, () -> copy.admin(
                "copy (select) to " + AdminSession.literal(copy.directory().resolve("hba.conf").toString())));
        assertEquals(Long.toString(copy.server().pid()),
                Files.readAllLines(copy.directory().resolve("data/postmaster.pid")).getFirst());
    }
}
