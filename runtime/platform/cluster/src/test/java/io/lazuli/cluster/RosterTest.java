package io.lazuli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.cluster.Roster.NodeCard;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RosterTest {

    private static final NodeId NODE = new NodeId("node-1");

    private final ActorTestKit kit = ActorTestKit.create();

    @AfterEach
    void end() {
        kit.shutdownTestKit();
    }

    @Test
    void othersHearOfAWarningAndOfItsEnd() {
        NodeWarnings warnings = new NodeWarnings();
        ActorRef<Roster.Command> roster = kit.spawn(
                Roster.create(new NodeCard(NODE, 5, 7, "h:1", Set.of("storage"), "here", Map.of(), List.of()), warnings));
        TestProbe<Roster.Command> other = kit.createTestProbe(Roster.Command.class);
        kit.system().receptionist().tell(Receptionist.register(Roster.SERVICE_KEY, other.getRef()));
        awaitWarnings(other, List.of());

        warnings.raise("disk", "the disk is full");
        awaitWarnings(other, List.of("the disk is full"));
        TestProbe<Roster.Known> known = kit.createTestProbe(Roster.Known.class);
        roster.tell(new Roster.Ask(known.getRef()));
        assertEquals(List.of("the disk is full"), known.receiveMessage().cards().get(NODE).warnings());

        warnings.clear("disk");
        awaitWarnings(other, List.of());
    }

    private static void awaitWarnings(TestProbe<Roster.Command> other, List<String> expected) {
        while (!(other.receiveMessage() instanceof Roster.Introduce introduce && introduce.card().warnings().equals(expected))) {
            // An earlier introduction.
        }
    }
}
