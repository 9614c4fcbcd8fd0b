package io.lazuli.storage.workflow.hub;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkToken;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Ancestor;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.proto.Ended;
import io.lazuli.storage.workflow.proto.EpisodeRow;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.FindChildren;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.HeadOrBuilder;
import io.lazuli.storage.workflow.proto.Hold;
import io.lazuli.storage.workflow.proto.HoldRequest;
import io.lazuli.storage.workflow.proto.Parent;
import io.lazuli.storage.workflow.proto.Remark;
import io.lazuli.storage.workflow.proto.Signal;
import io.lazuli.storage.workflow.proto.Started;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.Step;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.rows.Ancestry;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides what a command does to its workflow. The nodes that send commands have checked their sizes. */
final class Commands {

    /** The codes that a held workflow remembers. An older one may be tried again. */
    private static final int MAX_HOLDING_CODES = 8;
    private static final int MAX_REMARK_CHARS = 1_024;

    private Commands() {}

    /** @param mailed whether a workflow has sent it. Nobody hears the answer then, so no backlog refuses it */
    static HubReply apply(Transition change, Command command, boolean mailed) {
        if (command.hasStart()) {
            return start(change, command, mailed);
        }
        if (command.hasLockAcquired()) {
            return CriticalSections.acquired(change, command.getLockAcquired());
        }
        if (change.head == null) {
            return command.hasPurge() || command.hasOutcome() || command.hasAnswer() || command.hasHold() || command.hasCrashed()
                    || command.hasTerminateChildOf() ? HubReply.UNCHANGED : noWorkflow(change.id);
        }
        boolean alsoForFinished = command.hasPurge() || command.hasOutcome() || command.hasTerminateChildOf();
        if (!isMeant(change.head, command) || (!change.isOpen() && !alsoForFinished)) {
            return HubReply.UNCHANGED;
        }
        return switch (command.getKindCase()) {
            case SIGNAL -> signal(change, command.getSignal(), mailed);
            case OUTCOME -> Outcomes.apply(change, command.getOutcome());
            case TERMINATE -> terminate(change, command.getTerminate());
            case SUSPEND -> suspend(change, command.getSuspend());
            case RESUME -> resume(change, command.getResume());
            case PURGE -> purge(change, !command.getUnmetered());
            case ANSWER -> EpisodeRecording.apply(change, command.getAnswer());
            case HOLD -> hold(change, command.getHold());
            case BEGIN -> begin(change);
            case CRASHED -> Crashes.apply(change, command.getCrashed());
            case TERMINATE_CHILD_OF -> terminateChild(change, command.getTerminateChildOf());
            case START, REWIND, REJOIN, FIND_CHILDREN, LOCK_ACQUIRED, ENTITY, KIND_NOT_SET ->
                    new HubReply.Rejected(Reason.INVALID, "this node does not know the command");
        };
    }

    static HubReply noWorkflow(String id) {
        return new HubReply.Rejected(Reason.NO_WORKFLOW, "there is no workflow '" + id + "'");
    }

    /** Mails a page of children their end, and the terminated workflow the next page. */
    static HubReply terminateChildren(Transition change, FindChildren search, RowPage page) {
        page.rows().forEach(row -> change.hub.send(
                Command.newBuilder().setId(HubRows.idOf(row.key())).setTerminateChildOf(search.getAncestor())));
        if (page.more()) {
            change.hub.send(Command.newBuilder().setId(change.id)
                    .setFindChildren(search.toBuilder().setFrom(ByteString.copyFrom(page.next()))));
        }
        return HubReply.CHANGED;
    }

    private static boolean isMeant(HeadOrBuilder head, Command command) {
        return (command.getExecution() == 0 || command.getExecution() == head.getExecution()
                || Outcomes.isOfThisRound(head, command))
                && (!command.hasParent() || command.getParent().getExecution() == head.getParent().getExecution());
    }

    private static HubReply start(Transition change, Command command, boolean mailed) {
        if (change.head != null && !command.getStart().getReplaceableList().contains(change.head.getStatus())) {
            String message = "the workflow '" + change.id + "' exists, and is " + Phase.of(change.head.build()).word();
            if (command.hasParent()) {
                change.tellParent(command.getParent(),
                        Ended.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure("AlreadyExists", message)).build());
            }
            return new HubReply.Rejected(Reason.EXISTS, message);
        }
        if (!mailed && isBacklogFull(change)) {
            return backlogFull();
        }
        if (change.isOpen()) {
            terminate(change, TerminateRequest.getDefaultInstance());
        }
        // The Java SDK derives the ids of children from the workflow's id and time.
        long formerMillis = change.head == null ? 0 : Math.min(change.head.getEpisodeMillis(), change.nowMillis);
        if (change.head != null) {
            change.erase();
        }
        Started started = command.getStart().getStarted();
        change.head = Head.newBuilder().setId(change.id).setStatus(Status.PENDING).setCreatedMillis(change.nowMillis)
                .setEpisodeMillis(formerMillis).setStartMillis(Events.millis(started.getStartAt()))
                .putAllTags(started.getTagsMap());
        if (command.hasParent()) {
            change.head.setParent(command.getParent());
        }
        change.workflow.cached = new CachedHistory();
        change.workflow.origin = Workflow.originOf(started);
        change.receive(change.beginExecution(started.toBuilder()));
        if (change.hub.hasRewindLevel()) {
            change.head.setFirstExecution(change.head.getExecution());
        }
        if (change.head.getStartMillis() > change.nowMillis) {
            byte[] key = change.hub.schedule(
                    Command.newBuilder().setId(change.id).setExecution(change.head.getExecution()).setBegin(Events.NOTHING),
                    change.head.getStartMillis(), change.nowMillis);
            change.openStep(Workflow.START_STEP, Step.newBuilder().setMailKey(ByteString.copyFrom(key)));
            change.head.setAwaitsStart(true);
        }
        change.hub.meterActions(mailed ? 0 : 1);
        return saved(change);
    }

    private static HubReply begin(Transition change) {
        change.closeStep(Workflow.START_STEP);
        change.head.clearAwaitsStart();
        return saved(change);
    }

    private static HubReply signal(Transition change, Signal signal, boolean mailed) {
        Event event = change.signal(signal, change.nowMillis);
        if (change.head.getOverLimit()) {
            return new HubReply.Rejected(Reason.LIMIT, "the workflow '" + change.id + "' has passed a limit, and compensates");
        }
        // A full inbox must not keep a role from hearing of its cancellation.
        if (mailed || (isCancellation(change, signal) && !change.head.getEpisodeDue())) {
            change.hub.meterActions(mailed ? 0 : 1);
            change.historyExcess(1, Events.bytesOf(event)).ifPresent(change::exceedLimit);
            return change.isOpen() ? received(change, event) : saved(change);
        }
        if (change.head.getInboxCount() >= WorkflowLimits.MAX_INBOX_EVENTS
                || Inbox.bytes(change.head) + Events.bytesOf(event) > WorkflowLimits.MAX_INBOX_BYTES) {
            return new HubReply.Rejected(Reason.LIMIT, "at most " + WorkflowLimits.MAX_INBOX_EVENTS + " events of "
                    + WorkflowLimits.MAX_INBOX_BYTES + " bytes together may wait for the workflow '" + change.id + "'");
        }
        Optional<String> excess = change.historyExcess(1, Events.bytesOf(event));
        if (excess.isPresent()) {
            return new HubReply.Rejected(Reason.LIMIT, excess.get());
        }
        if (isBacklogFull(change)) {
            return backlogFull();
        }
        change.hub.meterActions(1);
        return received(change, event);
    }

    /** A role sees a cancellation in its next episode, also if that code has held the workflow. */
    private static HubReply received(Transition change, Event signal) {
        change.receive(signal);
        if (isCancellation(change, signal.getSignal())) {
            if (change.head.hasHold()) {
                change.head.getHoldBuilder().clearCodes();
            }
            change.demandEpisode();
        }
        return saved(change);
    }

    private static boolean isCancellation(Transition change, Signal signal) {
        // A workflow is known to be of a role only from its first answer on.
        boolean ofRole = change.head.getOfRole() || (change.hub.hasRewindLevel()
                && change.hub.backlog.find(change.id, WorkToken.EPISODE) instanceof Work episode && episode.lease != null
                && episode.lease.worker.profile.isRole());
        return ofRole && signal.getName().equals(Events.CANCEL_SIGNAL);
    }

    /** The children of one that has finished may still run. */
    private static HubReply terminateChild(Transition change, Ancestor ancestor) {
        if (!Ancestry.isChildOf(ancestor, change.head)) {
            return HubReply.UNCHANGED;
        }
        if (change.isOpen()) {
            return terminate(change, TerminateRequest.newBuilder().setRecursive(true).build());
        }
        findChildren(change);
        return HubReply.UNCHANGED;
    }

    private static void findChildren(Transition change) {
        if (Ancestry.mayHaveChildren(change.head)) {
            change.hub.send(Command.newBuilder().setId(change.id)
                    .setFindChildren(FindChildren.newBuilder().setAncestor(Ancestry.of(change.head))));
        }
    }

    private static HubReply terminate(Transition change, TerminateRequest request) {
        if (request.getRecursive() && change.hub.hasRewindLevel()) {
            findChildren(change);
        }
        // Open children need not wait until the index is complete.
        if (request.getRecursive() && !change.hub.header.getIndexed()) {
            Parent parent = Parent.newBuilder().setExecution(change.head.getExecution()).build();
            change.workflow.steps.values().stream().map(Step::getChildId).filter(child -> !child.isEmpty()).forEach(
                    child -> change.hub.send(Command.newBuilder().setId(child).setParent(parent)
                            .setTerminate(TerminateRequest.newBuilder().setRecursive(true))));
        }
        Ended.Builder ended = Ended.newBuilder().setStatus(Status.TERMINATED);
        if (request.hasOutput()) {
            ended.setResult(request.getOutput());
        }
        change.record(EpisodeRow.newBuilder().addEvents(Events.at(change.nowMillis).setTerminated(remark(request.getOutput()))));
        change.end(Events.INCOMING, ended.build());
        return saved(change);
    }

    private static HubReply suspend(Transition change, Remark reason) {
        if (change.head.getStatus() == Status.SUSPENDED) {
            return HubReply.UNCHANGED;
        }
        Event event = Events.at(change.nowMillis).setSuspended(remark(reason.getText())).build();
        Optional<String> excess = change.historyExcess(1, Events.bytesOf(event));
        if (excess.isPresent()) {
            return new HubReply.Rejected(Reason.LIMIT, excess.get());
        }
        change.record(EpisodeRow.newBuilder().addEvents(event));
        change.head.setStatus(Status.SUSPENDED);
        return saved(change);
    }

    /** It also ends a hold, so that all versions are tried again. */
    private static HubReply resume(Transition change, Remark reason) {
        if (change.head.getStatus() == Status.SUSPENDED) {
            change.record(EpisodeRow.newBuilder().addEvents(Events.at(change.nowMillis).setResumed(remark(reason.getText()))));
            change.head.setStatus(change.head.getInboxFrom() == change.head.getFirstEvent() ? Status.PENDING : Status.RUNNING);
        } else if (!change.head.hasHold()) {
            return HubReply.UNCHANGED;
        }
        change.head.clearHold();
        return saved(change);
    }

    private static HubReply purge(Transition change, boolean metered) {
        if (change.isOpen()) {
            return new HubReply.Rejected(Reason.WRONG_STATUS, "the workflow '" + change.id + "' is "
                    + Phase.of(change.head.build()).word() + "; terminate it before it is purged");
        }
        if (metered) {
            change.hub.meterPurge();
        }
        change.erase();
        return HubReply.CHANGED;
    }

    private static HubReply hold(Transition change, HoldRequest request) {
        Lease lease = change.hub.backlog.leaseOf(request.getToken());
        if (lease == null || !lease.work.isEpisode()) {
            return HubReply.UNCHANGED;
        }
        change.head.setOfRole(change.hub.hasRewindLevel());
        Hold former = change.head.getHold();
        List<String> codes = Stream.concat(former.getCodesList().stream(), Stream.of(request.getCode())).toList();
        change.head.setHold(Hold.newBuilder().setReason(request.getReason())
                .addAllCodes(codes.subList(Math.max(0, codes.size() - MAX_HOLDING_CODES), codes.size()))
                .setSinceMillis(change.head.hasHold() ? former.getSinceMillis() : change.nowMillis));
        change.dropEpisode();
        return saved(change);
    }

    /** The history keeps the start of a reason. */
    static Remark remark(StringValue text) {
        return text.getValue().isEmpty() ? Remark.getDefaultInstance()
                : Remark.newBuilder().setText(Events.text(Events.shortened(text.getValue(), MAX_REMARK_CHARS))).build();
    }

    private static boolean isBacklogFull(Transition change) {
        return change.hub.backlog.episodes() >= WorkflowLimits.MAX_OPEN_EPISODES;
    }

    private static HubReply backlogFull() {
        return new HubReply.Rejected(Reason.BUSY, WorkflowLimits.MAX_OPEN_EPISODES + " workflows of this hub wait for a worker");
    }

    private static HubReply saved(Transition change) {
        change.save();
        return HubReply.CHANGED;
    }
}
