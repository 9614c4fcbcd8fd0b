package io.lazuli.systemtest.workflows;

import static io.lazuli.systemtest.workflows.RawHub.end;
import static io.lazuli.systemtest.workflows.RawHub.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hub on three nodes that loses its leader, and then all of them. */
@Tag(Area.WORKFLOWS)
class HubMovesTest {

    @Test
    void aRunningActivityStaysWithItsWorkerAndTimersOutliveTheCloud() {
        try (TestCloud cloud = TestCloud.start(3, "lazuli.store.max-groups = 1")) {
            cloud.awaitWhole();
            String leader = cloud.leaderOf(0);
            // The port of the first node is the shared one, so it may lead to any node.
            String other = leader.equals("node-2") ? "node-3" : "node-2";
            try (RawHub hub = new RawHub(cloud.workflowEndpoint(other), "moves")) {
                RawHub.Worker worker = hub.work();
                hub.start("one", "flow");
                hub.answer(worker.next(), task(0, "slow", ""));
                WorkItem running = worker.next();
                // A drain moves only roles. The hub and the port of a drained node go on.
                cloud.command("node", "drain", leader);
                cloud.command("node", "drain", other);
                hub.signal("one", "nobody waits", "");
                hub.answer(worker.next());

                cloud.kill(leader);
                hub.start("two", "flow");
                WorkItem second = worker.next();
                assertEquals("two", second.getEpisode().getId());
                long fireMillis = cloud.clock(other).epochMillis() + Duration.ofDays(3).toMillis();
                hub.answer(second,
                        Action.newBuilder().setTimer(Timer.newBuilder().setFireAt(Events.timestamp(fireMillis))).build());
                assertEquals(Optional.empty(), worker.poll(Duration.ofSeconds(3)), "the activity is not handed out again");
                hub.complete(running, "once");
                hub.answer(worker.next(), end("done"));
            }

            cloud.nodeIds().stream().filter(node -> !node.equals(leader)).forEach(cloud::kill);
            cloud.advance(Duration.ofDays(3));
            cloud.up();

            try (RawHub hub = new RawHub(cloud.workflowEndpoint("node-1"), "moves")) {
                assertEquals("done", hub.finished("one").getOutput().getValue());
                assertTrue(hub.work().next().getEpisode().getFreshList().getLast().hasTimerFired());
            }
        }
    }
}
