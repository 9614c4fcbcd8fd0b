package io.lazuli.workflow;

import com.google.protobuf.StringValue;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.Answers;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Compensation;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Execution;
import io.lazuli.storage.workflow.proto.Failure;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import io.lazuli.support.workflow.Action.Cancel;
import io.lazuli.support.workflow.Action.Complete;
import io.lazuli.support.workflow.Action.ContinueAsNew;
import io.lazuli.support.workflow.Action.CreateTimer;
import io.lazuli.support.workflow.Action.Fail;
import io.lazuli.support.workflow.Action.ScheduleTask;
import io.lazuli.support.workflow.Action.SendSignal;
import io.lazuli.support.workflow.Action.StartChild;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.TaskOutcome;
import java.util.function.Consumer;

/** Turns the answers of role code into those of the protocol. Pure. */
final class ToHub {

    private ToHub() {}

    static EpisodeAnswer answer(String token, Decision.Proceed decision, boolean cached) {
        EpisodeAnswer.Builder answer = EpisodeAnswer.newBuilder().setToken(token).setCached(cached);
        payload(decision.customStatus(), answer::setCustomStatus);
        decision.actions().forEach(action -> write(action, answer.addActionsBuilder().setId(action.step())));
        return answer.build();
    }

    static TaskAnswer answer(String token, TaskOutcome outcome) {
        TaskAnswer.Builder answer = TaskAnswer.newBuilder().setToken(token);
        switch (outcome) {
            case TaskOutcome.Completed completed -> payload(completed.result(), answer::setResult);
            case TaskOutcome.Failed failed -> answer.setFailure(failure(failed.failure()));
            case TaskOutcome.Abandoned abandoned -> throw new IllegalArgumentException(abandoned.reason());
        }
        return answer.build();
    }

    /** Tells the hub of the limit, in place of an answer that cannot pass the link. */
    static EpisodeAnswer tooLarge(String token) {
        return Answers.failing(EpisodeAnswer.newBuilder().setToken(token).build(), Events.LIMIT_EXCEEDED,
                "all that one episode schedules has at most " + WorkflowLimits.MAX_ANSWER_BYTES + " bytes and "
                        + WorkflowLimits.MAX_OPEN_STEPS + " steps or signals");
    }

    /** @param text null if it is absent */
    static void payload(String text, Consumer<StringValue> setter) {
        if (text != null) {
            setter.accept(Events.text(text));
        }
    }

    private static void write(io.lazuli.support.workflow.Action given, Action.Builder action) {
        switch (given) {
            case ScheduleTask task ->
                    payload(task.input(), action.getTaskBuilder().setName(task.name()).putAllTags(task.tags())::setInput);
            case CreateTimer timer -> action.getTimerBuilder().setFireAt(Events.timestamp(timer.fireAtMillis()));
            case StartChild child ->
                    payload(child.input(), action.getChildBuilder().setName(child.name()).setId(child.workflowId())::setInput);
            case SendSignal signal -> payload(signal.payload(), action.getSignalBuilder()
                    .setName(signal.name()).setTarget(Execution.newBuilder().setId(signal.workflowId()))::setInput);
            case Complete complete -> payload(complete.result(), action.getEndBuilder().setStatus(Status.COMPLETED)::setResult);
            case Fail fail -> action.getEndBuilder().setStatus(Status.FAILED).setFailure(failure(fail.failure()))
                    .setCompensation(fail.compensated() ? Compensation.COMPENSATION_BEGUN : Compensation.COMPENSATION_NOT_BEGUN);
            case Cancel cancel -> action.getEndBuilder().setStatus(Status.CANCELED).setFailure(failure(cancel.failure()));
            case ContinueAsNew next -> write(next, action.getEndBuilder().setStatus(Status.CONTINUED_AS_NEW));
        }
    }

    private static void write(ContinueAsNew next, End.Builder end) {
        payload(next.input(), end::setResult);
        end.setNewVersion(Events.text(next.version()));
        for (HistoryEvent.Signaled carried : next.carriedOver()) {
            payload(carried.payload(),
                    end.addCarriedOverBuilder().setId(Events.INCOMING).getSignalBuilder().setName(carried.name())::setInput);
        }
    }

    private static Failure failure(io.lazuli.support.workflow.Failure failure) {
        Failure.Builder stored =
                Failure.newBuilder().setType(failure.type()).setMessage(failure.message()).setPermanent(failure.permanent());
        Events.copy(!failure.stackTrace().isEmpty(), Events.text(failure.stackTrace()), stored::setStackTrace);
        return stored.build();
    }
}
