package io.lazuli.storage.service.backup;

import static io.lazuli.kernel.Blocking.await;
import static io.lazuli.storage.service.backup.FabricCloud.KEEP;
import static io.lazuli.storage.service.backup.FabricCloud.REPLACE;
import static io.lazuli.storage.service.backup.FabricCloud.refusal;
import static io.lazuli.storage.service.backup.FabricCloud.renamed;
import static io.lazuli.storage.service.backup.FabricCloud.withoutSecrets;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.account.Account;
import io.lazuli.fabric.account.AccountOwners;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.fabric.backup.DeploymentJson;
import io.lazuli.fabric.backup.DeploymentTransfer;
import io.lazuli.fabric.backup.PackageContents;
import io.lazuli.fabric.packages.StoredPackages;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.state.ShardRecord;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.meter.backup.BillingTransfer;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.budget.Budget;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.usage.HourlyRows;
import io.lazuli.meter.usage.StoredQuotas;
import io.lazuli.service.backup.AttemptRows;
import io.lazuli.service.documents.StoredDocuments;
import io.lazuli.service.projects.Project;
import io.lazuli.service.usage.Owner;
import io.lazuli.storage.journal.ClaimedRows;
import io.lazuli.storage.journal.JournalExport;
import io.lazuli.storage.journal.JournalImport;
import io.lazuli.storage.journal.JournalRecord;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.SnapshotRows;
import io.lazuli.storage.journal.StoredEvent;
import io.lazuli.storage.journal.StoredPayload;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.protocol.service.LifecyclePolicy;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts, deployments and billing go through their JSON and come back, on a real store. */
class FabricTransfersTest {

    private static final String CONF = """
            roles.main { class = "%s", kind = worker, instances = 1, required-settings = [password], settings.size = 1 }
            """.formatted(IdleWorker.class.getName());
    private static final SnapshotRows.Selection NEWEST = new SnapshotRows.Selection(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);
    private static final List<Resource> FORGOTTEN = new CopyOnWriteArrayList<>();

    @TempDir
    private static Path directory;

    private static FabricCloud cloud;
    private static AccountOwners owners;
    private static AccountTransfer accounts;
    private static DeploymentTransfer deployments;

    @BeforeAll
    static void start() throws IOException {
        cloud = new FabricCloud(directory);
        owners = new AccountOwners(cloud.accounts, cloud.configured.names(), FormatLevel.at(FormatLevel.TEAMS),
                () -> CompletableFuture.completedStage(
                        List.of(new Project("default", "devstoreaccount1", false), new Project("team", "teamdata", true))),
                () -> List.of(resource -> CompletableFuture.completedStage(FORGOTTEN.add(resource))));
        accounts = new AccountTransfer(cloud.store, cloud.configured, owners, cloud.stack.services, rows -> List.of());
        deployments = new DeploymentTransfer(cloud.store, cloud.stack.stores.leaderBoard(), cloud.fabric, cloud.packages,
                (rows, name) -> false, projects(), Optional.empty());
    }

    @AfterAll
    static void stop() throws Exception {
        cloud.close();
    }

    @Test
    void anAccountComesBackWithItsKeysAndProperties() {
        Account source = await(cloud.accounts.create("photos")).account();
        byte[] policy = """
                {"rules":[{"name":"old","type":"Lifecycle","definition":{"filters":{"blobTypes":["blockBlob"]},
                "actions":{"baseBlob":{"delete":{"daysAfterModificationGreaterThan":9}}}}}]}""".getBytes(StandardCharsets.UTF_8);
        ServiceProperties blobs = await(cloud.stack.services.blobs().changeServiceProperties("photos",
                present -> present.with(present.blobs().withVersioning(true).withLifecycle(LifecyclePolicy.read(policy)))));
        await(new StoredQuotas(cloud.store).setQuota("photos", OptionalLong.of(5), OptionalLong.empty()));
        Item item = cloud.item(accounts, "photos", "photos");
        assertEquals(9, item.properties().at("/blobService/blobs/lifecycle/0/baseBlob/deleteDays").asInt());
        assertEquals(5, item.properties().at("/quota/bytes").asInt());

        Item copy = renamed(item, "copy");
        assertFalse(accounts.exists(copy));
        cloud.restore(accounts, withoutSecrets(copy), List.of(), KEEP);
        assertTrue(accounts.exists(copy));
        assertEquals(blobs, await(cloud.stack.services.blobs().getServiceProperties("copy")));
        assertNotEquals(source.key1(), await(cloud.accounts.get("copy")).key1());
        assertEquals(Reason.EXISTS, refusal(() -> cloud.restore(accounts, copy, List.of(), KEEP)));
        cloud.restore(accounts, copy, List.of(), REPLACE);
        assertEquals(copy, cloud.item(accounts, "copy", "copy"));

        Item untouched = cloud.item(accounts, "devstoreaccount1", "devstoreaccount1");
        assertTrue(untouched.secrets().isEmpty());
        assertFalse(accounts.exists(renamed(item, "devstoreaccount1")));
        cloud.restore(accounts, renamed(item, "devstoreaccount1"), List.of(), KEEP);
        assertEquals(blobs, await(cloud.stack.services.blobs().getServiceProperties("devstoreaccount1")));
        assertTrue(accounts.exists(untouched));

        await(cloud.accounts.delete("copy"));
        await(cloud.stack.queues.createQueue("unlisted", "work", Map.of()));
        await(cloud.stack.queues.createQueue("emptied", "work", Map.of()));
        await(cloud.stack.queues.deleteQueue("emptied", "work"));
        assertEquals(List.of("devstoreaccount1", "photos", "unlisted"), accounts.accounts(cloud.rows));
    }

    @Test
    void anAccountMovesByTheRulesAndNoRestoreMovesIt() {
        await(owners.create("teamdata", "team"));
        await(owners.create("teamdata", "team"));
        await(cloud.accounts.create("notes"));
        assertThrows(ApiException.class, () -> await(owners.move("teamdata", "default", Optional.empty())));
        assertThrows(ApiException.class, () -> await(owners.move("notes", "nowhere", Optional.empty())));
        assertThrows(FabricException.class, () -> await(owners.move("notes", "team", Optional.of("team"))));
        assertThrows(FabricException.class, () -> await(cloud.accounts.in("team").keys("notes")));
        assertEquals(List.of(), FORGOTTEN);
        await(owners.move("notes", "team", Optional.of("default")));
        assertEquals(List.of(Resource.account("notes")), FORGOTTEN);

        Item item = cloud.item(accounts, "notes", "notes");
        await(owners.move("notes", "default", Optional.empty()));
        assertEquals(Reason.FAILED, refusal(() -> cloud.restore(accounts, item, List.of(), REPLACE)));
        cloud.restore(accounts, renamed(item, "twin"), List.of(), KEEP);
        item.properties().put("project", "gone");
        cloud.restore(accounts, renamed(item, "orphan"), List.of(), KEEP);
        List<String> made = List.of("teamdata", "notes", "twin", "orphan");
        assertEquals(List.of("team", "default", "team", "default"), made.stream().map(await(owners.all())::get).toList());
        made.forEach(name -> await(owners.deleteWithProject(name, await(owners.of(name)).orElseThrow())));
    }

    @Test
    void aDeploymentComesBackStoppedWithItsJournals() throws IOException {
        deploy("shop");
        RoleJournal journal = journal("shop", "ledger");
        append(journal, 1_200);
        await(journal.deleteTo(100));
        byte[] large = new byte[700_000];
        new Random(1).nextBytes(large);
        await(journal.saveSnapshot(new RoleJournal.Snapshot(100, 5, new StoredPayload(7, "State", large), Optional.empty())));
        List<ShardRecord> ofShard = List.of(new ShardRecord.OfJournal("käse", new JournalRecord.Event(1, event(1))),
                new ShardRecord.Reminder("käse", "expire", 1_234, 2, "{}".getBytes(StandardCharsets.UTF_8)));
        await(await(cloud.journals.claimShard("shop", "cart/3")).commit(ofShard.stream().flatMap(record -> record.rows().stream())
                .<RowOp>map(row -> new RowOp.Put(row.key(), row.value())).toList()));
        Item item = cloud.item(deployments, "", "shop");
        List<Entry> entries = cloud.entries(deployments, item);
        assertFalse(item.properties().toString().contains("hunter2"));
        assertTrue(deployments.isWhole(cloud.rows, ""));

        Item copy = renamed(item, "shop-2");
        String handle = cloud.fill(deployments, copy, entries);
        assertFalse(deployments.exists(copy));
        deployments.finish(handle, copy, KEEP);

        assertEquals(copy, cloud.item(deployments, "", "shop-2"));
        assertEquals(entries, cloud.entries(deployments, copy));
        assertEquals(rowsOfShard("shop"), rowsOfShard("shop-2"));
        RoleJournal restored = journal("shop-2", "ledger");
        assertArrayEquals(large, await(restored.loadSnapshot(NEWEST)).orElseThrow().payload().bytes());
        append(restored, 1);
        assertEquals(1_201, restored.highestSequenceNr());
        assertEquals(List.of(), await(cloud.fabric.instances(Optional.of("shop-2"))));
        await(cloud.fabric.setStopped("shop-2", false));
        assertEquals(2, await(cloud.fabric.instances(Optional.of("shop-2"))).size());

        assertEquals(Reason.EXISTS, refusal(() -> deployments.finish(deployments.begin(copy, KEEP), copy, KEEP)));
        append(journal("shop-2", "later"), 1);
        cloud.restore(deployments, copy, entries, REPLACE);
        assertEquals(entries, cloud.entries(deployments, copy));
        assertTrue(await(cloud.fabric.deployment("shop-2")).stopped());
    }

    @Test
    void aFinishThatWasOvertakenDoesNotRemoveWhatItsRepetitionHasRestored() throws IOException {
        deploy("slow");
        append(journal("slow", "ledger"), 3);
        Item item = cloud.item(deployments, "", "slow");
        List<Entry> entries = cloud.entries(deployments, item);
        Item copy = renamed(item, "slow-2");
        String handle = cloud.fill(deployments, copy, entries);
        AtomicBoolean overtaken = new AtomicBoolean();
        FabricService stalling = (FabricService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FabricService.class}, (proxy, method, arguments) -> {
                    if (!overtaken.getAndSet(true)) {
                        deployments.finish(handle, copy, REPLACE);
                    }
                    return method.invoke(cloud.fabric, arguments);
                });
        DeploymentTransfer late = new DeploymentTransfer(cloud.store, cloud.stack.stores.leaderBoard(), stalling, cloud.packages,
                (rows, name) -> false, projects(), Optional.empty());

        assertThrows(FencedException.class, () -> late.finish(handle, copy, REPLACE));

        assertTrue(deployments.exists(copy));
        assertEquals(entries, cloud.entries(deployments, copy));
    }

    @Test
    void aTakenRouteAndAWrongAccountNameAreKnownBeforeARestoreBegins() throws IOException {
        await(cloud.fabric.deploy("site", jar(0, """
                roles.web { kind = web, command = [sh], routes = ["shop.example.com"] }"""), Map.of(), Map.of()));
        Item site = cloud.item(deployments, "", "site");
        cloud.stack.kit.createTestProbe().awaitAssert(Duration.ofMinutes(2), () -> {
            deployments.check(site, KEEP);
            return null;
        });

        assertTrue(assertThrows(BackupException.class, () -> deployments.check(renamed(site, "site-2"), KEEP)).getMessage()
                .contains("role 'web' of deployment 'site' has it"));
        Item account = new Item(ItemKind.ACCOUNT, "No", "No", site.secrets(), site.secrets(), "");
        assertTrue(assertThrows(BackupException.class, () -> accounts.check(account, KEEP)).getMessage()
                .startsWith("'No' is not the name of an account"));
    }

    @Test
    void secretsThatWereLeftOutHaveToBeSetBeforeTheStart() throws IOException {
        deploy("mail");
        Item item = cloud.item(deployments, "", "mail");
        cloud.restore(deployments, withoutSecrets(renamed(item, "mail-2")), cloud.entries(deployments, item), KEEP);
        assertEquals(List.of("main.settings.password"), await(cloud.fabric.deployment("mail-2")).missingSettings());
        assertTrue(assertThrows(FabricException.class, () -> await(cloud.fabric.setStopped("mail-2", false))).getMessage()
                .endsWith("lazuli set mail-2 main.settings.password=VALUE"));

        await(cloud.fabric.updates().set("mail-2", new UpdateService.Change(
                "set", new Overrides(Map.of("main.settings.password", "new"), true), Set.of(), false, UpdatePolicy.DEFAULT)));
        cloud.stack.kit.createTestProbe()
                .awaitAssert(Duration.ofMinutes(2), () -> await(cloud.fabric.setStopped("mail-2", false)));

        assertEquals("new", cloud.item(deployments, "", "mail-2").secrets().at("/2/main.settings.password").asText());
    }

    @Test
    void stateWithoutADeploymentIsRestoredAndAnUnfinishedAttemptLeavesNothing() {
        IntStream.range(0, 260).parallel().forEach(number -> append(journal("kept", "id-" + number), 1));
        Item item = cloud.item(deployments, "", "kept");
        List<Entry> entries = cloud.entries(deployments, item);
        assertEquals(260, entries.stream().map(Entry::key).distinct().count());
        Item copy = renamed(item, "kept-2");
        List<Entry> some = entries.subList(0, 40);

        deployments.abort(cloud.fill(deployments, copy, some));
        assertEquals(0, dataPartitions("kept-2"));
        String crashed = cloud.fill(deployments, copy, some);
        AttemptRows attempt = new AttemptRows(cloud.store, "deployment 'kept-2'");
        attempt.advance(AttemptRows.Phase.PUBLISHING, 0);
        assertTrue(new JournalImport(cloud.store, "kept-2", attempt.notes()).publish());
        assertFalse(deployments.exists(copy));
        cloud.restore(deployments, copy, some.subList(0, 3), KEEP);

        assertEquals(Reason.GONE, refusal(() -> deployments.write(crashed, some)));
        deployments.abort(deployments.begin(copy, KEEP));
        assertTrue(deployments.exists(copy));
        assertEquals(3, dataPartitions("kept-2"));
        assertEquals(some.subList(0, 3), cloud.entries(deployments, copy));
    }

    @Test
    void aPackageInRowsIsReadAndACollectedOneEndsTheCheckpoint() throws IOException {
        Path jar = jar(600_000);
        try (StoredPackages old = new StoredPackages(
                cloud.store, cloud.stack.services.blobs(), directory.resolve("old"), () -> FormatLevel.WEB_ROLES)) {
            String digest = await(old.store(jar));
            Entry entry = new PackageContents(cloud.packages).entry(digest).orElseThrow();
            cloud.fill(deployments, DeploymentJson.item("rows", Optional.empty()), List.of(entry));
            await(cloud.packages.list()).stream().filter(stored -> stored.digest().equals(digest))
                    .forEach(stored -> await(cloud.packages.delete(stored)));
            assertEquals(Reason.GONE, refusal(() -> deployments.read(cloud.rows, entry.contents().getFirst(), 0)));
        }
    }

    @Test
    void billingComesBackAndUsageIsNotDoubled() {
        BillingTransfer transfer = new BillingTransfer(cloud.store);
        StoredDocuments documents = new StoredDocuments(cloud.store, Thread::startVirtualThread);
        Billing billing = new Billing(new HourlyRows(cloud.store), documents, Clock.system());
        Budgets budgets = new Budgets(billing, documents);
        billing.archive();
        Item empty = cloud.item(transfer, "", "billing");
        assertFalse(transfer.exists(empty));
        billing.tag(Owner.account("photos"), List.of("team=web"));
        budgets.set("all", none ->
                new Budget(Scope.ALL, BigDecimal.TEN, "USD", List.of(), "https://hooks.invalid/hunter2", false));
        String part = "charges/2020-01/" + new UUID(1, 2);
        await(documents.update(part, none -> "{}"));
        await(documents.update("charges/2020-01", none -> part));
        count(1_500, 3);
        Item item = cloud.item(transfer, "", "billing");
        List<Entry> entries = oldEntries(transfer, item);
        assertEquals(1_501, entries.size());
        assertFalse(item.properties().toString().contains("hunter2"));

        count(1_200, -2);
        await(documents.update(part, present -> "lost"));
        budgets.remove("all");
        billing.tag(Owner.account("photos"), List.of("team=other"));
        assertEquals(Reason.EXISTS, refusal(() -> cloud.restore(transfer, item, entries, KEEP)));
        cloud.restore(transfer, item, entries, REPLACE);
        cloud.restore(transfer, withoutSecrets(item), entries, REPLACE);

        assertEquals(item, cloud.item(transfer, "", "billing"));
        assertEquals(entries, oldEntries(transfer, item));
        cloud.restore(transfer, empty, List.of(), REPLACE);
        assertEquals(List.of(), budgets.list());
        assertEquals(Map.of(), billing.tags());
    }

    /** Without the usage of the other tests. */
    private static List<Entry> oldEntries(BillingTransfer transfer, Item item) {
        return cloud.entries(transfer, item).stream().filter(entry -> entry.key().matches("(charges/|usage/1970).*")).toList();
    }

    private static void count(int hours, long amount) {
        new AttemptRows(cloud.store, "test").add(IntStream.range(0, hours).mapToObj(hour ->
                new Increment(new UsageCounter(hour, "account/photos", "transactions", "blob", "").key(), amount)).toList());
    }

    private static void deploy(String name) throws IOException {
        await(cloud.fabric.deploy(name, jar(1_200_000), Map.of("main", 2),
                Map.of("main", Map.of("password", "hunter2", "size", "2"))));
    }

    private static RoleJournal journal(String deployment, String persistenceId) {
        return await(cloud.journals.recover(deployment, persistenceId, false));
    }

    private static void append(RoleJournal journal, int events) {
        long first = journal.highestSequenceNr() + 1;
        await(journal.write(first, first + events - 1, LongStream.range(first, first + events)
                .mapToObj(number -> new RoleJournal.Numbered(number, event(number))).toList(), false));
    }

    private static StoredEvent event(long number) {
        return new StoredEvent(number, "writer", "", List.of("tag"),
                new StoredPayload(7, "Added", ("{\"n\":" + number + "}").getBytes(StandardCharsets.UTF_8)),
                Optional.of(new StoredPayload(8, "", new byte[] {(byte) number})));
    }

    private static List<String> rowsOfShard(String deployment) {
        ClaimedRows shard = await(cloud.journals.claimShard(deployment, "cart/3"));
        return await(shard.scan(RowRange.ascending(new byte[0], new byte[] {'z'}, 10))).rows().stream()
                .map(row -> Arrays.toString(row.key()) + Arrays.toString(row.value())).toList();
    }

    private static int dataPartitions(String deployment) {
        return new JournalExport(cloud.store).idsBelow("sha256:rows/" + deployment + "/").size();
    }

    private static Path jar(int paddingBytes) throws IOException {
        return jar(paddingBytes, CONF);
    }

    private static Path jar(int paddingBytes, String conf) throws IOException {
        Path jar = Files.createTempFile(directory, "package", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream code = IdleWorker.class.getResourceAsStream("IdleWorker.class")) {
            out.setLevel(Deflater.NO_COMPRESSION);
            out.putNextEntry(new ZipEntry("padding"));
            out.write(new byte[paddingBytes]);
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(conf.getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry(IdleWorker.class.getName().replace('.', '/') + ".class"));
            code.transferTo(out);
        }
        return jar;
    }

    private static StoredProjects projects() {
        return new StoredProjects(
                new StoredDocuments(cloud.store, Runnable::run), cloud.store.formatLevel(), Clock.system(), List::of);
    }
}
