package io.lazuli.storage.workflow.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches on rows in memory: they find what a plain scan finds, and read little for it. */
class ListingTest {

    private static final List<String> NAMES = List.of("order", "ORDER", "mail", "ΟΔΟΣ", "οδοσ", "İ", "i", "rare");
    private static final PartitionId PARTITION = new HubLocation(new HubName("shop", "orders"), 0, 1).partition();
    private static final int PAGE = 50;

    private final RandomGenerator random = Seeds.random();
    private final MemoryRowStore store = new MemoryRowStore();
    private final HubReader rows = new HubReader(store, PARTITION, ReadPoint.latest(), Runnable::run);
    private final AtomicInteger wakings = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void everySearchFindsWhatAScanFindsInTheSameOrder(boolean indexed) {
        List<Head> all = IntStream.range(0, 2_500).mapToObj(number -> {
            Head.Builder head = head(pick(List.of("a", "b/", "ü", "😀", "Ａ")) + number, skewed(NAMES),
                    skewed(List.of(Status.COMPLETED, Status.RUNNING, Status.FAILED, Status.PENDING, Status.SUSPENDED)),
                    1 + random.nextInt(400));
            return head.putAllTags(someTags()).build();
        }).toList();
        store(all, indexed);

        for (int round = 0; round < 120; round++) {
            Set<Phase> phases = random.nextBoolean() ? Selection.ALL.phases()
                    : Set.copyOf(List.of(pick(List.of(Phase.values())), pick(List.of(Phase.values()))));
            long from = random.nextBoolean() ? 0 : random.nextInt(300);
            long to = random.nextBoolean() ? Selection.END_OF_TIME : from + random.nextInt(200);
            String prefix = pick(List.of("", "", "", "b/", "ü1"));
            String name = random.nextBoolean() ? "" : pick(NAMES);
            Map<String, String> tags = someTags();
            boolean newestFirst = random.nextBoolean();
            Comparator<Head> byId = Comparator.comparing(head -> head.getIdBytes().toByteArray(), Arrays::compareUnsigned);
            Comparator<Head> byTime = Comparator.comparingLong(Head::getCreatedMillis).thenComparing(byId);
            Selection selection = new Selection(phases, from, to, prefix, name, tags, Optional.empty());

            assertEquals(all.stream().filter(head -> phases.contains(Phase.of(head)) && head.getId().startsWith(prefix))
                    .filter(head -> head.getCreatedMillis() >= from && head.getCreatedMillis() <= to)
                    .filter(head -> name.isEmpty() || head.getName().equalsIgnoreCase(name))
                    .filter(head -> tags.keySet().stream().allMatch(key -> tags.get(key).equals(head.getTagsMap().get(key))))
                    .sorted(!prefix.isEmpty() ? byId : newestFirst ? byTime.reversed() : byTime).map(Head::getId).toList(),
                    ids(selection, newestFirst, pick(List.of(13, 100, Listing.MAX_PAGE))), selection::toString);
        }
        assertEquals(!indexed, wakings.get() > 0, "only a hub without its index is woken");
    }

    @Test
    void aSearchReadsAsLittleAsItsRarestConditionAllows() {
        int count = 30_000;
        store(IntStream.range(0, count).mapToObj(number -> head("w" + number, number < count / 2 ? "old" : "new",
                number % 5_000 == 7 ? Status.FAILED : Status.COMPLETED, number + 1).putTags("shop", "north")
                .putTags("customer", number % 10_000 == 9 ? "ada" : "other").putTags("half", "" + number / (count / 2))
                .putTags("even", "" + (number % 2 == 0)).putTags("odd", "" + (number % 2 == 1)).build()).toList(), true);

        assertFound(List.of("w10007", "w5007", "w7"), 2 * PAGE, search(Set.of(Phase.FAILED), "", "OLD", Map.of()));
        assertFound(List.of("w20009", "w10009", "w9"), 3 * PAGE,
                search(Set.of(Phase.COMPLETED), "", "", Map.of("customer", "ada", "shop", "north")));
        assertFound(List.of("w10009", "w20009", "w9"), 3, search(Selection.ALL.phases(), "w", "", Map.of("customer", "ada")));
        assertFound(List.of(), 2 * PAGE + Listing.MAX_PAGE, search(Selection.ALL.phases(), "", "old", Map.of("half", "1")));

        long before = store.rowsScanned();
        Listing.Page<Head> page =
                page(search(Selection.ALL.phases(), "", "", Map.of("even", "true", "odd", "true")), true, PAGE, "");
        assertEquals(List.of(), page.values());
        assertFalse(page.cursor().isEmpty(), "two frequent tags that never meet end the page early");
        assertTrue(store.rowsScanned() - before <= 2L * Listing.MAX_STEPS * Listing.MAX_PAGE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theChildrenOfAWorkflowAreThoseOfAllItsRoundsAndNoStrangers(boolean indexed) {
        Head parent = head("parent", "flow", Status.RUNNING, 50).setFirstExecution(10).setExecution(20).build();
        store(Stream.concat(Stream.of(parent), IntStream.of(9, 10, 20).mapToObj(execution ->
                head("child" + execution, "flow", Status.FAILED, 40 + execution)
                        .setParent(Parent.newBuilder().setId("parent").setExecution(execution)).build())).toList(), indexed);

        assertEquals(List.of("child20", "child10"), ids(Selection.childrenOf(parent), true, 1));
    }

    private void assertFound(List<String> ids, int maxRows, Selection selection) {
        long rowsBefore = store.rowsScanned();
        int pointReadsBefore = store.reads() - store.scans();
        Listing.Page<Head> page = page(selection, true, PAGE, "");
        assertEquals(ids, page.values().stream().map(Head::getId).toList());
        assertEquals("", page.cursor());
        assertTrue(store.rowsScanned() - rowsBefore <= maxRows, () -> store.rowsScanned() - rowsBefore + " rows");
        assertTrue(store.reads() - store.scans() - pointReadsBefore <= 3, "the header of each step, and one block of heads");
    }

    private List<String> ids(Selection selection, boolean newestFirst, int max) {
        List<String> ids = new ArrayList<>();
        String cursor = "";
        do {
            Listing.Page<Head> page = page(selection, newestFirst, max, cursor);
            assertTrue(page.values().size() <= max);
            page.values().forEach(head -> ids.add(head.getId()));
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        return ids;
    }

    private Listing.Page<Head> page(Selection selection, boolean newestFirst, int max, String cursor) {
        return Blocking.await(Listing.heads(rows, selection, newestFirst, max, cursor, wakings::incrementAndGet));
    }

    /** A hub that is not indexed has the terms of some of its workflows. */
    private void store(List<Head> heads, boolean indexed) {
        long epoch = Blocking.await(store.claim(PARTITION)).epoch();
        Header.Builder header = Header.newBuilder().setIndexed(indexed);
        for (Head head : heads) {
            Phase phase = Phase.of(head);
            header.putCounts(phase.code(), header.getCountsOrDefault(phase.code(), 0) + 1);
            List<RowOp> ops = new ArrayList<>(List.of(new RowOp.Put(HubRows.head(head.getId()), head.toByteArray()),
                    new RowOp.Put(HubRows.index(phase, head.getCreatedMillis(), head.getId()), new byte[] {(byte) phase.code()}),
                    new RowOp.Put(HubRows.header(), header.build().toByteArray())));
            if (indexed || random.nextBoolean()) {
                HubRows.terms(head).forEach(key -> ops.add(new RowOp.Put(key, new byte[0])));
            }
            Blocking.await(store.commit(new RowBatch(PARTITION, epoch, ops)));
        }
    }

    private Map<String, String> someTags() {
        return Stream.of("a", "ab").filter(key -> random.nextBoolean())
                .collect(Collectors.toMap(key -> key, key -> skewed(List.of("bc", "c", "", "C"))));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Each choice is half as frequent as the one before. */
    private <T> T skewed(List<T> choices) {
        return choices.get(Math.min(choices.size() - 1, Integer.numberOfTrailingZeros(random.nextInt())));
    }

    private static Selection search(Set<Phase> phases, String prefix, String name, Map<String, String> tags) {
        return new Selection(phases, 0, Selection.END_OF_TIME, prefix, name, tags, Optional.empty());
    }

    private static Head.Builder head(String id, String name, Status status, long createdMillis) {
        return Head.newBuilder().setId(id).setName(name).setStatus(status).setCreatedMillis(createdMillis);
    }
}
