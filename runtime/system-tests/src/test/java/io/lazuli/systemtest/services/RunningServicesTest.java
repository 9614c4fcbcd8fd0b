package io.lazuli.systemtest.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.CliServices;
import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.database.catalog.Catalog;
import io.lazuli.fabric.service.blobs.CloudBlobFeeds;
import io.lazuli.kernel.Blocking;
import io.lazuli.node.Services;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.service.RowKind;
import io.lazuli.service.RowKind.Lifetime;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.EntityWrite;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.systemtest.support.RoleJar;
import io.lazuli.systemtest.webdav.Dav;
import io.lazuli.testing.Await;
import io.lazuli.testing.CommandLine;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What the services of a real node store and report, held against what they declare. It has the {@link ToyService} too. */
@ExtendWith(Fixtures.class)
@ResourceLock(ContractNode.LOCK)
@Order(2)
class RunningServicesTest {

    /** In all names and contents that must go with their owner. */
    private static final String DOOMED = "doomed";
    private static final String DOOMED_ACCOUNT = "leaving";

    private static final List<RowKind> KINDS = Stream.concat(Services.all().stream(), Stream.of(new ToyService()))
            .flatMap(service -> service.describe().rows().stream()).toList();

    private static TestCloud cloud;
    private static ToyService toy;

    public static final class Reader implements QueueRole {
        @Override
        public void onMessage(RoleMessage message, RoleContext context) {}
    }

    @BeforeAll
    static void start(ContractNode node) {
        toy = node.toy;
        cloud = node.cloud();
    }

    @Test
    void aServiceInOneFileIsServedScheduledMeteredBackedUpAndRestored(@TempDir Path backups) {
        cloud.command("account", "create", "toys");
        setMotto("toys", "onwards");
        assertTrue(cloud.http("node-1", "GET", "/api/v1/openapi.json", "").body().contains("/mottos/{account}"));
        Await.until("the periodic task has counted it",
                () -> cloud.http("node-1", "GET", "/metrics", "").body().matches("(?s).*\nlazuli_mottos [1-9].*"));
        Await.until("the change is on the bill", () -> cloud.command("usage", "--for", "account/toys", "--json").json()
                .findValuesAsText("resource").contains(ToyService.RESOURCE));

        cloud.command("backup", backups.toString(), "--account", "toys");
        assertEquals(1, cloud.command("backup", "list", backups.toString(), "--json").json().findPath("totals")
                .path(ToyService.ITEM.name()).path("items").asInt());
        cloud.command("backup", "verify", backups.toString());
        setMotto("toys", "backwards");
        cloud.command("restore", backups.toString(), "--account", "toys", "--as", "copy");

        assertEquals(Optional.of("onwards"), ToyService.read(rows(), "copy"));
        requireDeclared(partitions());
    }

    @Test
    void aServiceBringsItsCommandItsPortAndItsCheck(@TempDir Path home) {
        ToyCli toy = new ToyCli();
        cloud.command("account", "create", "games");

        assertTrue(runWith(toy, home, "--help").text().contains("Sets the motto of an account."));
        assertEquals(0, runWith(toy, home, "motto", "games", "play").status());
        assertEquals(Optional.of("play"), ToyService.read(rows(), "games"));

        List<String> status = runWith(toy, home, "status").text().lines().toList();
        URI address = URI.create(status.get(1).substring(status.getFirst().indexOf("MOTTOS")));
        try (HttpClient http = HttpClient.newHttpClient()) {
            Await.until("the port has counted it", () -> http.sendAsync(HttpRequest.newBuilder(address).build(),
                    BodyHandlers.ofString()).join().body().matches("mottos: [1-9].*"));
        }

        String diagnosis = runWith(toy, home, "doctor").text();
        assertTrue(diagnosis.contains("NOTE (mottos): one node serves mottos"), diagnosis);
    }

    @Test
    void aCheckThatFailsIsReportedAndStopsNoOther(@TempDir Path home) {
        ServiceCheck<?> failing = new ToyCli.MottoRules("riddles") {
            @Override
            public Long gather(CloudProbe probe) {
                return probe.ask("riddles", Long.class);
            }
        };
        JsonNode diagnosis = runWith(new CliService() {
            @Override
            public List<ServiceCheck<?>> checks() {
                return List.of(failing, new ToyCli.MottoRules("mottos"));
            }
        }, home, "doctor", "--json").json();

        assertTrue(diagnosis.path("unchecked").findValuesAsText("check").contains("riddles"), diagnosis::toString);
        assertTrue(diagnosis.path("checked").findValuesAsText("check").contains("mottos"), diagnosis::toString);
    }

    @Test
    void allThatIsStoredIsDeclaredAndGoesWithItsOwner(@TempDir Path files) throws IOException {
        Path blob = Files.writeString(files.resolve("blob"), DOOMED);
        Set<PartitionId> ranges = fillAccount(blob);
        cloud.command("deploy", "cart", "--name", "shop");
        cloud.command("ask", "shop/cart/" + DOOMED, "{\"type\": \"Add\", \"item\": \"doomed\", \"count\": 1, \"id\": \"a\"}");
        cloud.command("deploy", roleWithBlobs(files).toString(), "--name", "reader");
        cloud.command("tag", "deployment/shop", "team=blue");
        cloud.command("budget", "set", "all", "1000");
        Await.until("the meter and the recorder of events have written", () -> partitions().stream().map(PartitionId::name)
                .toList().containsAll(List.of("counters", "stored-bytes", "usage-of-node-1", "lazuli-events|log")));
        Await.until("the blobs are read", () -> kindsWithDoomedRows(partitions()).contains(CloudBlobFeeds.ROWS));
        Set<PartitionId> before = partitions();
        before.addAll(ranges);
        requireDeclared(before);
        requireScrapeInManual();
        // Packages are blobs from format level 5 on.
        assertEquals(
                KINDS.stream().filter(kind -> kind.lifetime() != Lifetime.CLOUD && kind.partitions() != PartitionKind.PACKAGE)
                        .collect(Collectors.toSet()),
                kindsWithDoomedRows(before));

        cloud.command("rm", "shop");
        cloud.command("rm", "reader");
        cloud.command("account", "delete", DOOMED_ACCOUNT);

        Await.until(() -> "these are gone: " + kindsWithDoomedRows(before), Await.PATIENCE,
                () -> kindsWithDoomedRows(before).isEmpty());
        requireDeclared(partitions());

        Await.until("the name is free", () -> cloud.run("account", "create", DOOMED_ACCOUNT).status() == 0);
        cloud.command("blob", "put", blob.toString(), "fresh/one", "--account", DOOMED_ACCOUNT);
        cloud.command("blob", "get", "fresh/one", files.resolve("back").toString(), "--account", DOOMED_ACCOUNT);
        assertEquals(DOOMED, Files.readString(files.resolve("back")));
    }

    @Test
    @Needs(Prerequisite.POSTGRESQL)
    void allThatADatabaseStoresIsDeclaredAndItsEntryGoesWithIt() {
        cloud.command("database", "create", "ledger");
        cloud.command("report", "save", "ledger", "one", "select 1");
        requireDeclared(partitions());
        requireScrapeInManual();
        cloud.command("database", "delete", "ledger", "--yes");
        Await.until("the catalog is empty",
                () -> Catalog.of(Blocking.await(toy.node().documents().read(Catalog.DOCUMENT))).entries().isEmpty());
        requireDeclared(partitions());
    }

    @Test
    void allThatIdentitiesStoreIsDeclared() {
        Await.until("the cloud knows identities", () -> cloud.run("user", "create", "ada").status() == 0);
        String issuer = cloud.command("issuer", "--json").json().path("url").asText();
        // A device code is a ticket, which is not in the directory.
        try (HttpClient http = HttpClient.newHttpClient()) {
            assertEquals(200, http.sendAsync(HttpRequest.newBuilder(URI.create(issuer + "/adfs/oauth2/devicecode"))
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString("client_id=lazuli-cli&scope=openid")).build(), BodyHandlers.discarding())
                    .join().statusCode());
        }
        requireDeclared(partitions());
    }

    @Test
    void theManualHasTheMetricsOfTheProductAndOfItsAlerts() {
        requireScrapeInManual();
        MetricsTable table = new MetricsTable();
        table.requireSameMetricsAsSource();
        table.requireRowsForAlertsAndDashboard();
    }

    /** Many series exist only while their deployment, hub or database does, so the tests that have those call this too. */
    private static void requireScrapeInManual() {
        new MetricsTable().requireRowsFor(cloud.http("node-1", "GET", "/metrics", "").body());
    }

    private static Output runWith(CliService more, Path home, String... words) {
        return CommandLine.run(Stream.concat(CliServices.ALL.stream(), Stream.of(more)).toList(),
                Map.of("HOME", home.toString(), "LAZULI_ADMIN_TOKEN", ContractNode.ADMIN_TOKEN),
                Stream.concat(Stream.of(words), Stream.of("--endpoint=" + cloud.adminEndpoint("node-1"))).toArray(String[]::new));
    }

    private static Path roleWithBlobs(Path files) throws IOException {
        return RoleJar.write(files.resolve("reader.jar"), "roles.work { kind = queue, instances = 0, blobs = in-box/" + DOOMED
                + ", class = \"" + Reader.class.getName() + "\" }", Reader.class);
    }

    /** Returns the ranges of its table and its container, which the store does not list. */
    private static Set<PartitionId> fillAccount(Path blob) {
        cloud.command("account", "create", DOOMED_ACCOUNT);
        cloud.command("account", "quota", DOOMED_ACCOUNT, "--bytes", "1GB");
        cloud.command("queue", "create", DOOMED, "--account", DOOMED_ACCOUNT);
        cloud.command("queue", "put", DOOMED, DOOMED, "--account", DOOMED_ACCOUNT);
        cloud.command("blob", "put", blob.toString(), DOOMED + "/" + DOOMED, "--account", DOOMED_ACCOUNT);
        setMotto(DOOMED_ACCOUNT, DOOMED);
        Dav.ofNewUser(cloud, "locker", "blob-data-contributor", "account/" + DOOMED_ACCOUNT)
                .lock(DOOMED_ACCOUNT + "/" + DOOMED + "/" + DOOMED);
        Blocking.await(toy.node().require(Hubs.class).creatingClient(new HubName(DOOMED_ACCOUNT, DOOMED))
                .start(DOOMED, Started.newBuilder().setName(DOOMED).build(), List.of()));
        Partitions.Services storage = toy.node().require(Partitions.Services.class);
        Blocking.await(storage.tables().createTable(DOOMED_ACCOUNT, DOOMED));
        Blocking.await(storage.tables().write(DOOMED_ACCOUNT, DOOMED, List.of(new EntityWrite(
                EntityWrite.Kind.INSERT, new EntityKey(DOOMED, ""), EntityProperties.encode(Map.of()),
                EntityWrite.ANY_VERSION))));
        return Stream.of(storage.tables().ranges(DOOMED_ACCOUNT, DOOMED), storage.containerRanges().of(DOOMED_ACCOUNT, DOOMED))
                .flatMap(ranges -> Blocking.await(ranges).stream()).map(range -> PartitionId.parse(range.partition()))
                .collect(Collectors.toSet());
    }

    private static void setMotto(String account, String text) {
        assertEquals(200, cloud.http("node-1", "PUT", "/api/v1/mottos/" + account + "?text=" + text, "").statusCode());
    }

    private static void requireDeclared(Set<PartitionId> partitions) {
        assertEquals(List.of(), partitions.stream().filter(one -> KINDS.stream().noneMatch(kind -> kind.covers(one))).toList());
    }

    private static Set<RowKind> kindsWithDoomedRows(Set<PartitionId> partitions) {
        return KINDS.stream().filter(kind -> kind.lifetime() != Lifetime.CLOUD)
                .filter(kind -> partitions.stream().filter(kind::covers).anyMatch(RunningServicesTest::hasDoomedRows))
                .collect(Collectors.toSet());
    }

    private static boolean hasDoomedRows(PartitionId partition) {
        RowRange all = RowRange.ascending(new byte[0], null, 1_000);
        return Blocking.await(rows().scan(partition, all, ReadPoint.latest())).rows().stream()
                .flatMap(row -> Stream.of(row.key(), row.value())).map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                .anyMatch(text -> text.contains(DOOMED) || text.equals(DOOMED_ACCOUNT));
    }

    private static Set<PartitionId> partitions() {
        return Stream.of(PartitionKind.values()).filter(kind -> !kind.isRange())
                .flatMap(kind -> Blocking.await(rows().partitions(0, kind, "", StoreLimits.MAX_PAGE_PARTITIONS)).stream())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static RowStore rows() {
        return toy.node().rows();
    }
}
