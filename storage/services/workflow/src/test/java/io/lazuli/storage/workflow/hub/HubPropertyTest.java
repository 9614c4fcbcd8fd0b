package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.Seeds;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.proto.Timer;
import io.lazuli.storage.workflow.rows.History;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/**
 * Each workflow counts signals. An execution schedules an activity, a timer and a child, and continues as new after some signals,
 * with the signals that it has not counted. Meanwhile the hub restarts, forgets, and gets answers late and twice.
 */
class HubPropertyTest {

    private static final List<String> IDS = List.of("a", "a/b", "\u00e4");
    private static final int SIGNALS = 40;
    private static final int SIGNALS_PER_EXECUTION = 3;
    private static final int MAX_STEPS = 200_000;

    private SplittableRandom random = Seeds.random();
    private SimulatedHub hub = new SimulatedHub(random);
    private final List<Command.Builder> answers = new ArrayList<>();
    private final Map<String, Integer> sent = new HashMap<>();

    @RepeatedTest(10)
    void eachSignalIsSeenOnceAndInOrderAndAPurgeLeavesNoRow(RepetitionInfo repetition) {
        random = new SplittableRandom(random.nextLong() + repetition.getCurrentRepetition());
        hub = new SimulatedHub(random);
        IDS.forEach(id -> assertEquals(HubReply.CHANGED, hub.apply(start(id, "counter", "0"))));
        for (int step = 0; step < MAX_STEPS && IDS.stream().anyMatch(id -> hub.workflow(id).isOpen()); step++) {
            step();
        }
        IDS.forEach(id -> assertEquals(Status.COMPLETED, hub.workflow(id).head.getStatus()));
        while (hub.deliverMail()) {
            hub.forget(IDS.getFirst());
        }

        List<String> all = new ArrayList<>();
        Blocking.await(
                hub.rows.each(HubRows.first(HubRows.HEAD), HubRows.end(HubRows.HEAD), row -> all.add(HubRows.idOf(row.key()))));
        assertEquals(all.size(), hub.state.header.getCountsMap().values().stream().mapToLong(count -> count).sum());
        all.forEach(id ->
                hub.apply(Command.newBuilder().setId(id).setTerminate(TerminateRequest.newBuilder().setRecursive(true))));
        all.forEach(id -> assertEquals(HubReply.CHANGED, hub.apply(Command.newBuilder().setId(id).setPurge(Events.NOTHING))));
        while (hub.deliverMail()) {
            hub.forget(IDS.getFirst());
        }
        assertEquals("H", hub.tags());
        assertEquals(0, hub.state.header.getBytes());
        assertEquals(0, hub.state.backlog.episodes() + hub.state.backlog.tasks());
    }

    @Test
    void theLargestFanOutAndItsEndFitIntoBatches() {
        String id = "x".repeat(WorkflowLimits.MAX_ID_BYTES);
        hub.apply(start(id, "wide", ""));
        for (int round = 0; round < 4; round++) {
            hub.apply(Command.newBuilder().setId(id).setSignal(Signal.newBuilder().setName("more")));
            Lease lease = hub.lease();
            hub.eventsOf(lease);
            EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(lease.token);
            int count = WorkflowLimits.MAX_OPEN_STEPS / 4;
            IntStream.range(round * count, (round + 1) * count).forEach(step -> answer.addActions(
                    Action.newBuilder().setId(step).setChild(Child.newBuilder().setName("leaf").setId(id.substring(10) + step))));
            hub.apply(Command.newBuilder().setId(id).setAnswer(answer));
        }
        assertEquals(WorkflowLimits.MAX_OPEN_STEPS, hub.workflow(id).steps.size());

        assertEquals(HubReply.CHANGED,
                hub.apply(Command.newBuilder().setId(id).setTerminate(TerminateRequest.newBuilder().setRecursive(true))));
    }

    @Test
    void aLoopThatNeverContinuesFailsWithTheNameOfTheLimit() {
        hub.apply(start("loop", "loop", ""));
        String megabyte = "m".repeat(WorkflowLimits.MAX_PAYLOAD_BYTES);
        for (int step = 0; hub.workflow("loop").isOpen(); step++) {
            Lease lease = hub.lease();
            Deliveries.ofEpisode(lease, hub.workflow("loop"), "", hub.clock.epochMillis());
            hub.apply(Command.newBuilder().setId("loop").setAnswer(EpisodeAnswer.newBuilder().setToken(lease.token).addActions(
                    Action.newBuilder().setId(step)
                    .setTask(ScheduleTask.newBuilder().setName("poll").setInput(Events.text(megabyte))))));
            hub.apply(Command.newBuilder().setId("loop").setOutcome(completed(step)));
        }

        List<Event> past = Blocking.await(History.read(hub.rows, hub.workflow("loop").head)).orElseThrow().past();
        assertEquals("a history has at most 33554432 bytes; a workflow that goes on for long has to continue as new",
                past.getLast().getEnded().getFailure().getMessage());
    }

    private void step() {
        String id = IDS.get(random.nextInt(IDS.size()));
        switch (random.nextInt(12)) {
            case 0 -> signal(id);
            case 1, 2, 3 -> work();
            case 4, 5, 6 -> answer();
            case 7, 8 -> hub.deliverMail();
            case 9 -> hub.clock.advanceMillis(random.nextInt(100_000));
            case 10 -> hub.apply(random.nextInt(10) == 0 ? Command.newBuilder().setId(id).setSuspend(Remark.getDefaultInstance())
                    : Command.newBuilder().setId(id).setResume(Remark.getDefaultInstance()));
            default -> {
                if (random.nextInt(30) == 0) {
                    hub.restart();
                } else if (random.nextInt(5) == 0) {
                    hub.forget(id);
                }
            }
        }
    }

    private void signal(String id) {
        for (int burst = random.nextInt(5); burst > 0 && sent.getOrDefault(id, 0) < SIGNALS; burst--) {
            int number = sent.merge(id, 1, Integer::sum) - 1;
            assertEquals(HubReply.CHANGED,
                    hub.apply(Command.newBuilder().setId(id).setSignal(Signal.newBuilder().setName("" + number))));
        }
    }

    private void work() {
        Lease lease = hub.lease();
        if (lease != null) {
            Command.Builder command = Command.newBuilder().setId(lease.work.key.id());
            answers.add(lease.work.isEpisode() ? command.setAnswer(replay(hub.eventsOf(lease)).setToken(lease.token))
                    : command.setExecution(lease.work.execution).setOutcome(completed(lease.work.key.taskId())));
        }
    }

    private void answer() {
        if (!answers.isEmpty()) {
            int which = random.nextInt(answers.size());
            hub.apply(random.nextInt(5) == 0 ? answers.get(which) : answers.remove(which));
        }
    }

    private static EpisodeAnswer.Builder replay(List<Event> events) {
        Started started = events.stream().filter(Event::hasStarted).findFirst().orElseThrow().getStarted();
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder()
                .setCustomStatus(Events.text(events.size() % 2 == 0 ? "even" : ""));
        if (started.getName().equals("leaf")) {
            return answer.addActions(Action.newBuilder().setEnd(End.newBuilder().setStatus(Status.COMPLETED)));
        }
        List<Integer> outcomes = events.stream().map(Events::stepOf).filter(step -> step >= 0).toList();
        assertEquals(outcomes.size(), Set.copyOf(outcomes).size(), "outcomes come once");
        if (events.stream().noneMatch(Event::hasTaskScheduled)) {
            assertEquals(List.of(), outcomes, "no outcome of an earlier execution comes");
            return answer.addActions(Action.newBuilder().setId(0).setTask(ScheduleTask.newBuilder().setName("task")))
                    .addActions(Action.newBuilder().setId(1).setTimer(Timer.newBuilder().setFireAt(
                            Events.timestamp(Events.millis(events.getLast().getTime()) + 200_000L * (events.size() % 2)))))
                    .addActions(Action.newBuilder().setId(2).setChild(Child.newBuilder().setName("leaf")));
        }
        int before = Integer.parseInt(started.getInput().getValue());
        List<Event> signals = events.stream().filter(Event::hasSignal).toList();
        assertEquals(IntStream.range(before, before + signals.size()).mapToObj(Integer::toString).toList(),
                signals.stream().map(signal -> signal.getSignal().getName()).toList());
        End.Builder end = End.newBuilder().setResult(Events.text("" + (before + SIGNALS_PER_EXECUTION)));
        if (before + signals.size() == SIGNALS) {
            answer.addActions(Action.newBuilder().setId(3).setEnd(end.setStatus(Status.COMPLETED)));
        } else if (signals.size() >= SIGNALS_PER_EXECUTION) {
            answer.addActions(Action.newBuilder().setId(3).setEnd(end.setStatus(Status.CONTINUED_AS_NEW)
                    .addAllCarriedOver(signals.subList(SIGNALS_PER_EXECUTION, signals.size()))));
        }
        return answer;
    }

    private static Command.Builder start(String id, String name, String input) {
        return Command.newBuilder().setId(id)
                .setStart(Start.newBuilder().setStarted(Started.newBuilder().setName(name).setInput(Events.text(input))));
    }

    private static Event completed(int taskId) {
        return Event.newBuilder().setTaskCompleted(Succeeded.newBuilder().setTaskId(taskId)).build();
    }
}
