package io.lazuli.storage.workflow.hub;

import static io.lazuli.storage.workflow.hub.ScriptedWork.kinds;
import static io.lazuli.storage.workflow.hub.ScriptedWork.task;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Who gets which work: after crashes, with cached runs, and by the hub's settings. */
class BacklogTest {

    private static final int CRASHES_UNTIL_FAILURE = 5;

    private final SimulatedHub hub = new SimulatedHub(Seeds.random());
    private final ScriptedWork work = new ScriptedWork(hub, ScriptedWork.ROLE);
    private final Map<String, ActorRef<SessionNews>> sessions = new HashMap<>();

    @Test
    void aStepThatCrashesItsHostFailsAndItsNeighboursInThatHostDoNot() {
        work.start("order");
        work.answer("order", task("poison"), task("read"), task("read"));
        hub.restart();
        int crashes = 0;

        for (int round = 0; round < 100 && !work.openTasks("order").isEmpty(); round++) {
            List<Lease> out = leaseAll(role("first", "host"), role("second", "host")).stream()
                    .filter(lease -> !lease.work.isEpisode()).toList();
            boolean poisoned = out.stream().anyMatch(lease -> lease.work.key.taskId() == 0);
            crashes += poisoned ? 1 : 0;
            for (Lease lease : out) {
                if (poisoned) {
                    crash(lease);
                    assertEquals(HubReply.UNCHANGED, crash(lease), "a repeated report does not count");
                } else {
                    work.succeed("order", lease.work.key.taskId());
                }
            }
            hub.restart();
        }

        assertEquals(CRASHES_UNTIL_FAILURE, crashes);
        assertEquals(Set.of("TASK_FAILED 0", "TASK_COMPLETED 1", "TASK_COMPLETED 2"),
                Set.copyOf(kinds(work.answer("order")).subList(4, 7)));
    }

    @Test
    void oneHostIsEmptiedForASuspectWhileAnotherGoesOn() {
        work.start("order");
        work.answer("order", task("poison"));
        crash(work.lease("order", 0));
        crash(work.lease("order", 0));
        work.start("other");
        work.answer("other", task("read"), task("read"));
        hub.restart();

        Map<String, List<String>> byHost = leaseAll(role("first", "a"), role("second", "b")).stream()
                .collect(Collectors.groupingBy(lease -> lease.worker.profile.process(),
                        Collectors.mapping(lease -> lease.work.key.id(), Collectors.toList())));

        assertEquals(Set.of(List.of("order"), List.of("other", "other")), Set.copyOf(byHost.values()));
    }

    @Test
    void anEpisodeGoesToTheRoleThatHasCachedItsRunAndComesWholeIfThatHasDroppedIt() {
        work.start("order");
        WorkerProfile[] both = {role("first", "a"), role("second", "b")};
        Lease before = leaseAll(both).getFirst();
        for (int episode = 0; episode < 4; episode++) {
            hub.eventsOf(before);
            hub.apply(Command.newBuilder().setId("order")
                    .setAnswer(EpisodeAnswer.newBuilder().setToken(before.token).setCached(true)));
            work.signal("order", "more", "");
            Lease next = leaseAll(both).getFirst();
            assertEquals(List.of(before.worker, before.token), List.of(next.worker, continued(next)));
            before = next;
        }

        hub.state.backlog.requeue(before);

        assertEquals("", continued(hub.state.backlog.next(0)));
    }

    @Test
    void theStepTimeoutIsOnlyForSdksAndCountsThroughRedeliveries() {
        ScriptedWork sdk = new ScriptedWork(hub, ScriptedWork.SDK);
        work.start("of role");
        work.answer("of role", task("slow"));
        work.lease("of role", 0);
        sdk.start("of sdk");
        sdk.answer("of sdk", task("slow"));
        hub.state.backlog.release(sdk.lease("of sdk", 0), true);
        long deliveredMillis = hub.clock.epochMillis();
        hub.clock.advanceMillis(500);
        sdk.lease("of sdk", 0);
        assertNull(hub.state.backlog.takeTimedOut(Long.MAX_VALUE), "there is none by default");

        hub.state.configure(1_000, -1);

        assertNull(hub.state.backlog.takeTimedOut(deliveredMillis + 999));
        assertEquals("of sdk", hub.state.backlog.takeTimedOut(deliveredMillis + 1_000).key.id());
    }

    @Test
    void aLargeHistoryGoesToJavaScriptOrToAnyWorkerWithinTheHubsSetting() {
        WorkerProfile limited = new WorkerProfile("limited", List.of(), 1, 1, false, false, "", false, true, "");
        WorkerProfile javaScript = new WorkerProfile("js", List.of(), 1, 1, false, false, "", true, true, "");
        ScriptedWork sdk = new ScriptedWork(hub, ScriptedWork.SDK);
        sdk.start("large");
        for (int i = 0; i < 6; i++) {
            sdk.answer("large");
            sdk.signal("large", "more", "m".repeat(WorkflowLimits.MAX_PAYLOAD_BYTES));
        }
        Lane.Key lane = hub.state.backlog.find("large", WorkToken.EPISODE).lane.key;

        assertEquals(List.of(false, false, true),
                Stream.of(0, 6, 7).map(mib -> limited.serves(lane, Reserved.NOTHING, mib)).toList());
        assertEquals(List.of(true, false, true),
                Stream.of(0, 6, 7).map(mib -> javaScript.serves(lane, Reserved.NOTHING, mib)).toList());
    }

    private String continued(Lease lease) {
        return hub.state.backlog.cachedRuns.take(lease, work.head(lease.work.key.id()));
    }

    private HubReply crash(Lease lease) {
        return hub.apply(Command.newBuilder().setId(lease.work.key.id()).setCrashed(lease.token));
    }

    /** It waits for the activities that a new writer holds back at first. */
    private List<Lease> leaseAll(WorkerProfile... profiles) {
        Backlog backlog = hub.state.backlog;
        IntStream.range(0, 30).forEach(tick -> backlog.tick());
        for (WorkerProfile profile : profiles) {
            backlog.sync(new HubRequest.Sync("", sessionOf(profile), profile, List.of(), 0), 0);
        }
        return Stream.generate(() -> backlog.next(hub.clock.epochMillis())).takeWhile(Objects::nonNull).toList();
    }

    private ActorRef<SessionNews> sessionOf(WorkerProfile profile) {
        return sessions.computeIfAbsent(profile.label(), label -> TestInbox.<SessionNews>create(label).getRef());
    }

    private static WorkerProfile role(String label, String process) {
        return new WorkerProfile(label, List.of(), 64, 64, true, false, "code", true, true, process);
    }
}
