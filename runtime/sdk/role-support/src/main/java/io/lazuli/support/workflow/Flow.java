package io.lazuli.support.workflow;

import io.lazuli.role.Child;
import io.lazuli.role.Pending;
import io.lazuli.role.Signal;
import io.lazuli.role.Step;
import io.lazuli.role.Workflow;
import io.lazuli.role.WorkflowRole;
import io.lazuli.support.json.Subtypes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** What the code of a workflow calls during one replay. */
final class Flow implements Workflow {

    /** @param input as JSON */
    record Compensation(Steps.Declared step, BooleanSupplier isDue, Supplier<String> input) {}

    /** @param input as JSON; may be null */
    record Continuation(String input) {}

    final Execution execution;
    final List<Compensation> compensations = new ArrayList<>();
    /** Null unless the code has asked for one. */
    Continuation continuation;
    private final Replay replay;
    private final WorkflowCode code;
    private final int version;
    private RandomGenerator random;
    private int ids;

    Flow(Execution execution, int version) {
        this.execution = execution;
        this.replay = execution.replay;
        this.code = execution.code;
        this.version = version;
    }

    @Override
    public String id() {
        return replay.workflowId;
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public <I, O> Pending<O> start(Step<I, O> step, I input) {
        replay.check();
        if (!step.runsEvenIfCanceled()) {
            execution.throwIfCanceled();
        }
        Steps.Declared declared = declared(step);
        String json = inputOf(declared, input);
        execution.admitCleanup(json);
        return new StepCall<>(this, declared, json);
    }

    @Override
    public <I, O> Child<O> startChild(Class<? extends WorkflowRole<I, O>> role, I input) {
        return startChild(role, Ids.ofChild(id(), replay.executionId, execution.script.nextStep()), input);
    }

    @Override
    public <I, O> Child<O> startChild(Class<? extends WorkflowRole<I, O>> role, String childId, I input) {
        checkStart();
        String name;
        Signature types;
        try {
            name = role == code.role.getClass() ? code.workflowName() : code.roleNames.apply(role);
            types = Signature.of(role);
        } catch (IllegalArgumentException e) {
            throw replay.held("the code cannot start its child: " + e.getMessage());
        }
        String json = code.payloads.write(input, types.input(), "the input of a child");
        return new ChildCall<>(this, name, Ids.checked(childId), json, types.result());
    }

    @Override
    public <T> List<T> all(List<? extends Pending<? extends T>> pending) {
        replay.check();
        for (Pending<?> one : pending) {
            Operation<?> operation = own(one);
            execution.awaitAny(List.of(operation));
            operation.claim();
        }
        List<T> results = new ArrayList<>();
        pending.forEach(one -> results.add(one.get()));
        return Collections.unmodifiableList(results);
    }

    @Override
    public <P extends Pending<?>> P any(List<P> pending) {
        replay.check();
        if (pending.isEmpty()) {
            throw new IllegalArgumentException("any needs something to wait for");
        }
        execution.awaitAny(pending.stream().map(this::own).toList());
        P first = Collections.min(pending, Comparator.comparingInt(one -> own(one).overAt()));
        own(first).claim();
        return first;
    }

    @Override
    public Pending<Void> timer(Duration duration) {
        checkStart();
        return new Timer(this, duration);
    }

    @Override
    public <T> Optional<T> awaitSignal(Signal<T> signal, Duration timeout) {
        Pending<T> next = nextSignal(signal);
        return next.isDone() || any(next, timer(timeout)) == next ? Optional.of(next.get()) : Optional.empty();
    }

    @Override
    public <T> Optional<T> pollSignal(Signal<T> signal) {
        replay.check();
        Pending<T> next = execution.signals.next(this, signal);
        return next.isDone() ? Optional.of(next.get()) : Optional.empty();
    }

    @Override
    public <T> Pending<T> nextSignal(Signal<T> signal) {
        checkStart();
        return execution.signals.next(this, signal);
    }

    @Override
    public <T> void send(String workflowId, Signal<T> signal, T value) {
        replay.check();
        execution.throwIfOverLimit();
        String receiver = Ids.checked(workflowId);
        String payload = code.payloads.write(signal, value);
        execution.take(step -> new Action.SendSignal(step, receiver, signal.name(), payload));
    }

    @Override
    public <I> void compensateWith(Step<I, ?> step, I input) {
        replay.check();
        Steps.Declared declared = declared(step);
        String json = inputOf(declared, input);
        replay.weigh(json);
        compensations.add(new Compensation(declared, () -> true, () -> json));
    }

    void compensateIfSucceeded(Operation<?> operation, Step<?, ?> step) {
        Steps.Declared declared = declared(step);
        compensations.add(new Compensation(declared, operation::hasSucceeded, () -> inputOf(declared, operation.result())));
    }

    @Override
    public <I, O> O continueAsNew(WorkflowRole<I, O> self, I input) {
        replay.check();
        if (continuation != null) {
            throw replay.held("the code calls continueAsNew twice; write 'return flow.continueAsNew(this, input)'");
        }
        if (!Signature.of(self.getClass()).equals(code.types)) {
            throw replay.held("a workflow can only continue as itself; write 'return flow.continueAsNew(this, input)'");
        }
        continuation = new Continuation(code.payloads.write(input, code.types.input(), "the next input"));
        return null;
    }

    @Override
    public int historySize() {
        replay.check();
        return execution.script.events() - execution.signals.count();
    }

    @Override
    public void setCustomStatus(Object status) {
        replay.check();
        execution.customStatus = code.payloads.write(status, declaredTypeOf(status), "the custom status");
    }

    @Override
    public Instant now() {
        replay.check();
        return Instant.ofEpochMilli(execution.script.nowMillis());
    }

    @Override
    public RandomGenerator random() {
        replay.check();
        if (random == null) {
            // The algorithm of this class is specified, so another JDK replays the same numbers.
            random = new Random(derived("random").getMostSignificantBits());
        }
        return random;
    }

    @Override
    public UUID newId() {
        replay.check();
        return derived("id " + ids++);
    }

    @Override
    public System.Logger logger() {
        return execution.log;
    }

    /** A member of a sealed interface gets its name into the JSON, so that it can be read as that interface. */
    private static Class<?> declaredTypeOf(Object value) {
        return value == null ? Object.class : Stream.of(value.getClass().getInterfaces())
                .filter(type -> Subtypes.areNamed(type) && !type.getName().startsWith("java.")).findFirst().orElse(Object.class);
    }

    private UUID derived(String purpose) {
        return Ids.derived(id(), replay.executionId, purpose);
    }

    private void checkStart() {
        replay.check();
        execution.throwIfCanceled();
    }

    private Steps.Declared declared(Step<?, ?> step) {
        return code.steps.of(step).orElseThrow(() -> replay.held("no instance could find the " + step + "; keep it in a field of "
                + code.role.getClass().getName() + ", or name the class that has it in stepHolders()"));
    }

    private String inputOf(Steps.Declared declared, Object input) {
        return code.payloads.write(input, declared.types().input(), "the input of the " + declared.step());
    }

    private Operation<?> own(Pending<?> pending) {
        if (pending instanceof Operation<?> operation && operation.flow == this) {
            return operation;
        }
        throw replay.held("the code waits for " + pending + ", which this call of run has not made; keep it in a local variable");
    }
}
