package io.lazuli.storage.workflow.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Compensation;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Start;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Succeeded;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.proto.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Plays the workers of a {@link SimulatedHub}, with answers that a test gives. */
final class ScriptedWork {

    static final WorkerProfile SDK = new WorkerProfile("sdk", List.of(), 1_000, 1_000, true, false, "", false, true, "");
    static final WorkerProfile ROLE = new WorkerProfile("role", List.of(), 1_000, 1_000, true, false, "code", true, true, "");

    final SimulatedHub hub;

    private final WorkerProfile profile;
    /** The ids of the next actions, by workflow. */
    private final Map<String, Integer> nextSteps = new HashMap<>();

    ScriptedWork(SimulatedHub hub, WorkerProfile profile) {
        this.hub = hub;
        this.profile = profile;
    }

    static Action.Builder task(String name) {
        return Action.newBuilder().setTask(ScheduleTask.newBuilder().setName("flow." + name));
    }

    static Action.Builder child(String id) {
        return Action.newBuilder().setChild(Child.newBuilder().setName("flow").setId(id).setInput(Events.text("in " + id)));
    }

    static Action.Builder end(Status status) {
        return Action.newBuilder().setEnd(End.newBuilder().setStatus(status));
    }

    static Action.Builder failure(String message) {
        return failure(message, Compensation.COMPENSATION_NOT_BEGUN);
    }

    static Action.Builder failure(String message, Compensation compensation) {
        return Action.newBuilder().setEnd(
                End.newBuilder().setStatus(Status.FAILED).setCompensation(compensation)
                        .setFailure(Events.failure("TaskFailedError", message)));
    }

    Action.Builder timer(long delayMillis) {
        return Action.newBuilder()
                .setTimer(Timer.newBuilder().setFireAt(Events.timestamp(hub.clock.epochMillis() + delayMillis)));
    }

    void start(String id) {
        hub.clock.advanceMillis(1);
        nextSteps.remove(id);
        assertEquals(HubReply.CHANGED, hub.apply(Command.newBuilder().setId(id).setStart(
                Start.newBuilder().setStarted(Started.newBuilder().setName("flow")).addAllReplaceable(Events.FINISHED))));
    }

    /** Answers the workflow's open episode, delivers the mail that is due, and returns the events that the worker has seen. */
    List<Event> answer(String id, Action.Builder... actions) {
        hub.clock.advanceMillis(1);
        Lease lease = lease(id, WorkToken.EPISODE);
        List<Event> events = hub.eventsOf(lease);
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(lease.token);
        for (Action.Builder action : actions) {
            answer.addActions(action.setId(nextSteps.getOrDefault(id, 0)));
            nextSteps.merge(id, action.hasEnd() ? 0 : 1, Integer::sum);
            if (action.getEnd().getStatus() == Status.CONTINUED_AS_NEW) {
                nextSteps.remove(id);
            }
        }
        assertEquals(HubReply.CHANGED, hub.apply(Command.newBuilder().setId(id).setAnswer(answer)));
        settle();
        return events;
    }

    /** The worker takes all that waits until it has this. */
    Lease lease(String id, int taskId) {
        Work work = hub.state.backlog.find(id, taskId);
        assertNotNull(work, id + " has no open work " + taskId);
        for (int tick = 0; tick < 1_000 && work.lease == null; tick++) {
            hub.lease(profile);
        }
        return work.lease;
    }

    HubReply succeed(String id, int taskId) {
        return succeed(id, head(id).getExecution(), taskId, "");
    }

    HubReply succeed(String id, long execution, int taskId, String result) {
        return hub.apply(Command.newBuilder().setId(id).setExecution(execution).setOutcome(
                Event.newBuilder().setTaskCompleted(Succeeded.newBuilder().setTaskId(taskId).setResult(Events.text(result)))));
    }

    HubReply fail(String id, int taskId, String message) {
        return fail(id, head(id).getExecution(), taskId, Events.failure("E", message));
    }

    HubReply fail(String id, long execution, int taskId, Failure failure) {
        return hub.apply(Command.newBuilder().setId(id).setExecution(execution).setOutcome(Events.taskFailed(taskId, failure)));
    }

    HubReply signal(String id, String name, String input) {
        return hub.apply(Command.newBuilder().setId(id)
                .setSignal(Signal.newBuilder().setName(name).setInput(Events.text(input))));
    }

    /** The hub restarts then, so all that follows rests on its rows. */
    HubReply rewind(String id) {
        HubReply reply = hub.apply(
                Command.newBuilder().setId(id).setExecution(head(id).getExecution()).setRewind(Remark.getDefaultInstance()));
        hub.restart();
        settle();
        return reply;
    }

    void terminateWithDescendants(String id) {
        hub.apply(Command.newBuilder().setId(id).setTerminate(TerminateRequest.newBuilder().setRecursive(true)));
        settle();
    }

    void pass(long millis) {
        hub.clock.advanceMillis(millis);
        settle();
    }

    Head head(String id) {
        return hub.workflow(id).head;
    }

    Status status(String id) {
        return head(id).getStatus();
    }

    List<Integer> openTasks(String id) {
        return hub.state.backlog.tasksOf(id).stream().map(work -> work.key.taskId()).toList();
    }

    /** Such as {@code TASK_FAILED 1}, without the starts of episodes. */
    static List<String> kinds(List<Event> events) {
        return events.stream().filter(event -> !event.hasEpisodeStarted()).map(event -> event.getKindCase()
                + (Events.isAction(event) ? " " + event.getId() : Events.stepOf(event) >= 0 ? " " + Events.stepOf(event) : ""))
                .toList();
    }

    private void settle() {
        while (hub.deliverMail()) {
            hub.clock.advanceMillis(1);
        }
    }
}
