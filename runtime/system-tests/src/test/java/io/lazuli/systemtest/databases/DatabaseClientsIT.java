package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleDatabase;
import io.lazuli.role.WorkerRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Frameworks, drivers and tools use a database with nothing but what their deployment gives them. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.POSTGRES)
class DatabaseClientsIT {

    /** The job {@code shell} runs its argument. */
    private static final String TOOLS = """
            databases = [shop]
            before-update = [migrate]
            roles.migrate { kind = job, class = "%1$s" }
            roles.inside { kind = worker, class = "%1$s", isolation = node }
            roles.shell { kind = job, command = [sh, -ec], overlap = true, settings.PATH = "%2$s:/usr/bin:/bin" }
            """;
    private static final String LEGACY = """
            create role alice; create role bob;
            create extension citext;
            create schema legacy authorization alice;
            create table legacy.people (id int generated always as identity primary key, mail citext unique);
            alter table legacy.people owner to alice;
            grant select on legacy.people to bob;
            create view known as select * from legacy.people;
            alter view known owner to bob;
            insert into legacy.people (mail) select 'Person' || n from generate_series(1, 1000) n;
            """;

    @TempDir
    static Path files;
    private static TestCloud cloud;
    private static String tools;

    /** Leaves a row, and fails to keep its password to itself. */
    public static final class Visit implements WorkerRole {
        @Override
        public void run(RoleContext context) throws SQLException {
            RoleDatabase shop = context.database("shop");
            try (Connection connection = shop.connect(); Statement statement = connection.createStatement()) {
                if (context.isJob()) {
                    statement.execute("create table if not exists visits (role text)");
                }
                statement.execute("insert into visits values ('" + context.role() + "')");
            }
            context.logger().log(System.Logger.Level.INFO, "uses " + shop.password() + " in " + context.setting("DATABASE_URL"));
            if (!context.isJob()) {
                context.stopped().toCompletableFuture().join();
            }
        }
    }

    @BeforeAll
    static void deploy() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1", "lazuli.fabric.accounts.report-interval = 100 ms");
        String orders = ClientPackages.springBoot(files).toString();
        assertRefused("or add --create-databases", "deploy", orders, "--key=databases=shop");
        cloud.command("deploy", orders, "--key=databases=shop", "--create-databases", "--set=JAVA_OPTS=-XX:TieredStopAtLevel=1",
                "--set=SPRING_DATASOURCE_HIKARI_MINIMUMIDLE=0");
        tools = ClientPackages.ofRole(files.resolve("tools.jar"), Visit.class,
                TOOLS.formatted(Visit.class.getName(), Path.of(ClientPrograms.ofPostgres("psql")).getParent())).toString();
        cloud.command("deploy", tools, "--min-ready=0");
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    private static void assertRefused(String cause, String... arguments) {
        Output output = cloud.run(arguments);
        assertTrue(output.status() != 0 && output.error().contains(cause), output.text() + output.error());
    }

    /** Returns the standard output of a script that runs as a job. */
    private static String shell(String script) throws IOException {
        Output output = cloud.run("run", "tools/shell", "--", "cd '" + files + "'; exec >printed; " + script);
        assertEquals(0, output.status(), output.text() + output.error());
        return Files.readString(files.resolve("printed")).strip();
    }

    /** Returns the login that has stored it. */
    private static String order(HttpClient http) {
        URI url = URI.create(cloud.gatewayEndpoint("node-1") + "/.lazuli/roles/orders/web/orders");
        HttpResponse<String> answer = http.sendAsync(HttpRequest.newBuilder(url).timeout(Await.PATIENCE)
                .POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString()).join();
        assertEquals(200, answer.statusCode(), answer.body());
        return answer.body();
    }

    @Test
    void springBootFailsNoRequestWhileItsPasswordIsRolled() throws IOException {
        List<String> logins = new ArrayList<>();
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            logins.add(order(http));
            cloud.command("database", "password", "shop", "--roll");
            assertRefused("orders", "database", "password", "shop", "--roll");
            Await.until("the new login stores the orders", () -> {
                logins.add(order(http));
                return logins.getLast().equals("shop_b");
            });
        }
        assertEquals("shop_a", logins.getFirst());
        assertEquals("password", cloud.command("history", "orders", "--json").json().at("/versions/1/cause").asText());
        assertEquals(logins.size() + "|shop_b\n1", shell("psql -XAt -c 'select count(*), session_user from orders'"
                + " -c 'select version from flyway_schema_history where success'"));
    }

    @Test
    void javaRolesAndMigrationsConnectAndTheirLogsHideThePassword() throws IOException {
        Supplier<String> logOfWorker = () -> cloud.admin().get("/deployments/tools/logs?instance=inside/0").toString();
        Await.until("the worker has connected", () -> logOfWorker.get().contains("uses "));
        assertEquals("inside\nmigrate", shell("psql -XAt -c 'select distinct role from visits order by 1'"));
        for (String log : List.of(logOfWorker.get(), cloud.command("run", "tools/migrate").error())) {
            assertTrue(log.contains("uses [hidden] in postgresql://shop_") && log.contains(":[hidden]@"), log);
        }
        assertTrue(cloud.command("run", "tools/shell", "--", "echo $SHOP_JDBC_URL").text().contains("password=[hidden]&"));
    }

    @Test
    @Needs(Prerequisite.NODE_JS)
    void nodePostgresWorksAndItsRowsOutliveItsDeployment() throws IOException, InterruptedException {
        Path folder = Path.of("js/database").toAbsolutePath();
        if (!Files.isDirectory(folder.resolve("node_modules/pg"))) {
            new ClientPrograms(files).run("npm", "install", "--prefix=" + folder, "--no-audit", "--no-fund", "--no-package-lock");
        }
        cloud.command("deploy", folder.toString(), "--name=notes");
        Output output = cloud.run("run", "notes/check");
        assertTrue(output.text().contains("all checks have passed"), output.text() + output.error());
        assertRefused("notes", "database", "delete", "shop", "--yes");
        cloud.command("rm", "notes", "--purge");
        assertEquals("1", shell("psql -XAt -c 'select count(*) from notes'"));
    }

    @Test
    void psqlCopiesRowsInAndOut() throws IOException {
        Path in = Files.write(files.resolve("in.csv"),
                IntStream.range(0, 50_000).mapToObj(number -> number + ",\"Grüße, \"\"" + number + "\"\"\"").toList());
        shell("psql -X -v ON_ERROR_STOP=1 -c 'create table copied (id int, name text)' -c '\\copy copied from in.csv csv'"
                + " -c '\\copy (select * from copied order by id) to out.csv csv'");
        assertEquals(-1, Files.mismatch(in, files.resolve("out.csv")));
    }

    @Test
    void aDumpWithOtherOwnersAndAnExtensionIsRestored() throws IOException, InterruptedException {
        Path dump = new ClientPrograms(files).dumpOfPlainServer(LEGACY);
        assertEquals("7\n1001\nshop_owner", shell("pg_restore --no-owner --no-acl --exit-on-error -j 2 -d $PGDATABASE '" + dump
                + "'; psql -XAtq -c \"select id from known where mail = 'PERSON7'\""
                + " -c 'insert into legacy.people default values returning id'"
                + " -c \"select tableowner from pg_tables where tablename = 'people'\""));
    }

    @Test
    void aBoundDatabaseStandsInForTheNameThatTheCodeKnows() {
        assertRefused("has no database 'spare'", "deploy", tools, "--name=bound", "--database=shop=spare", "--create-databases");
        assertRefused("databases are [shop]", "deploy", tools, "--name=bound", "--database=shpo=spare");
        assertRefused("NAME=DATABASE", "deploy", tools, "--name=bound", "--database=spare");
        cloud.command("database", "create", "spare");
        cloud.command("deploy", tools, "--name=bound", "--database=shop=spare", "--count=inside=0");
        assertEquals("role\nmigrate\n", cloud.command("database", "query", "spare", "table visits", "--csv").text());
        assertEquals("spare spare_a/spare spare_a/spare none", cloud.command("run", "bound/shell", "--",
                "echo $PGDATABASE $DATABASE_URL $SHOP_DATABASE_URL ${SPARE_DATABASE_URL:-none}").text()
                .replaceAll("postgresql://|:\\[hidden]@[^/]*", "").strip());
        assertRefused("deployments: bound;", "database", "delete", "spare", "--yes");
        assertTrue(cloud.command("config", "bound").text().matches("(?s).*database\\.shop +spare\n"));
        assertWarned("'spare'; --database shop=shop takes that back", "deploy", tools, "--name=bound", "--min-ready=0");

        String backup = files.resolve("backup").toString();
        cloud.command("backup", backup);
        cloud.command("rm", "bound", "--purge");
        cloud.command("restore", backup, "--deployment=bound");
        assertRefused("deployments: bound;", "database", "delete", "spare", "--yes");

        String token = cloud.command("token", "create", "own", "--role=operator", "--scope=deployment/bound").text().strip();
        assertRefused("does not use the database 'shop'", "set", "bound", "--database=shop=shop", "--token", token);
        assertWarned("'shop' now, and no longer to 'spare'", "set", "bound", "--database=shop=shop", "--min-ready=0");
        assertFalse(cloud.command("config", "bound").text().contains("database.shop"));
        assertRefused("does not use the database 'spare'", "set", "bound", "--database=shop=spare", "--token", token);
        assertWarned("'spare' now, and no longer to 'shop'", "rollback", "bound", "--min-ready=0");
        cloud.command("rm", "bound", "--purge");
        cloud.command("database", "delete", "spare", "--yes");
    }

    @Test
    void aDeploymentKeepsTheLoginThatItWasGivenAndFollowsOnlyItsPassword() {
        cloud.command("database", "create", "ledger");
        assertRefused("login add ledger app",
                "deploy", tools, "--name=clerk", "--database=shop=ledger.app", "--create-databases");
        cloud.command("deploy", tools, "--name=clerk", "--database=shop=ledger");
        cloud.command("database", "login", "add", "ledger", "app", "--access=write");
        cloud.command("database", "query", "ledger",
                "alter table visits enable row level security; create policy own on visits using (role = 'inside')");
        cloud.command("set", "clerk", "--database=shop=ledger.app", "--min-ready=0");
        awaitVisitAs("ledger.app.a");
        assertEquals("ledger.app.a|inside", cloud.command("run", "clerk/shell", "--",
                "psql -XAt $SHOP_DATABASE_URL -c 'select distinct session_user, role from visits'").text().strip());

        assertFalse(cloud.command("database", "password", "ledger", "--roll").text().contains("clerk"));
        assertWarned("leads to the login 'app' of the database 'ledger'", "rollback", "clerk", "--min-ready=0");
        String token = cloud.command("token", "create", "clerk", "--role=operator", "--scope=deployment/clerk").text().strip();
        assertRefused("does not use the database 'shop'", "set", "clerk", "--database=shop=shop", "--token", token);
        assertRefused("does not use the owner's login", "set", "clerk", "--key=databases=ledger", "--database=shop=shop",
                "--token", token);
        assertRefused("deployments: clerk;", "database", "login", "remove", "ledger", "app");
        assertRefused("deployments: clerk;", "database", "delete", "ledger", "--yes");
        assertTrue(cloud.command("database", "password", "ledger", "--login=app", "--roll").text().contains("clerk takes"));
        awaitVisitAs("ledger.app.b");
        cloud.command("rm", "clerk", "--purge");
        cloud.command("database", "delete", "ledger", "--yes");
    }

    private static void awaitVisitAs(String user) {
        Await.until("the worker has connected as " + user, () -> cloud.admin().get("/deployments/clerk/logs?instance=inside/0")
                .toString().contains("postgresql://" + user + ":[hidden]@"));
    }

    @Test
    @Needs(Prerequisite.DJANGO)
    void djangoMigratesRunsItsTestsInAScratchDatabaseAndIsBoundByAPolicy() {
        String folder = Path.of("src/test/resources/django").toAbsolutePath().toString();
        cloud.command("database", "create", "people");
        cloud.command("database", "login", "add", "people", "app", "--access=write");
        cloud.command("database", "extension", "add", "earthdistance");
        cloud.command("deploy", folder, "--name=django");

        Output forbidden = cloud.run("run", "django/manage", "--", "test", "--noinput");
        assertTrue(forbidden.status() != 0 && (forbidden.text() + forbidden.error()).contains("test database"),
                forbidden.text() + forbidden.error());
        cloud.command("database", "scratch", "people");
        Output tests = cloud.command("run", "django/manage", "--", "test", "--noinput");
        assertTrue((tests.text() + tests.error()).contains("Ran 4 tests"), tests.text() + tests.error());
        assertEquals("count\n0\n", cloud.command("database", "query", "people",
                "select count(*) from pg_database where datname = 'test_people'", "--csv").text());

        cloud.command("database", "query", "people",
                "insert into people_person (name, tenant) values ('MÜLLER', 'north'), ('Müller', 'south')");
        cloud.command("set", "django", "--database=people=people.app", "--min-ready=0");
        assertEquals("north", cloud.command("run", "django/manage", "--", "shell", "--command", """
                from django.db import connection; from people.models import Person; \
                connection.cursor().execute("set app.tenant = 'north'"); \
                print(*Person.objects.values_list('tenant', flat=True))""").text().strip());
        cloud.command("rm", "django", "--purge");
        cloud.command("database", "delete", "people", "--yes");
    }

    @Test
    void aStagedVersionSaysWhichDatabaseItWorksOn() throws IOException {
        String site = Files.writeString(Files.createDirectory(files.resolve("site")).resolve("index.html"), "").getParent() + "";
        cloud.command("deploy", site, "--key=databases=shop");
        cloud.command("database", "create", "trial");
        assertWarned("a swap takes production from 'shop' to that",
                "deploy", site, "--staged", "--database=shop=trial", "--min-ready=0");
        assertRefused("deployments: site;", "database", "delete", "trial", "--yes");
        assertWarned("as in production, and no longer to 'trial'", "deploy", site, "--staged", "--set=A=1", "--min-ready=0");
        cloud.command("rm", "site", "--purge");
        cloud.command("database", "delete", "trial", "--yes");
    }

    private static void assertWarned(String warning, String... arguments) {
        String told = cloud.command(arguments).error();
        assertTrue(told.contains(warning), told);
    }

    @Test
    void aDeploymentGetsOnlyWhatItsProjectHasAndItsOperatorMayName() {
        cloud.command("project", "create", "other", "--no-sandbox");
        assertRefused("project 'other' has no database 'shop'", "deploy", tools, "--name=theirs", "--project=other");
        assertRefused("cannot create the database", "deploy", tools, "--name=theirs", "--project=other", "--create-databases");
        cloud.command("deploy", "word-count", "--name=idle", "--key=databases=shop", "--count=counter=0");
        assertRefused("names the database 'shop'", "project", "move", "deployment/idle", "other");
        assertRefused("has no database 'shpo'", "set", "idle", "--key=databases=shpo");
        String token = cloud.command("token", "create", "ci", "--role=operator", "--scope=deployment/idle").text().strip();
        cloud.command("set", "idle", "--unset-key=databases", "--min-ready=0", "--token", token);
        assertRefused("operator on project/default", "rollback", "idle", "--token", token);
        cloud.command("project", "move", "deployment/idle", "other");
        assertRefused("project 'other' has no database 'shop'", "rollback", "idle");
    }
}
