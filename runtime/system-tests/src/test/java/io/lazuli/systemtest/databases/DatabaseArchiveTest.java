package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.database.archive.ArchiveStore;
import io.lazuli.database.engine.Seed;
import io.lazuli.database.model.Definition;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The archive of the database shop, on one node. Each test goes on with the cloud that the one before has left. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.QUERIES)
class DatabaseArchiveTest {

    private static final String NODE = "node-1";
    private static final String NUMBERS = "select string_agg(number::text, ' ' order by number) from numbers";
    private static final String LEASE = "00000000-0000-4000-8000-000000000001";
    private static final int KEPT_SEGMENTS = 4;
    private static final AtomicReference<BlobService> BLOBS = new AtomicReference<>();

    private static TestCloud cloud;
    private static long beforeGapMillis;

    private static final class BlobTap implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("blob-tap");
        }

        @Override
        public void start(ServiceContext node) {
            BLOBS.set(node.require(Partitions.Services.class).blobs());
        }
    }

    @BeforeAll
    static void start() {
        cloud = TestCloud.startWith(() -> List.of(new BlobTap()), 1,
                "lazuli.database.archive { interval = 500 ms, warn-after = 0 }",
                "lazuli.database.wal { min-kept = 0, max-size = 32 MiB, max-kept-for-standby = " + 16 * KEPT_SEGMENTS + " MiB }");
        cloud.command("database", "create", "shop");
        Await.until("the first base backup has ended", () -> !archive("shop").ranges().isEmpty());
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void aRestoreHasExactlyTheCommitsUntilItsTimeAndNewPasswords() throws SQLException {
        sql("shop", "create table numbers (number int primary key); insert into numbers values (1)");
        long millis;
        try (Connection open = connect("shop"); Statement statement = open.createStatement()) {
            statement.execute("begin; insert into numbers values (3)");
            sql("shop", "insert into numbers values (2)");
            millis = moment();
            statement.execute("commit");
        }
        sql("shop", "alter table numbers rename to former; create table numbers as table former; drop table former");
        cloud.stop(NODE);
        cloud.start(NODE);
        Await.until("it serves again", () -> cloud.admin().call(DatabaseApi.SHOW, new DatabaseApi.OfDatabase("shop")).serves());
        sql("shop", "insert into numbers values (4)");

        assertEquals(millis, restore("shop", millis, "shop-before").toMillis());
        assertEquals("1 2", sql("shop-before", NUMBERS));
        assertEquals("shop-before_owner", sql("shop-before", "insert into numbers values (9);"
                + " select tableowner from pg_tables where tablename = 'numbers'"));
        assertThrows(SQLException.class, () -> DriverManager.getConnection(
                login("shop-before").address().jdbcUrl("shop-before", "shop-before_a", login("shop").password())).close());
        assertEquals("1 2 3 4", sql("shop", NUMBERS));
    }

    @Test
    @Order(2)
    void timesThatTheArchiveLacksAndNamesThatAreTakenAreRefused() {
        assertRefused("outside of its archive. It has 20", "shop", archive("shop").ranges().getFirst().fromMillis() - 1, "other");
        assertRefused("is in the future", "shop", moment() + Duration.ofHours(1).toMillis(), "other");
        assertRefused("already", "shop", null, "shop-before");
        assertRefused("choose another name", "shop", null, "postgres");
        assertRefused("no database 'nothing'", "nothing", null, "other");
    }

    @Test
    @Order(3)
    void aDeletedDatabaseComesBackWithItsLastCommitUntilItIsPurged() throws SQLException {
        sql("shop-before", "insert into numbers values (10)");
        cloud.command("database", "delete", "shop-before", "--yes");
        assertTrue(archive("shop-before").deletedAtMillis() > 0);
        restore("shop-before", null, "shop-before");
        assertEquals("1 2 9 10", sql("shop-before", NUMBERS));

        cloud.command("database", "delete", "shop-before", "--yes");
        cloud.admin().call(ArchiveApi.PURGE, new DatabaseApi.OfDatabase("shop-before"));
        assertRefused("no archive", "shop-before", null, "other");
    }

    @Test
    @Order(4)
    void aFailingArchiveWarnsGivesUpWalAndRefusesTheGap() throws SQLException, IOException {
        beforeGapMillis = moment();
        Await.until("that is archived", () -> archive("shop").ranges().getLast().toMillis() >= beforeGapMillis);
        lease(BlobCommand.LeaseAction.ACQUIRE);
        Await.until("it warns", () -> !archive("shop").failure().isEmpty());
        sql("shop", "insert into numbers values (5)");
        long inGapMillis = moment();
        Path copy = cloud.data().resolve(NODE).resolve("databases").resolve(archive("shop").id());
        for (int segment = 0; segment < 3 * KEPT_SEGMENTS; segment++) {
            administer(copy, "select pg_logical_emit_message(true, '', ''), pg_switch_wal(); checkpoint");
        }
        long segments = DurableFiles.list(copy.resolve("data/pg_wal")).stream().filter(file -> file.toFile().length() > 1 << 20)
                .count();
        assertTrue(segments <= 2 * KEPT_SEGMENTS, segments + " segments");

        lease(BlobCommand.LeaseAction.BREAK);
        Await.until("it has begun anew", () -> archive("shop").ranges().size() == 2 && archive("shop").failure().isEmpty());
        assertRefused("in a gap", "shop", inGapMillis, "other");
        restore("shop", beforeGapMillis, "before-gap");
        assertEquals("1 2 3 4", sql("before-gap", NUMBERS));
        cloud.command("database", "delete", "before-gap", "--yes");
    }

    @Test
    @Order(5)
    void afterAWeekOldBlobsAreGoneAndTheNewestStateIsTested() throws SQLException {
        // The index is sound, though its function needs the search_path.
        sql("shop", """
                create extension unaccent;
                create function plain(text) returns text immutable language sql as 'select unaccent($1)';
                create index on numbers (plain(number::text))""");
        long millis = moment();
        Await.until("that is archived", () -> archive("shop").ranges().getLast().toMillis() >= millis);
        assertEquals(0, archive("shop").testedAtMillis());
        List<String> bases = blobs("base/", "/");
        assertEquals(2, bases.size());
        cloud.advance(Duration.ofDays(8));
        Await.until("it is tested", () -> archive("shop").testedAtMillis() > 0);
        assertEquals("", archive("shop").testFailure());
        Await.until("only the later base is left, with its WAL",
                () -> blobs("base/", "/").stream().filter(bases::contains).count() == 1 && blobs("wal/", "/").size() == 1);
        assertRefused("outside of its archive", "shop", beforeGapMillis, "other");
    }

    @Test
    @Order(6)
    void aTestRestoreFindsAWrongIndex() throws SQLException {
        sql("shop", """
                create function turned(int) returns int immutable language plpgsql as 'begin return $1; end';
                create index wrong on numbers (turned(number));
                create or replace function turned(int) returns int immutable language plpgsql as 'begin return -$1; end'""");
        long millis = moment();
        Await.until("that is archived", () -> archive("shop").ranges().getLast().toMillis() >= millis);
        cloud.advance(Duration.ofDays(8));
        Await.until("the test fails", () -> archive("shop").testFailure().contains("\"wrong\""));
        Await.until("the deleted database has expired",
                () -> cloud.admin().call(ArchiveApi.LIST, new ArchiveApi.Search("")).archives().size() == 1);
    }

    @Test
    @Order(7)
    void anArchiveWithAHoleGivesNoDatabaseAndLeavesNoFiles() throws IOException {
        blobs("base/", null).stream().filter(name -> name.endsWith("1")).forEach(name -> Blocking.await(BLOBS.get().delete(
                SystemBlobs.ACCOUNT, container(), new BlobTarget(name), BlobCommand.Delete.DeleteSnapshots.NONE, false,
                BlobConditions.NONE, AccountRules.NONE)));
        assertRefused("the archive lacks base/", "shop", archive("shop").ranges().getFirst().fromMillis(), "other");
        assertEquals(List.of(), DurableFiles.list(cloud.data().resolve(NODE).resolve("databases")).stream()
                .filter(entry -> entry.toString().endsWith(Seed.SUFFIX)).toList());
    }

    /** A time after all that has happened, and before all that follows. */
    private static long moment() {
        long millis = cloud.clock(NODE).epochMillis() + 2;
        Await.until("the time has passed", () -> cloud.clock(NODE).epochMillis() > millis + 2);
        return millis;
    }

    private static ArchiveApi.Archive archive(String database) {
        return cloud.admin().call(ArchiveApi.LIST, new ArchiveApi.Search(database)).archives().getFirst();
    }

    private static ArchiveApi.Progress restore(String from, Long toMillis, String name) {
        ArchiveApi.Restore request = new ArchiveApi.Restore(name, from, toMillis, UUID.randomUUID().toString());
        Await.until("the restore has ended", () -> cloud.admin().call(ArchiveApi.RESTORE, request).hasEnded());
        return cloud.admin().call(ArchiveApi.RESTORE, request);
    }

    @Test
    @Order(8)
    void aReachedQuotaRefusesEachKindOfNewDatabaseButNoWriteOrBackup(@TempDir Path files) throws IOException {
        cloud.command("project", "create", "small", "--no-sandbox", "--max-databases", "1");
        List<String> names = List.of("part-0", "part-1", "part-2");
        List<Integer> statuses = names.stream().map(name -> CompletableFuture.supplyAsync(
                        () -> cloud.run("database", "create", name, "--project", "small").status(), Thread::startVirtualThread))
                .toList().stream().map(CompletableFuture::join).toList();
        assertEquals(List.of(0, 1, 1), statuses.stream().sorted().toList());
        String own = names.get(statuses.indexOf(0));
        Path app = Files.createDirectory(files.resolve("app"));
        Files.writeString(app.resolve("service.conf"),
                "name = app, databases = [more], roles.work { kind = worker, command = [sleep, 3600], instances = 0 }");
        assertNoNewDatabase("uses 1 of its quota of 1 for the number of databases", own, app);

        cloud.command("project", "set", "small", "--max-databases", "5", "--max-database-size", "1M");
        Await.until("its size is known", () -> small().databasesMib().used() > 1);
        assertEquals(new ProjectApi.Quota(1, 5), small().databaseCount());
        assertNoNewDatabase("'lazuli project set small --max-database-size'", own, app);
        cloud.command("database", "query", own, "create table written as select 1 n");
        String backups = files.resolve("backups").toString();
        cloud.command("backup", backups);
        cloud.command("restore", backups, "--database", own, "--replace");

        cloud.command("project", "set", "small", "--max-database-size", "none");
        cloud.command("database", "create", "more", "--project", "small");
    }

    private static ProjectApi.Project small() {
        return cloud.admin().call(ProjectApi.SHOW, new ProjectApi.OfProject("small"));
    }

    private static void assertNoNewDatabase(String words, String original, Path app) {
        for (String line : List.of("database create more", "database copy " + original + " --as more",
                "database copy " + original + " --as more --locale C",
                "database restore " + original + " --as more --to " + Instant.ofEpochMilli(moment()),
                "deploy " + app + " --create-databases")) {
            String error = cloud.run((line + " --project small").split(" ")).error();
            assertTrue(error.contains(words), line + ": " + error);
        }
        assertEquals(List.of(original), small().databases());
    }

    private static void assertRefused(String words, String from, Long toMillis, String name) {
        String message = assertThrows(RuntimeException.class, () -> restore(from, toMillis, name)).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static String container() {
        return ArchiveStore.CONTAINER_PREFIX + archive("shop").id();
    }

    /** While the head is leased, nobody can write it. */
    private static void lease(BlobCommand.LeaseAction action) {
        boolean takes = action == BlobCommand.LeaseAction.ACQUIRE;
        Blocking.await(BLOBS.get().change(SystemBlobs.ACCOUNT, container(), new BlobCommand.Lease(
                ArchiveStore.HEAD, action, takes ? LEASE : null, takes ? Integer.valueOf(-1) : null,
                takes ? null : Integer.valueOf(0), BlobConditions.NONE)));
    }

    private static List<String> blobs(String prefix, String delimiter) {
        return Blocking.await(BLOBS.get().list(SystemBlobs.ACCOUNT, container(), new BlobService.BlobQuery(
                prefix, delimiter, null, null, 1_000, new BlobService.Include(false, false, false, false))))
                .items().stream().map(item -> item.state() == null ? item.prefix() : item.state().name()).toList();
    }

    private static DatabaseApi.Login login(String database) {
        return cloud.admin().call(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase(database));
    }

    private static Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(login(database).jdbcUrl());
    }

    private static void administer(Path copy, String statements) throws SQLException, IOException {
        int port = cloud.admin().call(DatabaseApi.SHOW, new DatabaseApi.OfDatabase("shop")).copies().getFirst().port();
        try (Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                Definition.ADMIN, Files.readString(copy.resolve("password")).strip());
                Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    /** Returns the first value of the last statement, if that is a query. */
    private static String sql(String database, String statements) throws SQLException {
        try (Connection connection = connect(database); Statement statement = connection.createStatement()) {
            boolean hasRows = statement.execute(statements);
            while (!hasRows && statement.getUpdateCount() >= 0) {
                hasRows = statement.getMoreResults();
            }
            return hasRows && statement.getResultSet().next() ? statement.getResultSet().getString(1) : "";
        }
    }
}
