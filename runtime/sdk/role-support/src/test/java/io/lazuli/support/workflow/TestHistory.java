package io.lazuli.support.workflow;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.lazuli.role.RoleContext;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.jackson.JacksonJson;
import io.lazuli.support.json.Json;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The history of one workflow, recorded as a hub does. */
final class TestHistory {

    static final Step<String, String> WORK = Step.named("work").returns((text, step) -> text);
    static final Step<String, Void> UNDO = Step.named("undo").runs((text, step) -> {});
    static final Signal<Signal.None> FIRST = Signal.of("first");
    static final Signal<Signal.None> SECOND = Signal.of("second");
    private static final RoleContext CONTEXT = (RoleContext) Proxy.newProxyInstance(TestHistory.class.getClassLoader(),
            new Class<?>[] {RoleContext.class}, (proxy, method, arguments) -> switch (method.getName()) {
                case "role" -> "flow";
                case "stopping" -> false;
                default -> System.getLogger("flow");
            });
    private static final Json JSON = new JacksonJson(TestHistory.class.getClassLoader(), (name, key) -> null);

    interface Code {
        String run(Workflow flow) throws Exception;
    }

    /** Each test gives it its code. */
    static class Scripted implements WorkflowRole<Void, String> {

        private final Code code;

        Scripted(Code code) {
            this.code = code;
        }

        @Override
        public String run(Void none, Workflow flow) throws Exception {
            return code.run(flow);
        }

        @Override
        public List<Object> stepHolders() {
            return List.of(TestHistory.class);
        }
    }

    final List<HistoryEvent> past = new ArrayList<>();
    private final List<HistoryEvent> inbox = new ArrayList<>(List.of(new HistoryEvent.Started("", null)));
    private final String id;
    private int tokens;

    TestHistory(String id) {
        this.id = id;
    }

    static WorkflowCode codeOf(WorkflowRole<?, ?> role, boolean holdsOnException) {
        return new WorkflowCode(role, CONTEXT, () -> JSON, type -> "flow", holdsOnException);
    }

    static WorkflowCode failing(Code code) {
        return codeOf(new Scripted(code), false);
    }

    static WorkflowCode holding(Code code) {
        return codeOf(new Scripted(code), true);
    }

    TestHistory receive(HistoryEvent event) {
        (event instanceof HistoryEvent.Mark ? past : inbox).add(event);
        return this;
    }

    TestHistory complete(int step) {
        return receive(new HistoryEvent.Completed(step, null));
    }

    TestHistory cancel() {
        return receive(new HistoryEvent.Signaled(HistoryEvent.Signaled.CANCEL, null));
    }

    /** Records the next episode, and returns its actions. */
    List<Action> proceed(WorkflowCode code) throws InterruptedException {
        return record(code.replay(episode(past, true)));
    }

    /** The same through a cache, with the whole history. */
    RunCache.Decided begin(RunCache cache) throws InterruptedException {
        RunCache.Decided decided = cache.decide(id + ++tokens, "", episode(past, true)).orElseThrow();
        record(decided.decision());
        return decided;
    }

    /** The same without the past. It is empty if the run is gone. */
    Optional<List<Action>> resume(RunCache cache) throws InterruptedException {
        String former = id + tokens;
        return cache.decide(id + ++tokens, former, episode(List.of(), true)).map(decided -> record(decided.decision()));
    }

    String hold(WorkflowCode code) throws InterruptedException {
        return assertInstanceOf(Decision.Hold.class, code.replay(episode(past, true))).reason();
    }

    Episode episode(List<HistoryEvent> shown, boolean showsSentSignals) {
        return new Episode(id, "e", List.copyOf(shown),
                Stream.concat(Stream.of(new HistoryEvent.EpisodeStarted(past.size())), inbox.stream()).toList(),
                showsSentSignals);
    }

    private List<Action> record(Decision decision) {
        List<Action> actions = assertInstanceOf(Decision.Proceed.class, decision, decision::toString).actions();
        past.addAll(episode(List.of(), true).fresh());
        inbox.clear();
        for (Action action : actions) {
            switch (action) {
                case Action.ScheduleTask task -> past.add(new HistoryEvent.TaskScheduled(task.step(), task.name()));
                case Action.CreateTimer timer -> past.add(new HistoryEvent.TimerCreated(timer.step()));
                case Action.SendSignal signal -> past.add(new HistoryEvent.SignalSent(signal.step(), signal.name()));
                case Action.StartChild child ->
                        past.add(new HistoryEvent.ChildCreated(child.step(), child.name(), child.workflowId()));
                default -> { }
            }
        }
        return actions;
    }
}
