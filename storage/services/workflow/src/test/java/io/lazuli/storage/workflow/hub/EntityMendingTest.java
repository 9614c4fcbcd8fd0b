package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityCallFailed;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.QueuedLock;
import io.lazuli.storage.workflow.proto.QueuedOperation;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.EntityKeys;
import io.lazuli.storage.workflow.rows.EntityQueue;
import io.lazuli.storage.workflow.rows.HubRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Durable entities and their workflows go on after ranges of their hub's rows were lost, or replaced by older ones. */
class EntityMendingTest {

    private static final String A = "@log@a";
    private static final String B = "@log@b";
    private static final List<String> IDS = List.of(A, "@log@a@b", B);
    private static final int ROUNDS = 150;
    private static final int MAX_STEPS = 50_000;

    @TempDir
    private static Path root;
    private static RecoveredStore store;
    private static int partitions;

    private final RandomGenerator random = Seeds.random();
    private final List<String> report = new ArrayList<>();
    private final Map<String, List<String>> lockSets = new LinkedHashMap<>();
    private final SimulatedHub hub = new SimulatedHub(random);
    private final ScriptedEntities entities = new ScriptedEntities(hub);
    private int signals;

    @BeforeAll
    static void open() throws IOException {
        store = RecoveredStore.open(root, StoreSettings.of(ConfigFactory.defaultReference()), List.of(), 0, true);
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void lostHeadsStepsAndLockRequestsLoseNothing() {
        entities.send(A, "before", 0);
        entities.drain(A);
        entities.begin("holder", ScriptedEntities.lock(A, B));
        entities.flows.answer("holder", ScriptedEntities.call(A, "inside"));
        entities.send(A, "stranger", 0);
        entities.begin("next", ScriptedEntities.lock(A));

        damage(List.of(), all("EHLs"));
        entities.flows.pass(0);

        assertEquals("before inside", entities.drain(A));
        assertEquals("holder", entities.holder(B));
        assertTrue(entities.flows.answer("holder", ScriptedEntities.unlock(A)).getLast().hasEntityCompleted());
        assertEquals("before inside stranger", entities.drain(A));
        assertTrue(entities.flows.answer("next").getLast().hasLockGranted());
    }

    @Test
    void aLostCallFailsAndALockRequestKeepsItsPlaceBehindTheGap() {
        entities.send(A, "first", 0);
        entities.begin("caller", ScriptedEntities.call(A, "lost"));
        entities.send(A, "third", 0);
        entities.begin("locker", ScriptedEntities.lock(A));
        entities.send(A, "behind", 0);

        damage(List.of(), List.of(new KeyRange(EntityQueue.INBOX.key(A, 1), EntityQueue.INBOX.key(A, 2))));

        assertEquals(List.of(A + ": operations may be missing, or run again", "caller"), report);
        assertEquals(List.of("first third", "locker"), List.of(entities.drain(A), entities.holder(A)));
        EntityCallFailed failed = entities.flows.answer("caller").getLast().getEntityFailed();
        assertEquals(List.of("lost", "EntityOperationLost"), List.of(failed.getRequestId(), failed.getFailure().getType()));
    }

    @Test
    void aLostStateIsReportedAndTheLockOfALostWorkflowEnds() {
        entities.send(A, "forgotten", 0);
        entities.drain(A);
        entities.begin("holder", ScriptedEntities.lock(A));
        entities.send(A, "waiting", 0);

        damage(List.of(), all("Si"));
        entities.flows.pass(0);

        assertEquals(List.of(A + ": its state is lost"), report);
        assertEquals("waiting", entities.drain(A));
    }

    @Test
    void aLostHeaderTellsOfEntitiesOnlyIfAnyRowDoes() {
        entities.begin("one");
        damage(List.of(), all("H"));
        assertFalse(hub.state.header.hasEntities());

        entities.begin("two", ScriptedEntities.signal(A, "fail"));
        entities.drain(A);
        damage(List.of(), all("H"));
        assertTrue(hub.state.header.hasEntities());
    }

    @Test
    void afterAnyDamageAllWorkEndsAndAnEntityThatIsNotReportedHasLostNothing() {
        for (int round = 0; round < ROUNDS; round++) {
            load(List.of());
            lockSets.clear();
            List<Row> older = rowsAfterSomeWork();
            List<Row> rows = rowsAfterSomeWork();
            List<KeyRange> hit = Stream.generate(() -> anyRange(rows)).limit(1 + random.nextInt(4)).toList();
            Map<String, List<String>> accepted = IDS.stream().collect(Collectors.toMap(id -> id, id -> signalsOf(id, rows)));

            DamagedHub damaged = damage(random.nextBoolean() ? older : List.of(), hit);

            checkHeadsAndCounts();
            Set<String> known = rowsOf("E").map(row -> HubRows.idOf(row.key())).collect(Collectors.toSet());
            // As the manual advises.
            lockSets.keySet().stream().filter(damaged::isHistoryHit).forEach(this::terminate);
            for (int step = 0; hub.deliverMail() || hub.state.backlog.batches() + hub.state.backlog.episodes() > 0; step++) {
                assertTrue(step < MAX_STEPS, "the work does not end");
                work();
            }
            assertEquals(List.of(), lockSets.keySet().stream().filter(id -> hub.workflow(id).isOpen()).toList());
            assertFalse(hub.tags().matches(".*[LPQmr].*"), hub.tags());
            assertEquals(0, hub.state.header.getEntities().getLocked());
            checkHeadsAndCounts();
            known.stream().filter(id -> report.stream().noneMatch(line -> line.startsWith(id + ":")))
                    .forEach(id -> assertEquals(accepted.get(id), signalsOf(id, List.of()), id));
        }
    }

    private void checkHeadsAndCounts() {
        long locked = 0;
        for (HubEntity entity : IDS.stream().map(hub::entity).filter(entity -> entity.head != null).toList()) {
            QueuedLock next = entity.nextLockRequest();
            boolean runnable = HubEntity.runnableQueue(entity.head) != null;
            assertTrue(next == null || entity.head.hasHolder() || EntityQueue.HOLDER.size(entity.head) > 0
                    || next.getBehind() > entity.head.getInbox().getFrom(), "a request that is due is granted");
            assertEquals(entity.head.getLockRequests(), entity.lockRequests.size());
            assertEquals(runnable, hub.state.backlog.find(entity.id, WorkToken.EPISODE) != null);
            entity.lockRequests.values().forEach(request -> assertTrue(request.getNumber() <= hub.state.header.getLastNumber()));
            locked += entity.head.hasHolder() ? 1 : 0;
        }
        EntityCounts counts = hub.state.header.getEntities();
        assertEquals(List.of(rowsOf("S").count(), rowsOf("PQ").count(), locked),
                List.of(counts.getEntities(), counts.getWaitingOperations(), counts.getLocked()));
        assertEquals(rowsOf("PQS").mapToLong(row -> row.value().length).sum()
                + lockSets.keySet().stream().mapToLong(id -> Transition.bytesOf(hub.workflow(id).head)).sum(),
                hub.state.header.getBytes());
    }

    /** Those of the client that have run, and then those that wait among these rows. */
    private List<String> signalsOf(String id, List<Row> rows) {
        return Stream.concat(Stream.of(entities.state(id).split(" ")), rows.stream()
                        .filter(row -> row.key()[0] == EntityKeys.INBOX && HubRows.idOf(row.key()).equals(id))
                        .map(row -> HubRows.parse(QueuedOperation.parser(), row.value()).getName()))
                .filter(name -> name.startsWith("s")).toList();
    }

    private List<Row> rowsAfterSomeWork() {
        for (int steps = 10 + random.nextInt(80); steps > 0; steps--) {
            int choice = random.nextInt(100);
            if (choice < 8 || lockSets.isEmpty()) {
                String id = "w" + lockSets.size();
                lockSets.put(id, Stream.generate(this::anyEntity).limit(3).distinct().toList());
                entities.flows.start(id);
            } else if (choice < 10) {
                terminate("w" + random.nextInt(lockSets.size()));
            } else if (choice < 25) {
                entities.send(anyEntity(), "s" + ++signals, 0);
            } else if (choice < 65) {
                hub.deliverMail();
            } else {
                work();
            }
        }
        return rows();
    }

    /** A workflow locks its entities, calls each, unlocks them, and makes a last call. */
    private void work() {
        Lease lease = hub.lease(ScriptedEntities.WORKER);
        if (lease == null) {
            return;
        }
        String id = lease.work.key.id();
        if (lease.work.isBatch()) {
            hub.apply(EntityMail.to(id,
                    EntityChange.newBuilder().setAnswer(ScriptedEntities.answerTo(lease, hub.batchOf(lease), 1))));
            return;
        }
        List<String> locked = lockSets.get(id);
        List<Event> events = hub.eventsOf(lease);
        int done = (int) events.stream().filter(event -> Events.stepOf(event) >= 0).count();
        assertEquals(done, events.stream().filter(event -> event.hasEntityCalled() || event.hasLockRequested()).count());
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(lease.token);
        if (done == 0) {
            answer.addActions(ScriptedEntities.lock(locked.toArray(String[]::new)));
        } else if (done <= locked.size()) {
            locked.forEach(entity -> assertEquals(id, entities.holder(entity), "a section has all its locks"));
            answer.addActions(ScriptedEntities.call(locked.get(done - 1), id).setId(done));
        } else if (done == locked.size() + 1) {
            answer.addActions(ScriptedEntities.unlock(A).setId(done)).addActions(ScriptedEntities.call(A, id).setId(done + 1));
        } else {
            answer.addActions(ScriptedWork.end(Status.COMPLETED).setId(done + 1));
        }
        hub.apply(Command.newBuilder().setId(id).setAnswer(answer));
    }

    private void terminate(String id) {
        hub.apply(Command.newBuilder().setId(id).setTerminate(TerminateRequest.getDefaultInstance()));
    }

    private String anyEntity() {
        return IDS.get(random.nextInt(IDS.size()));
    }

    private KeyRange anyRange(List<Row> rows) {
        List<KeyRange> kinds = all("EHLPQSims");
        int from = random.nextInt(rows.size());
        return random.nextBoolean() ? kinds.get(random.nextInt(kinds.size())) : new KeyRange(rows.get(from).key(),
                HubRows.after(rows.get(Math.min(rows.size() - 1, from + random.nextInt(5))).key()));
    }

    private static List<KeyRange> all(String tags) {
        return tags.chars().mapToObj(tag -> new KeyRange(HubRows.first((byte) tag), HubRows.end((byte) tag))).toList();
    }

    /** Replaces the rows that are hit by the older ones, mends them, and starts a hub on the result. */
    private DamagedHub damage(List<Row> older, List<KeyRange> hit) {
        DamagedHub damaged =
                new DamagedHub(store, new PartitionId(0, PartitionKind.MAP, "hub" + ++partitions), hit, Header.newBuilder());
        damaged.write(puts(older.stream().filter(row -> damaged.isHit(row.key()))));
        damaged.write(puts(rows().stream().filter(row -> !damaged.isHit(row.key()))));
        damaged.get(HubRows.header()).ifPresent(value -> damaged.header().mergeFrom(HubRows.parse(Header.parser(), value)));
        report.clear();
        damaged.put(HubRows.header(),
                new HubMending(damaged).run(hub.clock.epochMillis(), report::add, report::add, report::add));
        List<Row> mended = new ArrayList<>();
        damaged.each(new byte[0], null, mended::add);
        load(mended);
        return damaged;
    }

    private void load(List<Row> rows) {
        long epoch = Blocking.await(hub.rows.store().claim(hub.rows.partition())).epoch();
        List<RowOp> ops = new ArrayList<>(List.of(new RowOp.DeleteRange(new byte[0], null)));
        ops.addAll(puts(rows.stream()));
        Blocking.await(hub.rows.store().commit(new RowBatch(hub.rows.partition(), epoch, ops)));
        hub.restart();
    }

    private static List<RowOp> puts(Stream<Row> rows) {
        return rows.<RowOp>map(row -> new RowOp.Put(row.key(), row.value())).toList();
    }

    private Stream<Row> rowsOf(String tags) {
        return rows().stream().filter(row -> tags.indexOf(row.key()[0]) >= 0);
    }

    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        Blocking.await(hub.rows.each(new byte[0], null, rows::add));
        return rows;
    }
}
