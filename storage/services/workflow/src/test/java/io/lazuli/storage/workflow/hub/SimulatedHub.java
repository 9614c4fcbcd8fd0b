package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.ManualClock;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.proto.BatchRequest;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Delivery;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.HubReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state classes of a hub on rows in memory, without the actor. Each command is committed by itself. */
final class SimulatedHub {

    private static final PartitionId PARTITION = new PartitionId(0, PartitionKind.MAP, "hub test/test/1");

    private static final HubName NAME = HubName.ofDeployment("test", "shop");

    final ManualClock clock = new ManualClock(1_700_000_000_000L);
    final HubReader rows;
    HubState state;

    private final MemoryRowStore store = new MemoryRowStore();
    private final Map<String, Workflow> inMemory = new HashMap<>();
    private final Map<String, HubEntity> entities = new HashMap<>();
    private final RandomGenerator random;
    private long epoch;
    private boolean hasRewindLevel;

    SimulatedHub(RandomGenerator random) {
        this(random, true);
    }

    /** @param hasRewindLevel false for a hub that writes the forms of the release before, until {@link #upgrade} */
    SimulatedHub(RandomGenerator random, boolean hasRewindLevel) {
        this.hasRewindLevel = hasRewindLevel;
        this.random = random;
        this.rows = new HubReader(store, PARTITION, ReadPoint.latest(), Runnable::run);
        restart();
    }

    /** Forgets all that is not in the rows. */
    void restart() {
        epoch = Blocking.await(store.claim(PARTITION)).epoch();
        inMemory.clear();
        entities.clear();
        state = Blocking.await(HubState.read(rows, new Backlog(1, epoch), random));
        if (hasRewindLevel) {
            state.reachRewindLevel();
        }
    }

    void upgrade() {
        hasRewindLevel = true;
        restart();
    }

    /** Adds all workflows to the index of terms. */
    void backfill() {
        for (Optional<RowRange> page = state.terms.beginPage(); page.isPresent(); page = state.terms.beginPage()) {
            state.terms.read(Blocking.await(rows.page(page.get())));
            while (state.terms.addNext()) {
                commit();
            }
            commit();
        }
    }

    Workflow workflow(String id) {
        return inMemory.computeIfAbsent(id, unknown -> Blocking.await(Workflow.read(rows, id)));
    }

    HubEntity entity(String id) {
        return entities.computeIfAbsent(id, unknown -> Blocking.await(HubEntity.read(rows, id)));
    }

    /** The item of an entity's lease. */
    BatchRequest batchOf(Lease lease) {
        OperationBatch.Loaded loaded =
                Blocking.await(OperationBatch.next(entity(lease.work.key.id()), lease.work.deliveries).read(rows)).orElseThrow();
        lease.batch = loaded.taken();
        return loaded.request();
    }

    void forget(String id) {
        entities.remove(id);
        inMemory.remove(id);
    }

    HubReply apply(Command.Builder command) {
        return apply(command.build(), false);
    }

    /** False if none is due. */
    boolean deliverMail() {
        for (Mailbox mailbox : List.of(state.mail, state.longMail)) {
            mailbox.beginRefill().ifPresent(range -> mailbox.refilled(Blocking.await(rows.page(range))));
        }
        Mailbox.Mail mail = state.takeMail(clock);
        if (mail != null) {
            state.deleteMail(mail.key());
            apply(mail.command(), true);
        }
        return mail != null;
    }

    /** Leases the next work to one worker that takes everything, and has lost what it had. Null if none waits. */
    Lease lease() {
        return lease(new WorkerProfile("", List.of(), 1_000, 1_000, true, false, "", false, true, ""));
    }

    Lease lease(WorkerProfile profile) {
        state.backlog.tick();
        state.backlog.sync(new HubRequest.Sync("", null, profile, List.of(), 0), 0);
        Lease lease = state.backlog.next(clock.epochMillis());
        if (lease != null) {
            state.backlog.sent(lease);
        }
        return lease;
    }

    /** The events of an episode. Those of the hub's memory must be those of the rows. */
    List<Event> eventsOf(Lease lease) {
        Workflow workflow = workflow(lease.work.key.id());
        Delivery delivery = Deliveries.ofEpisode(lease, workflow, "", clock.epochMillis());
        Head taking = workflow.head.toBuilder().clearInbox().addAllInbox(workflow.head.getInboxList().subList(0, lease.taken))
                .build();
        History history = Blocking.await(History.read(rows, taking)).orElseThrow();
        if (delivery.hasItem()) {
            EpisodeRequest cached = delivery.getItem().getEpisode();
            assertEquals(history.pastForWorkers(), cached.getPastList());
            assertEquals(history.inbox(), cached.getFreshList().subList(1, cached.getFreshCount()));
        }
        assertEquals(taking.getHistoryEvents(), history.past().size());
        return Stream.concat(history.pastForWorkers().stream(), history.inbox().stream()).toList();
    }

    /** The first byte of each row's key. */
    String tags() {
        return store.rowsOf(PARTITION).stream().map(row -> String.valueOf((char) row.key()[0])).collect(Collectors.joining());
    }

    private HubReply apply(Command command, boolean mailed) {
        if (command.hasEntity()) {
            HubReply reply = EntityChanges.apply(
                    new EntityTransition(state, entity(command.getId()), clock.epochMillis()), command.getEntity(), mailed);
            commit();
            return reply;
        }
        Workflow workflow = workflow(command.getId());
        Transition change = new Transition(state, workflow, clock.epochMillis());
        HubReply reply = !Lookup.isNeededBy(command) ? Commands.apply(change, command, mailed) : Blocking.await(
                Lookup.read(rows, NAME, command, workflow.head, state.header.getIndexed())).apply(change);
        commit();
        return reply;
    }

    private void commit() {
        if (!state.batch.isEmpty()) {
            assertTrue(state.batch.bytes() < StoreLimits.MAX_BATCH_BYTES - (1 << 20), "a batch of " + state.batch.bytes()
                    + " bytes");
            Blocking.await(store.commit(new RowBatch(PARTITION, epoch, state.seal().ops())));
        }
    }
}
