package io.lazuli.storage.workflow.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Salvage;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.recovery.SurvivingReplica;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.directory.HubDirectory;
import io.lazuli.storage.workflow.directory.HubLifecycle;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.EntityHead;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.proto.OpenTask;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hubs in a recovered store whose two groups are of different ages, or damaged. */
class HubRepairTest implements Salvage.Findings {

    private static final String ACCOUNT = "shop";
    private static final StoreSettings SETTINGS = StoreSettings.of(ConfigFactory.defaultReference());

    @TempDir
    private Path root;
    private final List<String> report = new ArrayList<>();

    @Test
    void directoryAndGroupsAgreeAfterwardsAndNoRowsOfAPossibleHubAreLost() throws IOException {
        try (RecoveredStore store = RecoveredStore.open(root, SETTINGS, List.of(), 1, true)) {
            Stream.of(entry("sound", 1), entry("lost", 2), entry("replaced", 3), entry("twice", 9), entry("half", 10))
                    .forEach(entry -> list(store, HubLifecycle.LIVE, entry));
            Stream.of(entry("restored", 4), entry("unfinished", 5)).forEach(entry -> list(store, HubLifecycle.STAGED, entry));
            list(store, HubLifecycle.DELETED, entry("deleted", 6));
            Stream.of(entry("sound", 1), entry("restored", 4), entry("deleted", 6), entry("young", 7), entry("replaced", 8),
                    entry("twice", 9), entry("twice", 11)).forEach(entry ->
                    put(store, entry, HubRows.header(), Header.newBuilder().setLastNumber(9).build().toByteArray()));
            Stream.of(entry("unfinished", 5), entry("half", 10))
                    .forEach(entry -> put(store, entry, HubRows.restoredUntil(), new byte[Long.BYTES]));

            repair(store);

            Map<String, HubEntry> live = live(store);
            assertEquals(Set.of("sound", "lost", "replaced", "restored", "young", "twice", "half", "recovered11"), live.keySet());
            assertNotEquals(2, live.get("lost").getNumber());
            assertEquals(Header.newBuilder().setLastNumber(9 + HubRepair.SKIPPED_NUMBERS).build(),
                    header(store, live.get("sound")));
            for (String adopted : List.of("restored", "young", "replaced", "recovered11")) {
                assertTrue(header(store, live.get(adopted)).getPaused(), adopted);
                assertEquals(NodeWorkflows.MAX_RETENTION.toMillis(), live.get(adopted).getRetentionMillis(), adopted);
            }
            List<String> partitions = new ArrayList<>();
            store.names(1, PartitionKind.MAP, partitions::add);
            assertEquals(List.of("hub shop/deleted/6", "hub shop/recovered11/11", "hub shop/replaced/8", "hub shop/restored/4",
                    "hub shop/sound/1", "hub shop/twice/9", "hub shop/young/7"), partitions);
            assertEquals(List.of("hub shop/half: only a part of its restore is left", "hub shop/lost: is empty",
                    "hub shop/replaced: is empty, so an earlier or later hub of this name takes its place",
                    "hub shop/restored: was found without its entry",
                    "hub shop/recovered11: was found beside another hub 'twice', and gets this name",
                    "hub shop/young: was found without its entry"),
                    report.stream().map(line -> line.split(";")[0]).toList());
        }
    }

    @Test
    void aDamagedHubIsPausedAndCountsAndListsWhatIsLeft() throws IOException {
        HubEntry entry = entry("orders", 1);
        RandomGenerator random = Seeds.random();
        try (RecoveredStore store = RecoveredStore.open(root.resolve("old"), SETTINGS, List.of(), 1, false)) {
            list(store, HubLifecycle.LIVE, entry);
            for (int number = 1_000; number < 3_000; number++) {
                String id = "w" + number;
                put(store, entry, HubRows.task(id, 0), OpenTask.newBuilder().setExecution(number).build().toByteArray());
                put(store, entry, HubRows.head(id), Head.newBuilder().setId(id).setExecution(number).addInbox(10).setName(
                        random.longs(20).mapToObj(Long::toHexString).collect(Collectors.joining())).build().toByteArray());
            }
            store.finish(FormatLevel.WORKFLOWS);
        }
        cutTableInHalf();

        try (RecoveredStore store =
                RecoveredStore.open(root.resolve("new"), SETTINGS, SurvivingReplica.in(root.resolve("old")), 1, true)) {
            repair(store);

            List<String> left = ids(store, entry, HubRows.HEAD);
            assertTrue(!left.isEmpty() && left.size() < 2_000, "left: " + left.size());
            for (byte tag : new byte[] {HubRows.TASK, HubRows.OPEN_EPISODE, HubRows.INDEX}) {
                assertEquals(left, ids(store, entry, tag));
            }
            Header header = header(store, entry);
            assertEquals(Map.of(Phase.RUNNING.code(), (long) left.size()), header.getCountsMap());
            assertEquals(10L * left.size(), header.getBytes());
            assertTrue(header.getPaused() && header.getLastNumber() > 3_000);
            assertTrue(report.getFirst().startsWith("hub shop/orders: damaged") && report.contains("workflow w1000"),
                    "" + report);
        }
    }

    @Test
    void aDamagedHubWithOnlyDurableEntitiesKeepsTheStatesThatAreLeftAndNamesTheOthers() throws IOException {
        HubEntry entry = entry("bank", 1);
        RandomGenerator random = Seeds.random();
        try (RecoveredStore store = RecoveredStore.open(root.resolve("old"), SETTINGS, List.of(), 1, false)) {
            list(store, HubLifecycle.LIVE, entry);
            for (int number = 100; number < 600; number++) {
                String id = "@account@" + number;
                byte[] state = new byte[1_000];
                random.nextBytes(state);
                put(store, entry, EntityKeys.state(id), state);
                put(store, entry, EntityKeys.head(id), EntityHead.newBuilder().setId(id).setStateful(true).build().toByteArray());
            }
            store.finish(FormatLevel.DURABLE_ENTITIES);
        }
        cutTableInHalf();

        try (RecoveredStore store =
                RecoveredStore.open(root.resolve("new"), SETTINGS, SurvivingReplica.in(root.resolve("old")), 1, true)) {
            repair(store);

            List<String> left = ids(store, entry, EntityKeys.STATE);
            Header header = header(store, entry);
            assertEquals(left, ids(store, entry, EntityKeys.HEAD));
            assertEquals(left.size(), header.getEntities().getEntities());
            assertTrue(header.getPaused() && !left.isEmpty());
            assertTrue(report.containsAll(List.of("durable entity @account@" + (100 + left.size())
                            + ": its state is lost; operations may be missing, or run again",
                    "and " + (500 - left.size() - 20) + " more lost states of durable entities")), "" + report);
        }
    }

    @Override
    public void item(String text) {
        report.add(text);
    }

    @Override
    public void detail(String text) {
        report.add(text);
    }

    @Override
    public void blob(String name, int missingChunks) {
        throw new AssertionError("hubs have no blobs");
    }

    private void cutTableInHalf() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("old/group-1/rows/rows-1"))) {
            Path table = files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            Files.write(table, Arrays.copyOf(bytes, bytes.length / 2));
        }
    }

    private void repair(RecoveredStore store) {
        new NodeWorkflows().recover(new Salvage(store, Set.of(), chunk -> true, 1_000, this));
    }

    private static HubEntry entry(String name, long number) {
        return HubEntry.newBuilder().setName(name).setGroup(1).setNumber(number).build();
    }

    private static PartitionId partition(HubEntry entry) {
        return HubLocation.of(ACCOUNT, entry).partition();
    }

    private static void list(RecoveredStore store, HubLifecycle lifecycle, HubEntry entry) {
        store.write(HubDirectory.partition(ACCOUNT), List.of(lifecycle.put(entry)));
    }

    private static void put(RecoveredStore store, HubEntry entry, byte[] key, byte[] value) {
        store.write(partition(entry), List.of(new RowOp.Put(key, value)));
    }

    private static Header header(RecoveredStore store, HubEntry entry) {
        return HubRows.parse(Header.parser(), store.get(partition(entry), HubRows.header()).orElseThrow());
    }

    private static List<String> ids(RecoveredStore store, HubEntry entry, byte tag) {
        List<String> ids = new ArrayList<>();
        store.scan(partition(entry), HubRows.first(tag), HubRows.end(tag), row -> ids.add(HubRows.idOf(row.key())));
        return ids;
    }

    private static Map<String, HubEntry> live(RecoveredStore store) {
        List<HubEntry> entries = new ArrayList<>();
        store.scan(HubDirectory.partition(ACCOUNT), HubLifecycle.LIVE.all().fromInclusive(), null,
                row -> entries.add(HubRows.parse(HubEntry.parser(), row.value())));
        return entries.stream().collect(Collectors.toMap(HubEntry::getName, entry -> entry));
    }
}
