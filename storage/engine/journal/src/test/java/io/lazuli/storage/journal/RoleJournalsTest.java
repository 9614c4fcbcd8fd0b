package io.lazuli.storage.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.RowOp;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RoleJournalsTest {

    private static final int CLOUDS_OWN = 1_400_001;
    private static final SnapshotRows.Selection ALL = new SnapshotRows.Selection(0, Long.MAX_VALUE, 0, Long.MAX_VALUE);

    private final MemoryRowStore store = MemoryRowStore.onOwnThread();
    private final List<Integer> groups = new CopyOnWriteArrayList<>(List.of(1));
    private final AtomicInteger level = new AtomicInteger(FormatLevel.ROLE_STATE);
    private final RoleJournals journals = new RoleJournals(
            new RoleJournals.Needs(store, () -> groups, level::get, CLOUDS_OWN, new Random(1), Runnable::run),
            ConfigFactory.load());

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void eachDeploymentHasIdsOfItsOwnWhichStayInTheirGroup() {
        append(recover("shop", "id"), "one");
        groups.addAll(List.of(0, 2));
        assertEquals(List.of(), texts(recover("shop-2", "id")));
        assertEquals(Set.of(0, 1, 2),
                IntStream.range(0, 30).mapToObj(n -> recover("shop", "id" + n).group()).collect(Collectors.toSet()));
        groups.remove(Integer.valueOf(1));
        assertEquals(List.of("one"), texts(recover("shop", "id")));
    }

    @Test
    void aReplacedWriterStoresNothingAndNeverClaimsAgain() {
        RoleJournal old = recover("shop", "id");
        RoleJournal successor = recover("shop", "id");
        assertThrows(CompletionException.class, () -> append(old, "stale"));
        assertThrows(CompletionException.class, () -> append(old, "stale"));
        append(successor, "new");
        assertThrows(StaleWriterException.class, () -> successor.write(1, 1, List.of(), false));
        assertEquals(List.of("new"), texts(recover("shop", "id")));
    }

    @Test
    void anIdOfAnEarlierReleaseBelongsToTheFirstDeploymentThatRecoversIt() {
        storeShared("jobs|of-a-role", 20);
        storeShared("fabric|accounts", CLOUDS_OWN);
        assertEquals(List.of("old"), texts(recover("shop", "jobs|of-a-role")));
        assertEquals(0, recover("shop", "jobs|of-a-role").group());
        assertEquals(List.of(), texts(recover("other", "jobs|of-a-role")));
        assertEquals(List.of(), texts(recover("shop", "fabric|accounts")));
    }

    @Test
    void besideNodesOfAnEarlierReleaseOnlyTrustedCodeWritesAndDoesSoWhereTheyRead() {
        level.set(FormatLevel.UPDATES);
        assertThrows(CompletionException.class, () -> recover("shop", "id"));
        append(await(journals.recover("shop", "id", true)), "mixed");
        assertEquals(1, store.rowsOf(PersistencePartition.of("id")).size());
        level.set(FormatLevel.ROLE_STATE);
        assertEquals(List.of("mixed"), texts(recover("shop", "id")));
    }

    @Test
    void aRemovalDeletesOneDeploymentsJournalsAndALateOneNothing() {
        storeShared("old", 20);
        recover("shop", "old");
        IntStream.range(0, 70).forEach(n -> append(recover("shop", "id" + n), "gone"));
        append(recover("shop-2", "id1"), "neighbour");
        JournalRemoval removal = new JournalRemoval(store, Runnable::run, "shop");
        await(removal.delete(5, false));
        assertEquals(1, await(store.partitions(1, PartitionKind.JOURNAL, "", 100)).size());
        assertEquals(new JournalRemoval.Holdings(true, true), await(removal.holdings()));
        append(recover("shop", "id1"), "again");
        await(removal.delete(5, false, fence -> {
            throw new AssertionError("a late removal reaches what other services keep");
        }));
        assertEquals(List.of("again"), texts(recover("shop", "id1")));
        assertEquals(List.of("old"), texts(recover("shop", "old")));
        await(removal.delete(9, true));
        assertFalse(await(removal.holdings()).any());
        assertEquals(List.of(), texts(recover("shop", "old")));
        assertEquals(List.of("neighbour"), texts(recover("shop-2", "id1")));
    }

    @Test
    void keysOfAShardKeepTheirNumbersAndSnapshotsApart() {
        ClaimedRows shard = await(journals.claimShard("shop", "cart/3"));
        RoleJournal one = await(journals.open(shard.below(new byte[] {1})));
        append(one, "a");
        append(one, "b");
        await(one.saveSnapshot(new RoleJournal.Snapshot(2, 0, new StoredPayload(4, "", new byte[600_000]), Optional.empty())));
        await(one.deleteTo(Long.MAX_VALUE));
        append(await(journals.open(shard.below(new byte[] {1}))), "c");
        RoleJournal again = await(journals.open(shard.below(new byte[] {1})));
        assertEquals(3, again.highestSequenceNr());
        assertEquals(List.of("c"), texts(again));
        assertEquals(600_000, await(again.loadSnapshot(ALL)).orElseThrow().payload().bytes().length);
        assertEquals(Optional.empty(), await(await(journals.open(shard.below(new byte[] {2}))).loadSnapshot(ALL)));
    }

    @Test
    void locationsKeepTheirStoredForm() {
        assertEquals("0.j.sha256:/shop/id/e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                JournalLocation.ofId("shop", "").toString());
        assertEquals("0.j.sha256:/shop/shard/cart/3", JournalLocation.ofShard("shop", "cart/3").toString());
        assertEquals(new JournalLocation(PartitionId.parse("2.j.x"), "y"),
                JournalLocation.decode(HexFormat.of().parseHex("0100000005322e6a2e780000000179")));
    }

    private RoleJournal recover(String deployment, String id) {
        return await(journals.recover(deployment, id, false));
    }

    private void storeShared(String id, int serializerId) {
        await(await(ClaimedRows.claim(store, PersistencePartition.of(id), Runnable::run))
                .commit(List.of(new RowOp.Put(JournalKeys.event(1), event(serializerId, "old").encode()))));
    }

    private static void append(RoleJournal journal, String text) {
        long next = journal.highestSequenceNr() + 1;
        await(journal.write(next, next, List.of(new RoleJournal.Numbered(next, event(20, text))), false));
    }

    private static StoredEvent event(int serializerId, String text) {
        return new StoredEvent(
                0, "w", "", List.of(), new StoredPayload(serializerId, "", text.getBytes(StandardCharsets.UTF_8)),
                Optional.empty());
    }

    private static List<String> texts(RoleJournal journal) {
        return await(journal.read(0, Long.MAX_VALUE)).events().stream()
                .map(event -> new String(event.event().payload().bytes(), StandardCharsets.UTF_8)).toList();
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
