package io.lazuli.testkit;

import io.lazuli.role.WorkflowState.Status;
import io.lazuli.support.workflow.Decision;
import io.lazuli.support.workflow.Episode;
import io.lazuli.support.workflow.HistoryEvent;
import io.lazuli.support.workflow.WorkflowBackend;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** One execution of a workflow in the {@link TestHub}. Guarded by the clock. */
final class TestRun {

    record Parent(TestRun run, int step) {}

    /** @param pastEvents how many events the history had before it */
    record Recorded(int pastEvents, List<HistoryEvent> fresh, Decision.Proceed decision) {}

    final String name;
    final String id;
    final String executionId;
    final String version;
    final List<HistoryEvent> past = new ArrayList<>();
    final List<HistoryEvent> inbox = new ArrayList<>();
    final List<Recorded> episodes = new ArrayList<>();
    /** The name of each attempt that has begun, also in earlier executions. */
    final List<String> steps = new ArrayList<>();
    /** Each cancels one. */
    final List<BooleanSupplier> timers = new ArrayList<>();
    final Set<TestInstance> heldBy = new HashSet<>();
    Optional<Parent> parent = Optional.empty();
    Status status = Status.PENDING;
    String result;
    String problem = "";
    /** Whether an instance replays it at this moment. */
    boolean taken;
    boolean holdSeen;
    private final String input;
    private long createdMillis;
    private String customStatus;

    TestRun(String name, String id, String executionId, String version, String input, long createdMillis) {
        this.name = name;
        this.id = id;
        this.executionId = executionId;
        this.version = version;
        this.input = input;
        this.createdMillis = createdMillis;
    }

    /** The events of its actions have to follow. */
    void record(Episode episode, Decision.Proceed decision) {
        episodes.add(new Recorded(past.size(), episode.fresh(), decision));
        past.addAll(episode.fresh());
        inbox.subList(0, episode.fresh().size() - 1).clear();
        status = Status.RUNNING;
        problem = "";
        heldBy.clear();
        customStatus = decision.customStatus();
    }

    void continueFrom(TestRun former) {
        parent = former.parent;
        createdMillis = former.createdMillis;
        customStatus = former.customStatus;
        steps.addAll(former.steps);
        status = Status.RUNNING;
    }

    WorkflowBackend.Snapshot snapshot() {
        holdSeen = true;
        return new WorkflowBackend.Snapshot(name, status, createdMillis, input, result, customStatus, problem);
    }
}
