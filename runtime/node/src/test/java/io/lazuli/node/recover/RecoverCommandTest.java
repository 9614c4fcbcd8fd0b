package io.lazuli.node.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.kernel.files.MasterKeyFile;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.DiskChunks;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.placement.SlotTableRows;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.blob.BlobRows;
import io.lazuli.storage.partition.blob.PageWindow;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The old node has group 1 of two, with a container whose only blob names two chunks that are nowhere. */
class RecoverCommandTest {

    @TempDir
    private Path root;
    private Path old;
    private Path target;

    @BeforeEach
    void writeOldNode() throws IOException {
        old = root.resolve("old");
        target = root.resolve("new");
        try (RecoveredStore store =
                RecoveredStore.open(
                        root.resolve("all"), StoreSettings.of(ConfigFactory.defaultReference()), List.of(), 1, false)) {
            PartitionId range = new PartitionId(1, PartitionKind.BLOB_RANGE, "acme-1/2");
            PageWindow pages = new PageWindow(1, List.of(new PageWindow.Slice(0, 512, new ChunkRun(1, 1, 1, 2 << 20), 0)));
            store.write(range, List.of(
                    new RowOp.Put(RangeRows.headerKey(range.name()),
                            new RangeHeader(RangeHeader.State.LIVE, new byte[0], new byte[0]).encode()),
                    new RowOp.Put(BlobRows.pagesKey("disk", 1, 0), pages.encode())));
            store.finish(FormatLevel.FIRST);
        }
        Files.move(root.resolve("all/group-1"), Files.createDirectories(old.resolve("store")).resolve("group-1"));
        Files.writeString(old.resolve("store/starts"), "1 1 0 7\n");
        Files.writeString(old.resolve("members"), "127.0.0.1:25520\n");
    }

    @Test
    void withoutConfirmationItOnlySaysWhatIsMissing() {
        String report = recover(0, "--from", old, "--to", target);
        for (String said : List.of("group 0: NO REPLICA", "container acme/recovered1: was found without its name",
                "blob acme/recovered1/disk: chunks without a copy: 2", "NO CONFIGURATION", "Nothing was written")) {
            assertTrue(report.contains(said), report);
        }
        assertFalse(Files.exists(target));
    }

    @Test
    void theNewCloudHasAnotherNameAndTheOldAccountsWithTheirVariables() throws IOException {
        Files.writeString(old.resolve("node.conf"), """
                lazuli { cloud.name = example, mode = production, node.host = "10.0.0.12", join = ["10.0.0.11:25520"] }
                lazuli.accounts = [{ name = acme, key1 = ${KEY} }]
                lazuli.admin.token = "from the file"
                lazuli.admin.token = ${?TOKEN}
                lazuli.ports.blob = 8000
                """);
        Files.createDirectories(target.resolve(CloudDirectory.UNFINISHED_RECOVERY).resolve("node/store/group-1"));
        recover(0, "--from", old, "--to", target, "--confirm");

        Path node = target.resolve("node-1");
        Config config = ConfigFactory.parseFile(node.resolve("node.conf").toFile())
                .withFallback(ConfigFactory.parseMap(Map.of("KEY", "key", "TOKEN", "token", "lazuli.conf-dir", "."))).resolve();
        assertTrue(config.getString("lazuli.cloud.name").startsWith("example-recovered-"));
        assertEquals(config.getString("lazuli.cloud.name") + "\n", Files.readString(node.resolve("cloud-name")));
        assertEquals("key", config.getConfigList("lazuli.accounts").getFirst().getString("key1"));
        assertEquals("token", config.getString("lazuli.admin.token"));
        assertEquals(8000, config.getInt("lazuli.ports.blob"));
        assertFalse(config.hasPath("lazuli.join"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(node.resolve("cloud.conf"))));
        assertFalse(Files.exists(target.resolve(CloudDirectory.UNFINISHED_RECOVERY)));
        assertRefused("is not empty", "--from", old, "--to", target, "--confirm");
    }

    @Test
    void theCloudsSettingsAndTokenAreCarriedOverWithoutTls() throws IOException {
        Files.writeString(old.resolve("node.conf"),
                "lazuli { tls.directory = cloud, cloud.settings-file = cloud/settings.json, admin.token = former }");
        Path cloud = Files.createDirectory(old.resolve("cloud"));
        Files.writeString(cloud.resolve(AdminTokenFile.NAME), AdminTokenFile.text("the-present-admin-token"));
        assertRefused("settings.json is missing", "--from", old);
        Files.writeString(cloud.resolve("settings.json"), """
                {"revision": 0, "settings": {"lazuli.cloud.domain": "example.org", "lazuli.tls.clients": "required",
                 "lazuli.accounts": [{"name": "acme", "key1": "key"}]}}""");
        recover(0, "--from", old, "--to", target, "--confirm");

        Config config = ConfigFactory.parseFile(target.resolve("node-1/cloud.conf").toFile()).getConfig("lazuli");
        assertEquals("example.org", config.getString("cloud.domain"));
        assertEquals("key", config.getConfigList("accounts").getFirst().getString("key1"));
        assertEquals("the-present-admin-token", config.getString("admin.token"));
        assertFalse(config.hasPath("tls") || config.hasPath("cloud.settings-file"));
    }

    @Test
    void theMasterKeysOfAllFilesAreCarriedOver() throws IOException {
        List<MasterKey> keys = List.of(MasterKey.random(new Random(1)), MasterKey.random(new Random(2)));
        MasterKeyFile.write(old.resolve("master.key"), keys.subList(0, 1));
        MasterKeyFile.write(root.resolve("elsewhere.key"), keys);
        Files.writeString(old.resolve("node.conf"), "lazuli.master-key.file = \"../elsewhere.key\"");
        assertRefused("there is no file", "--from", old, "--master-key", root.resolve("none"));
        String report = recover(0, "--from", old, "--to", target, "--confirm");
        assertTrue(report.contains(keys.getLast().id() + " is carried over"), report);
        assertEquals(keys, MasterKeyFile.read(target.resolve("node-1/master.key")));
        assertFalse(Files.readString(target.resolve("node-1/cloud.conf")).contains("elsewhere"));
    }

    @Test
    void itRefusesWhatWouldDoHarm() throws IOException {
        Path other = Files.createDirectories(root.resolve("other/store/group-1")).getParent().getParent();
        Files.writeString(other.resolve("store/starts"), "2 1 0 7\n");
        Files.copy(old.resolve("members"), other.resolve("members"));
        assertRefused("of different clouds", "--from", old, other);
        assertRefused("no replica that can be read", "--from", other);
        assertRefused("which is only read", "--from", old, "--to", old.resolve("within"), "--confirm");
        assertRefused("holds no data of a storage node", "--from", root);
        assertTrue(recover(2, "--from", old, "--confirm").contains("--confirm needs --to"));
        try (FileChannel node = FileChannel.open(old.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertTrue(node.lock().isValid());
            assertRefused("a node runs in", "--from", old);
        }

        Files.writeString(other.resolve("store/starts"), "2 1 0 7\n127.0.0.1:26000 1 1 7\n");
        recover(0, "--from", old, other);
        Files.writeString(other.resolve("format-level"), (FormatLevel.UNDERSTOOD.highest() + 1) + "\n");
        assertRefused("level", "--from", old, other, "--to", target, "--confirm");
        assertEquals(List.of(), new CloudDirectory(target).nodes());
    }

    @Test
    void aDivergedReplicaIsReadOnlyOnRequestByACloudThatRunsNothing() throws IOException {
        assertRefused("no diverged replica", "--from", old, "--diverged");
        Files.move(root.resolve("all/group-0"), old.resolve("store/damaged-0"));
        Files.move(old.resolve("store/group-1"), old.resolve("store/diverged-1-1"));
        Files.writeString(old.resolve("store/diverged-1-1/reason"), "outvoted");
        Files.write(old.resolve("store/starts"), new byte[] {-1});
        Files.writeString(old.resolve("node.conf"), "lazuli { backup.schedule = daily, identity.url = \"https://first\" }");
        String report = recover(0, "--from", old);
        assertTrue(report.contains("group 1: NO REPLICA") && report.contains("diverged: outvoted"), report);
        assertFalse(report.contains("group 0: NO REPLICA"), report);

        recover(2, "--from", old, "--diverged", "--to", target, "--confirm");
        report = recover(0, "--from", old, "--diverged", "--to", target, "--confirm", "--port-offset", 100);
        assertTrue(report.contains("container acme/recovered1"), report);
        assertTrue(Files.readString(target.resolve("node-1/node.conf")).contains("roles = [storage, edge]"));
        assertFalse(Files.readString(target.resolve("node-1/cloud.conf")).contains("daily"));
        assertFalse(Files.readString(target.resolve("node-1/cloud.conf")).contains("https://first"));
    }

    @Test
    void theSoundBlocksOfATruncatedFileAreKeptAndTheTableIsNamed() throws IOException {
        PartitionId range = new PartitionId(0, PartitionKind.TABLE_RANGE, "acme-1/2");
        StoreSettings settings = StoreSettings.of(ConfigFactory.defaultReference());
        try (RecoveredStore store = RecoveredStore.open(old.resolve("table"), settings, List.of(), 0, false)) {
            // The header stands behind the entities, so it is lost with the end of the file.
            store.write(range, List.of(new RowOp.Put(RangeRows.headerKey(range.name()),
                    new RangeHeader(RangeHeader.State.LIVE, new byte[0], new byte[0]).encode())));
            for (int i = 1_000; i < 3_000; i++) {
                byte[] key = RangeRows.entityKey(new EntityKey("p" + i, "r").encode());
                store.write(range, List.of(new RowOp.Put(key, RangeRows.entityValue(i, new byte[100]))));
            }
            store.finish(FormatLevel.FIRST);
        }
        Path group = Files.move(old.resolve("table/group-0"), old.resolve("store/group-0"));
        try (Stream<Path> files = Files.list(group.resolve("rows/rows-1"))) {
            // The snapshot shares this file.
            Path table = files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            Files.write(table, Arrays.copyOf(bytes, bytes.length / 2));
        }
        String report = recover(0, "--from", old, "--to", target, "--confirm");
        assertTrue(report.contains("DAMAGED ROWS") && report.contains("table acme/recovered1: damaged"), report);
        assertTrue(report.contains("keys from the first to "), report);
        try (RecoveredStore store = RecoveredStore.open(
                root.resolve("read"), settings, SurvivingReplica.in(target.resolve("node-1/store")), 0, true)) {
            assertTrue(store.get(range, RangeRows.entityKey(new EntityKey("p1500", "r").encode())).isPresent());
        }
    }

    @Test
    void furtherDisksAreReadAndWrittenAndTheSlotTableBeginsAnew() throws IOException {
        UUID cloud = new UUID(1, 1);
        NodeId gone = new NodeId("gone");
        StoreSettings settings = StoreSettings.of(ConfigFactory.defaultReference());
        try (RecoveredStore store = RecoveredStore.open(root.resolve("table"), settings, List.of(), 0, false)) {
            store.write(SlotTableRows.PARTITION, List.copyOf(SlotTableRows.puts(new SlotTable(cloud, 7,
                    new TreeMap<>(Map.of(gone, new SlotMember(gone, "host:1", "rack", 1, SlotMember.State.ACTIVE))),
                    Collections.nCopies(Slots.COUNT, List.of(gone))))));
            store.finish(FormatLevel.SLOTS);
        }
        Files.move(root.resolve("table/group-0"), old.resolve("store/group-0"));
        Path disk = diskWithFirstChunk("disk", cloud);
        assertRefused("of different clouds", "--from", old, diskWithFirstChunk("foreign", new UUID(9, 9)));
        assertRefused("have no rows", "--from", disk);
        assertRefused("which is only read", "--from", old, disk, "--to", target, "--to-disk", disk);
        new DiskInventory(cloud, new UUID(2, 2), Map.of(new UUID(3, 3), "/mnt/lost")).write(old);

        DiskDirectory fresh = new DiskDirectory(root.resolve("fresh"));
        Files.createDirectories(fresh.root().resolve(CloudDirectory.UNFINISHED_RECOVERY));
        try (NewDisks ofAnother = new NewDisks(List.of(fresh.root()))) {
            Path written = Files.createFile(ofAnother.prepare(fresh.root()).resolve("written"));
            assertRefused("another recovery", "--from", old, disk, "--to", target, "--to-disk", fresh.root(), "--confirm");
            assertTrue(Files.exists(written));
        }
        String report = recover(0, "--from", old, disk, "--to", target, "--to-disk", fresh.root(), "--confirm");
        assertFalse(Files.exists(fresh.chunkDirectories().getFirst().resolve("written")));
        assertTrue(report.contains("chunks need at most about 1"), report);
        for (String said : List.of("NOT GIVEN: the disk /mnt/lost", "needed: about", "not given: gone", "without a copy: 1")) {
            assertTrue(report.contains(said), report);
        }
        try (RecoveredStore store = RecoveredStore.open(
                root.resolve("read"), settings, SurvivingReplica.in(target.resolve("node-1/store")), 0, true)) {
            UUID newCloud = fresh.marker().flatMap(DiskMarker::cloudId).orElseThrow();
            assertNotEquals(cloud, newCloud);
            assertEquals(Optional.of(SlotTable.empty(newCloud)), SlotTableRows.read(store));
        }
    }

    private Path diskWithFirstChunk(String name, UUID cloud) throws IOException {
        DiskDirectory disk = new DiskDirectory(root.resolve(name));
        DiskMarker marker = new DiskMarker(new UUID(4, 4), Optional.of(cloud), Optional.empty());
        ByteBuffer bytes = ByteBuffer.allocateDirect(ChunkRun.CHUNK_BYTES);
        try (DiskChunks chunks = DiskChunks.open(
                disk.chunks(marker.diskId()), ChunkSettings.of(ConfigFactory.defaultReference()).local(), Clock.system())) {
            chunks.append(new ChunkId(1, 1, 1, 0), Slices.checksums(bytes), bytes).toCompletableFuture().join();
            assertRefused("a node uses the disk", "--from", old, disk.root());
        }
        disk.write(marker);
        return disk.root();
    }

    private static void assertRefused(String cause, Object... arguments) {
        String said = recover(1, arguments);
        assertTrue(said.contains(cause), said);
    }

    private static String recover(int status, Object... arguments) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        int ended = RecoverCommand.commandLine().setOut(out).setErr(out)
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        assertEquals(status, ended, said::toString);
        return said.toString();
    }
}
