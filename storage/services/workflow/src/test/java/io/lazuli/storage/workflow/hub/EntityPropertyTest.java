package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedEntities.call;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.lock;
import static io.lazuli.storage.workflow.hub.ScriptedEntities.unlock;
import static io.lazuli.storage.workflow.hub.ScriptedWork.end;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.BatchRequest;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/**
 * Workflows lock some entities, call each twice, and end in any way. A client sends numbered signals, and one entity passes
 * its batches on to another. Meanwhile the hub restarts, forgets, and gets answers late, twice and in part.
 */
class EntityPropertyTest {

    private static final List<String> IDS = List.of("@log@", "@log@a", "@log@a@b", "@log@\u00e4");
    private static final String MIRROR = "@log@mirror";
    private static final int WORKFLOWS = 25;
    private static final int SIGNALS = 100;
    private static final int MAX_STEPS = 200_000;

    private final List<Command.Builder> answers = new ArrayList<>();
    private final Map<String, List<String>> lockSets = new LinkedHashMap<>();
    private final Map<String, List<String>> signals = new HashMap<>();
    private SplittableRandom random;
    private SimulatedHub hub;
    private ScriptedEntities entities;
    private int sent;

    @RepeatedTest(20)
    void eachMessageCountsOnceInItsOrderAndNoStrangerEntersASection(RepetitionInfo repetition) {
        random = new SplittableRandom(Seeds.random().nextLong() + repetition.getCurrentRepetition());
        hub = new SimulatedHub(random);
        entities = new ScriptedEntities(hub);
        for (int step = 0; !isDone(); step++) {
            assertTrue(step < MAX_STEPS, "the workflows do not end");
            step();
        }

        IDS.forEach(this::checkLog);
        assertEquals(entities.state(IDS.getFirst()), entities.state(MIRROR));
        lockSets.keySet().forEach(id -> hub.apply(Command.newBuilder().setId(id).setPurge(Events.NOTHING)));
        assertEquals("EEEEEHSSSSS", hub.tags());
        assertEquals(EntityCounts.newBuilder().setEntities(5).build(),
                hub.state.header.getEntities().toBuilder().clearFinishedOperations().build());
        assertEquals(Stream.concat(IDS.stream(), Stream.of(MIRROR)).mapToLong(id -> entities.state(id).length()).sum(),
                hub.state.header.getBytes());
    }

    private boolean isDone() {
        return sent == SIGNALS && lockSets.size() == WORKFLOWS
                && lockSets.keySet().stream().noneMatch(id -> hub.workflow(id).isOpen()) && !hub.deliverMail()
                && hub.state.backlog.batches() == 0;
    }

    private void checkLog(String id) {
        List<String> log = List.of(entities.state(id).split(" "));
        assertEquals(signals.get(id), log.stream().filter(name -> name.startsWith("s")).toList());
        for (String workflow : lockSets.keySet()) {
            long recorded = Blocking.await(History.read(hub.rows, hub.workflow(workflow).head)).orElseThrow().past().stream()
                    .filter(event -> event.getEntityCalled().getTarget().getValue().equals(id)).count();
            assertEquals(recorded, Collections.frequency(log, workflow), workflow + " in " + log);
            assertTrue(log.lastIndexOf(workflow) - log.indexOf(workflow) <= 1, workflow + " was interrupted in " + log);
        }
    }

    private void step() {
        int choice = random.nextInt(200);
        if (choice < 2) {
            hub.restart();
        } else if (choice < 3 && !lockSets.isEmpty()) {
            hub.apply(Command.newBuilder().setId("w" + random.nextInt(lockSets.size()))
                    .setTerminate(TerminateRequest.getDefaultInstance()));
        } else if (choice < 10) {
            hub.forget(anyEntity());
        } else if (choice < 14 && lockSets.size() < WORKFLOWS) {
            String id = "w" + lockSets.size();
            lockSets.put(id, Stream.generate(this::anyEntity).limit(3).distinct().toList());
            entities.flows.start(id);
        } else if (choice < 26 && sent < SIGNALS) {
            String id = anyEntity();
            signals.computeIfAbsent(id, first -> new ArrayList<>()).add("s" + ++sent);
            entities.send(id, "s" + sent, 0);
        } else if (choice < 100) {
            hub.deliverMail();
        } else if (choice < 150 && !answers.isEmpty()) {
            int index = random.nextInt(answers.size());
            hub.apply(random.nextInt(4) == 0 ? answers.get(index) : answers.remove(index));
        } else if (hub.lease(ScriptedEntities.WORKER) instanceof Lease lease) {
            answers.add(lease.work.isBatch() ? runBatch(lease) : runEpisode(lease));
        }
    }

    private Command.Builder runBatch(Lease lease) {
        BatchRequest batch = hub.batchOf(lease);
        BatchAnswer.Builder answer = ScriptedEntities.answerTo(lease, batch, 1 + random.nextInt(batch.getOperationsCount()));
        if (batch.getId().equals(IDS.getFirst())) {
            String added = answer.getState().getValue().substring(batch.getState().getValue().length()).strip();
            answer.addActionsBuilder().getSignalBuilder().setId(MIRROR).setOperation(added);
        }
        return EntityMail.to(batch.getId(), EntityChange.newBuilder().setAnswer(answer));
    }

    private Command.Builder runEpisode(Lease lease) {
        String id = lease.work.key.id();
        List<String> locked = lockSets.get(id);
        List<Event> events = hub.eventsOf(lease);
        int actions = (int) events.stream().filter(Events::isAction).count();
        assertEquals(actions, events.stream().filter(event -> Events.stepOf(event) >= 0).count(), "each action has one outcome");
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(lease.token);
        if (actions == 0) {
            answer.addActions(lock(locked.toArray(String[]::new)));
        } else if (actions <= 2 * locked.size()) {
            answer.addActions(call(locked.get(actions % locked.size()), id).setId(actions));
        } else if (random.nextBoolean()) {
            locked.forEach(entity -> answer.addActions(unlock(entity).setId(actions + answer.getActionsCount())));
        }
        if (actions > 2 * locked.size() || random.nextInt(20) == 0) {
            answer.addActions(end(Status.COMPLETED).setId(Short.MAX_VALUE));
        }
        return Command.newBuilder().setId(id).setAnswer(answer);
    }

    private String anyEntity() {
        return IDS.get(random.nextInt(IDS.size()));
    }
}
