package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.EntityChange;
import io.lazuli.storage.workflow.proto.EntityDeletion;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What durable entities add to the bill. */
class EntityMeterTest {

    private static final String ID = "@log@a";

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedEntities entities = new ScriptedEntities(hub);

    @Test
    void eachMessageIsOneWriteHoweverOftenItsCodeRuns() {
        entities.send(ID, "now", 0);
        entities.send(ID, "later", 1_000);
        assertEquals(Map.of("write", 2L), usage());

        BatchAnswer.Builder answer = entities.run(ID);
        answer.addActionsBuilder().getSignalBuilder().setId(ID).setOperation("again");
        answer.addActionsBuilder().getStartBuilder().setId("one").setName("flow");
        entities.complete(ID, answer);
        entities.complete(ID, answer);
        entities.flows.pass(1_000);
        assertEquals("now again later", entities.drain(ID));
        assertEquals(Map.of("write", 2L), usage());

        entities.flows.answer("one", ScriptedEntities.lock(ID, "@log@b"));
        entities.flows.answer("one", ScriptedEntities.call(ID, "call"), ScriptedEntities.signal("@log@c", "signal"));
        entities.drain(ID);
        entities.flows.answer("one", ScriptedEntities.unlock(ID), ScriptedEntities.unlock("@log@b"));
        assertEquals(Map.of("write", 5L), usage());
    }

    @Test
    void anOperationIsStoredUntilItHasRunAndAStateUntilItIsDeleted() {
        entities.send(ID, "x".repeat(100), 1_000);
        assertTrue(hub.state.header.getBytes() > 100);
        entities.flows.pass(1_000);
        assertTrue(hub.state.header.getBytes() > 100);
        entities.drain(ID);
        assertEquals(100, hub.state.header.getBytes());

        hub.apply(EntityMail.to(ID, EntityChange.newBuilder().setDelete(
                EntityDeletion.newBuilder().setIncarnation(hub.entity(ID).head.getIncarnation()).setDeletesState(true))));

        assertEquals(0, hub.state.header.getBytes());
        assertEquals(Map.of("write", 1L, "delete", 1L), usage());
    }

    private Map<String, Long> usage() {
        return hub.state.takeUsage("shop", hub.clock.epochMillis()).stream()
                .collect(Collectors.toMap(counted -> UsageCounter.ofKey(counted.key()).variant(), Increment::amount));
    }
}
