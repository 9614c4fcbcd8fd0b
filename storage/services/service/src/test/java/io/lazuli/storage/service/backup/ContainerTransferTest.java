package io.lazuli.storage.service.backup;

import static io.lazuli.storage.service.backup.BlobHistories.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.kernel.Clock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.PartitionSettings;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.Attribution;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.blob.CopyOrigin;
import io.lazuli.storage.partition.blob.MovePeer;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.Provenance;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.LifecycleRule.Ages;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Containers go through JSON text into another account, on the real storage of one node. Nobody writes during an export. */
class ContainerTransferTest {

    private static final long SEED = TestSeed.get();
    private static final String SOURCE = "source";
    private static final String TARGET = "target";
    private static final BlobDraft DRAFT = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);
    private static final BlobConditions NONE = BlobConditions.NONE;
    /** As if no time had passed, so that no date moves. */
    private static final RestoreOptions AT_ONCE = new RestoreOptions("id", Instant.parse("2200-01-01T00:00:00Z"), false);
    private static final ObjectMapper JSON = new ObjectMapper();

    private static StorageStack stack;
    private static BlobService blobs;
    private static ContainerTransfer transfer;
    private static FrozenRows rows;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        stack = new StorageStack(directory.resolve("node"), Clock.system(), Optional.empty());
        blobs = stack.services.blobs();
        transfer = new ContainerTransfer(stack.services.containerImport(), stack.services.blobs(), stack.stores,
                stack.chunks.store(),
                PartitionSettings.of(StorageStack.CONFIG), stack.kit.system().executionContext(), Clock.system());
        rows = new FrozenRows(stack.stores.rowStore(), List.of(0), 0);
    }

    @AfterAll
    static void stop() throws Exception {
        stack.close();
    }

    @Test
    void clientsReadTheSameAfterAnyHistory() throws IOException {
        for (int i = 0; i < 2; i++) {
            String name = "history" + i;
            create(name).make(80);
            restore(TARGET, item(SOURCE, name), entries(SOURCE, name), AT_ONCE);
            BlobViews source = new BlobViews(blobs, SOURCE, name);
            BlobViews target = new BlobViews(blobs, TARGET, name);
            assertEquals(source.lines(), target.lines(), "seed " + SEED);
            List<String> deleted =
                    source.states().stream().filter(state -> state.deleted() != null).map(BlobState::name).distinct().toList();
            for (String blob : deleted) {
                await(blobs.undelete(SOURCE, name, blob));
                await(blobs.undelete(TARGET, name, blob));
            }
            assertEquals(source.lines(), target.lines(), "what was deleted softly, seed " + SEED);
        }
    }

    @Test
    void longestListOfBlocksTravelsInBoundedPagesThatStayTheSame() throws IOException {
        BlobHistories history = create("long");
        List<ChunkRun> runs = List.of(history.run(1), history.run(2));
        List<BlockRef> blocks =
                IntStream.range(0, 50_000).mapToObj(i -> new BlockRef(new byte[] {(byte) i}, runs.get(i % 2))).toList();
        change("long", new BlobCommand.CommitBlocks("blocks", DRAFT, blocks, 0, NONE, AccountRules.NONE));
        change("long", new BlobCommand.PutBlockBlob(
                "large", DRAFT, new NewContent.Stored(history.run(3 * ChunkRun.CHUNK_BYTES + 1)), NONE, AccountRules.NONE));
        Page<Entry> first = transfer.entries(rows, item(SOURCE, "long"), "");
        assertTrue(first.hasNext());
        assertTrue(JSON.writeValueAsBytes(first.values()).length < TransferLimits.BATCH_BYTES);
        List<Entry> entries = entries(SOURCE, "long");
        assertEquals(entries, entries(SOURCE, "long"));
        restore(TARGET, item(SOURCE, "long"), entries, AT_ONCE);
        BlobViews target = new BlobViews(blobs, TARGET, "long");
        assertEquals(50_000, await(blobs.blocks(TARGET, "long", new BlobTarget("blocks"))).committed().size());
        assertEquals(new BlobViews(blobs, SOURCE, "long").checksum(new BlobTarget("large")),
                target.checksum(new BlobTarget("large")));
    }

    @Test
    void oneBlobIsReadFromRowsOrChunksWithoutItsNeighbours() throws IOException {
        ChunkRun run = create("single").run(ChunkRun.CHUNK_BYTES + 1);
        Map<String, NewContent> contents = Map.of("hea", new NewContent.Stored(run),
                "head", new NewContent.Inline(new byte[] {1, 2}), "head/er", new NewContent.Inline(new byte[] {3}));
        contents.forEach((name, content) ->
                change("single", new BlobCommand.PutBlockBlob(name, DRAFT, content, NONE, AccountRules.NONE)));
        Item single = item(SOURCE, "single");
        assertArrayEquals(new byte[] {1, 2}, transfer.blob(rows, single, "head").orElseThrow().bytes());
        assertEquals(run.lengthBytes(), transfer.blob(rows, single, "hea").orElseThrow().bytes().length);
        assertEquals(Optional.empty(), transfer.blob(rows, single, "he"));
        assertTrue(transfer.isOfOneMoment(rows, single));
    }

    @Test
    void restoredContainerHasItsKeptVersionsAndGoesOnKeepingThem() throws IOException {
        create("synced");
        await(blobs.keepVersions(SOURCE, "synced"));
        put("synced", "file");
        put("synced", "file");
        restore(TARGET, item(SOURCE, "synced"), entries(SOURCE, "synced"), AT_ONCE);
        await(blobs.change(TARGET, "synced",
                new BlobCommand.PutBlockBlob("file", DRAFT, new NewContent.Inline(new byte[1]), NONE, AccountRules.NONE)));
        assertEquals(2, new BlobViews(blobs, TARGET, "synced").states().stream().filter(state -> state.kept() != null).count());
    }

    @Test
    void restoredBlobsHaveTheirFileIdsAuthorsAndMoves() throws IOException {
        create("moves");
        await(blobs.keepVersions(SOURCE, "moves"));
        put("moves", "old");
        BlobState source = await(blobs.find(SOURCE, "moves", new BlobTarget("old"))).orElseThrow();
        Attribution ann = Attribution.of("user/ann");
        BlobState copy = await(blobs.attributed(ann.copying(source)).change(SOURCE, "moves",
                new BlobCommand.PutBlockBlob("new", DRAFT, new NewContent.Inline(new byte[1]), NONE, AccountRules.NONE))).state();
        await(blobs.attributed(ann.deletingFor(copy)).delete(SOURCE, "moves", new BlobTarget("old"),
                BlobCommand.Delete.DeleteSnapshots.NONE, false, NONE, AccountRules.NONE));

        restore(TARGET, item(SOURCE, "moves"), entries(SOURCE, "moves"), AT_ONCE);

        List<Provenance> restored = new BlobViews(blobs, TARGET, "moves").states().stream().map(BlobState::provenance).toList();
        assertEquals(new BlobViews(blobs, SOURCE, "moves").states().stream().map(BlobState::provenance).toList(), restored);
        assertEquals(List.of(MovePeer.of(source), MovePeer.of(copy)),
                List.of(restored.getFirst().moveSource(), restored.getLast().deletion().moveTarget()));
    }

    @Test
    void containerKeepsItsPropertiesAndOneThatWasDeletedCanBeUndeleted() throws IOException {
        create("$web");
        put("$web", "old");
        String version = await(blobs.changeContainer(SOURCE, "$web", new ContainerCommand.Delete(NONE, 7))).version();
        create("$web");
        List<AccessPolicy> policies = List.of(new AccessPolicy("id", null, "2030-01-01", "rl"));
        await(blobs.changeContainer(SOURCE, "$web", new ContainerCommand.SetAccess(PublicAccess.BLOB, policies, NONE)));
        ContainerState was = await(blobs.changeContainer(
                SOURCE, "$web", new ContainerCommand.Lease(BlobCommand.LeaseAction.ACQUIRE, "lease", -1, null, NONE)));
        for (String name : List.of("$web", "$web/" + version)) {
            restore(TARGET, item(SOURCE, name), entries(SOURCE, name), AT_ONCE);
            assertEquals(item(SOURCE, name).properties(), item(TARGET, name).properties());
        }
        ContainerState is = await(blobs.container(TARGET, "$web"));
        assertEquals(List.of(was.etag(), was.modifiedTicks(), was.metadata(), was.lease(), PublicAccess.BLOB, policies),
                List.of(is.etag(), is.modifiedTicks(), is.metadata(), is.lease(), is.publicAccess(), is.policies()));
        await(blobs.restoreContainer(TARGET, "$web", version, "undeleted"));
        assertTrue(await(blobs.find(TARGET, "undeleted", new BlobTarget("old"))).isPresent());
    }

    @Test
    void lifecycleRulesLeaveOutTheTimeInBackups() throws IOException {
        Instant backup = Instant.now().minus(Duration.ofDays(100));
        create("aging");
        put("aging", "fresh");
        put("aging", "stale");
        List<Entry> entries = entries(SOURCE, "aging");
        state(entries, "fresh").put("lastModified", backup.minus(Duration.ofDays(1)).toString());
        state(entries, "stale").put("lastModified", backup.minus(Duration.ofDays(11)).toString());
        restore("first", item(SOURCE, "aging"), entries, new RestoreOptions("id", backup, false));
        restore("second", item("first", "aging"), entries("first", "aging"), new RestoreOptions("id", Instant.now(), false));
        await(blobs.changeContainer("second", "aging", new ContainerCommand.SetMetadata(Map.of(), NONE)));
        LifecycleRule rule = new LifecycleRule(
                "ten days", true, List.of(), List.of(BlobKind.BLOCK), new Ages(null, null, null, 10), Ages.NEVER, Ages.NEVER);
        await(blobs.changeServiceProperties("second", was -> was.with(was.blobs().withLifecycle(List.of(rule)))));
        // Upkeep judges blobs in the order of their names.
        stack.kit.createTestProbe().awaitAssert(Duration.ofMinutes(2), () -> {
            assertEquals(Optional.empty(), await(blobs.find("second", "aging", new BlobTarget("stale"))));
            return null;
        });
        assertTrue(await(blobs.find("second", "aging", new BlobTarget("fresh"))).isPresent());
    }

    @Test
    void pendingCopyKeepsItsSecretAndFails() throws IOException {
        create("copies");
        BlobCommand.CopySource source = new BlobCommand.CopySource(
                "https://source.invalid/b?sig=", 512, new CopyOrigin.Elsewhere("https://source.invalid/b?sig=secret", null, 512),
                0);
        change("copies", new BlobCommand.BeginCopy("b", DRAFT, BlobKind.PAGE, source, NONE, AccountRules.NONE, null));
        List<Entry> entries = entries(SOURCE, "copies");
        assertFalse(entries.toString().contains("secret"));
        restore(TARGET, item(SOURCE, "copies"), entries, AT_ONCE);
        BlobState state = await(blobs.find(TARGET, "copies", new BlobTarget("b"))).orElseThrow();
        assertEquals(BlobState.CopyStatus.FAILED, state.copy().status());
        assertEquals(0, state.lengthBytes());
        assertNotEquals(state(entries, "b").get("etag").asText(), state.etag());
    }

    @Test
    void legalHoldProtectsItsContainerAlthoughTheDirectoryWasFrozenBeforeIt() throws IOException {
        create("held");
        put("held", "b");
        Item unmarked = item(SOURCE, "held");
        change("held", new BlobCommand.SetLegalHold(new BlobTarget("b"), true, NONE));
        restore(TARGET, unmarked, entries(SOURCE, "held"), AT_ONCE);
        assertEquals(Reason.EXISTS,
                assertThrows(BackupException.class, () -> restore(TARGET, unmarked, List.of(), AT_ONCE)).reason());
        BackupException refused = assertThrows(
                BackupException.class, () -> restore(TARGET, unmarked, List.of(), new RestoreOptions("id", Instant.now(), true)));
        assertEquals("the container target/held holds immutable blobs and cannot be replaced", refused.getMessage());
    }

    @Test
    void aLegalHoldIsKnownBeforeARestoreBeginsAndOnlyWhileItLasts() {
        RestoreOptions replacing = new RestoreOptions("id", Instant.now(), true);
        create("checked");
        put("checked", "b");
        Item item = item(SOURCE, "checked");
        transfer.check(item, replacing);

        change("checked", new BlobCommand.SetLegalHold(new BlobTarget("b"), true, NONE));
        assertEquals("it holds immutable blobs and cannot be replaced",
                assertThrows(BackupException.class, () -> transfer.check(item, replacing)).getMessage());

        change("checked", new BlobCommand.SetLegalHold(new BlobTarget("b"), false, NONE));
        transfer.check(item, replacing);
    }

    @Test
    void whatCannotBeWrittenIsRefusedWithItsCause() {
        create("bad");
        put("bad", "b");
        Item item = item(SOURCE, "bad");
        String handle = transfer.begin(item, AT_ONCE);
        assertEquals("the bytes of a blob did not arrive: a content of 5 bytes ends after 2", assertThrows(
                BackupException.class, () -> transfer.upload(handle, 5, new ByteArrayInputStream(new byte[2]))).getMessage());
        List<Entry> entries = entries(SOURCE, "bad");
        state(entries, "b").put("created", "yesterday");
        assertEquals("an entry of the blob \"b\" cannot be read: \"created\" is not a date",
                assertThrows(BackupException.class, () -> transfer.write(handle, entries)).getMessage());
        transfer.abort(handle);
        assertEquals(Reason.GONE, assertThrows(BackupException.class, () -> transfer.write(handle, List.of())).reason());
        assertEquals(Reason.GONE, assertThrows(BackupException.class, () -> transfer.finish(handle, item, AT_ONCE)).reason());
    }

    private static BlobHistories create(String container) {
        await(blobs.changeContainer(SOURCE, container, new ContainerCommand.Create(Map.of("Owner", "käthe"), PublicAccess.NONE)));
        return new BlobHistories(blobs, SOURCE, container, new Random(SEED + container.hashCode()));
    }

    private static void put(String container, String blob) {
        change(container,
                new BlobCommand.PutBlockBlob(blob, DRAFT, new NewContent.Inline(new byte[] {1}), NONE, AccountRules.NONE));
    }

    private static void change(String container, BlobCommand command) {
        await(blobs.change(SOURCE, container, command));
    }

    private static ObjectNode state(List<Entry> entries, String blob) {
        return entries.stream().filter(entry -> entry.key().equals(blob)).findFirst().orElseThrow().value();
    }

    private static Item item(String account, String name) {
        return all(cursor -> transfer.items(rows, account, cursor)).stream()
                .filter(item -> item.name().equals(name)).findFirst().orElseThrow();
    }

    private static List<Entry> entries(String account, String name) {
        Item item = item(account, name);
        return all(cursor -> transfer.entries(rows, item, cursor));
    }

    private static <T> List<T> all(Function<String, Page<T>> pages) {
        Page<T> page = pages.apply("");
        List<T> all = new ArrayList<>(page.values());
        while (page.hasNext()) {
            page = pages.apply(page.next());
            all.addAll(page.values());
        }
        return all;
    }

    /** In several batches. The last one and the end are sent twice. */
    private static void restore(String account, Item exported, List<Entry> entries, RestoreOptions options) throws IOException {
        Item item =
                new Item(exported.kind(), account, exported.name(), throughText(exported.properties()), exported.secrets(), "");
        String handle = transfer.begin(item, options);
        Map<List<Object>, Content> uploaded = new HashMap<>();
        List<Entry> batch = new ArrayList<>();
        for (Entry entry : entries) {
            if (batch.size() == 7) {
                transfer.write(handle, batch);
                batch.clear();
            }
            batch.add(new Entry(entry.key(), throughText(entry.value()), entry.contents().stream()
                    .map(content ->
                            uploaded.computeIfAbsent(List.of(entry.key(), content), key -> copy(handle, content))).toList()));
        }
        transfer.write(handle, batch);
        transfer.write(handle, batch);
        transfer.finish(handle, item, options);
        transfer.finish(handle, item, options);
        assertTrue(transfer.exists(item));
    }

    private static Content copy(String handle, Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        while (bytes.size() < content.lengthBytes()) {
            bytes.writeBytes(transfer.read(rows, content, bytes.size()));
        }
        return transfer.upload(handle, content.lengthBytes(), new ByteArrayInputStream(bytes.toByteArray()));
    }

    private static ObjectNode throughText(ObjectNode json) throws IOException {
        return (ObjectNode) JSON.readTree(JSON.writeValueAsBytes(json));
    }
}
