package io.lazuli.database.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.database.ArchiveApi;
import io.lazuli.database.copy.CopyRecord;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The archive of the database shop in backups and warnings. Each test goes on with the cloud that the one before has left. */
@Needs(Prerequisite.POSTGRESQL)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(Area.QUERIES)
class ArchiveBackupTest {

    private static final String NODE = "node-1";
    /** The dump, the audit log and the lists, with the padding of their packs. */
    private static final long OTHER_BYTES = 300 << 10;

    @TempDir
    private static Path backups;
    private static TestCloud cloud;
    private static ServiceContext node;
    private static String id;
    private static long withOneRowMillis;

    private static final class Probe implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext context) {
            node = context;
        }
    }

    @BeforeAll
    static void fill() {
        startCloud();
        cloud.command("project", "create", "red", "--no-sandbox");
        cloud.command("database", "create", "shop", "--project", "red");
        id = archives().getFirst().id();
        archiveUntilNow();
        sql("shop", "create table numbers as select 1 as number");
        withOneRowMillis = archiveUntilNow();
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    @Order(1)
    void aSecondBackupSendsOnlyTheNewBlobs() {
        JsonNode first = cloud.command("backup", backups.toString(), "--json").json();
        sql("shop", "create table noise as select gen_random_uuid() from generate_series(1, 50000); drop table noise;"
                + " insert into numbers values (2)");
        archiveUntilNow();
        JsonNode second = cloud.command("backup", backups.toString(), "--json").json();

        long newBytes = archiveBytes(second) - archiveBytes(first);
        assertTrue(archiveBytes(first) > 5 * OTHER_BYTES && newBytes > 2 * OTHER_BYTES, first + " " + second);
        for (String sent : List.of("readBytes", "writtenBytes")) {
            assertEquals(newBytes, second.findPath(sent).asLong(), OTHER_BYTES, sent);
        }
        cloud.command("backup", "verify", backups.toString());
    }

    @Test
    @Order(2)
    void anArchiveHasNoPasswordInClear() throws IOException, InterruptedException {
        List<String> passwords = List.of(
                Files.readString(cloud.data().resolve(Path.of(NODE, CopyRecord.DIRECTORY, id, "password"))).strip(),
                cloud.command("database", "password", "shop", "--project", "red", "--json").json().required("password").asText());
        for (String name : store().list(id, "", null, null).stream().filter(any -> !any.equals(ArchiveStore.HEAD)).toList()) {
            assertFalse(passwords.stream().anyMatch(new String(store().get(id, name), ISO_8859_1)::contains), name);
        }
    }

    @Test
    @Order(3)
    void failuresOfAnArchiveAreInTheStatusTheDoctorTheEventsAndTheMetrics() {
        store().change(id,
                manifest -> manifest.failing("no room", 0).tested(new ArchiveManifest.Outcome(withOneRowMillis, "a bad index")));
        awaitAll(List.of("status"), "Warning: the database shop has an archive that fails: No room.",
                "Warning: the database shop has failed its test restore: a bad index");
        awaitAll(List.of("doctor"), "has an archive that fails", "has failed its test restore");
        awaitAll(List.of("events", "--project", "red"), "has an archive that fails", "has failed its test restore");
        Await.until("the metrics", () -> Stream.of("failing{database=\"shop\"} 1", "test_failed{database=\"shop\"} 1",
                        "bytes{", "age_seconds{", "test_age_seconds{").map(end -> "lazuli_database_archive_" + end)
                .allMatch(cloud.http(NODE, "GET", "/metrics", "").body()::contains));
    }

    @Test
    @Order(4)
    void anArchiveIsRestoredOnlyIfTheCloudLacksSomeOfItsTimesAndNeverIntoTheLiveOne() {
        assertTrue(restore("--archive", "shop").contains("the cloud has all their times"));
        assertEquals(1, archives().size());

        ArchiveManifest shortened = store()
                .change(id, manifest -> manifest.withLast(last -> new WalRange(last.id(), last.history(), last.endLsn(),
                last.committedLsn(), Math.min(last.untilMillis(), withOneRowMillis), last.walBytes(), last.bases())));
        assertTrue(restore("--archive", "shop").contains("Archives were restored of: shop"));
        assertTrue(restore("--archive", "shop").contains("the cloud has all their times"));
        restore("--archive", "shop", "--replace");
        assertEquals(List.of(true, false), archives().stream().map(archive -> archive.id().equals(id)).toList());
        assertEquals(shortened.stretches(), store().head(id).orElseThrow().stretches());

        restore("--archive", "shop", "--as", "twin");
        assertEquals(List.of("shop", "shop", "twin"), archives().stream().map(ArchiveApi.Archive::database).toList());
        String refusal = cloud.run("restore", backups.toString(), "--archive", "shop", "--as", "a/b").error();
        assertTrue(refusal.contains("the name of a database must have"), refusal);
    }

    @Test
    @Order(5)
    void anEmptyCloudGoesBackToATimeBetweenTwoBackups() {
        cloud.close();
        startCloud();
        restore();
        ArchiveApi.Archive restored = archives().getLast();
        assertEquals(List.of("shop", "red"), List.of(restored.database(), restored.project()));
        assertTrue(restored.keptUntilMillis() > restored.deletedAtMillis() && restored.failure().isEmpty(), restored.toString());

        cloud.command("database", "restore", "shop", "--to", Instant.ofEpochMilli(withOneRowMillis).toString(),
                "--as", "before", "--project", "red");
        assertEquals(List.of("number", "1"), sql("before", "table numbers").lines().toList());
        assertEquals(List.of("number", "1", "2"), sql("shop", "table numbers").lines().toList());
    }

    /** Archives move on only when a test asks for that. */
    private static void startCloud() {
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 1, "lazuli.store.max-groups = 1",
                "lazuli.database.archive { interval = 1 h, warn-after = 0 s }");
    }

    /** Returns a time after all commits so far. The server dates them in microseconds, so the time is rounded up. */
    private static long archiveUntilNow() {
        long nowMillis = cloud.clock(NODE).epochMillis() + 1;
        Await.until("the archive has reached now", () -> {
            new RestoreClient(node.system()).requestFlush(id);
            return archives().getFirst().ranges().stream().anyMatch(range -> range.toMillis() > nowMillis);
        });
        return nowMillis;
    }

    private static List<ArchiveApi.Archive> archives() {
        return cloud.admin().call(ArchiveApi.LIST, new ArchiveApi.Search("")).archives();
    }

    private static ArchiveStore store() {
        return new ArchiveStore(node.require(Partitions.Services.class).blobs());
    }

    private static long archiveBytes(JsonNode backup) {
        return backup.findPath("totals").requiredAt("/ARCHIVE/bytes").asLong();
    }

    private static String restore(String... options) {
        return cloud.command(Stream.concat(Stream.of("restore", backups.toString()), Stream.of(options)).toArray(String[]::new))
                .text();
    }

    private static String sql(String database, String statements) {
        return cloud.command("database", "query", database, statements, "--project", "red", "--csv").text();
    }

    private static void awaitAll(List<String> command, String... texts) {
        Await.until(command + " tells " + List.of(texts),
                () -> Stream.of(texts).allMatch(cloud.run(command.toArray(String[]::new)).text()::contains));
    }
}
