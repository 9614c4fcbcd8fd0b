package io.lazuli.support.workflow;

import io.lazuli.role.Signal;
import io.lazuli.role.WorkflowException;
import io.lazuli.role.WorkflowException.Reason;
import io.lazuli.role.WorkflowRef;
import io.lazuli.role.WorkflowRole;
import io.lazuli.role.WorkflowState;
import io.lazuli.support.json.Json;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.workflow.WorkflowBackend.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** What {@code RoleContext.workflow} returns. Safe for any thread. */
public final class WorkflowClient {

    private static final Duration MAX_WAIT = Duration.ofDays(365);

    private final WorkflowBackend backend;
    private final Payloads payloads;

    public WorkflowClient(WorkflowBackend backend, Supplier<Json> json) {
        this.backend = backend;
        this.payloads = new Payloads(json);
    }

    /** @throws IllegalArgumentException if no workflow can have this id */
    public <I, O> WorkflowRef<I, O> ref(String role, Class<? extends WorkflowRole<I, O>> type, String id) {
        return new Ref<>(role, Ids.checked(id), Signature.of(type));
    }

    /** @throws IllegalArgumentException if no workflow can have this id */
    public <I, O> WorkflowRef<I, O> ref(String role, String id, Class<I> input, Class<O> result) {
        return new Ref<>(role, Ids.checked(id), new Signature(input, result));
    }

    private WorkflowBackend backend() {
        if (PersistenceScopes.isInActor()) {
            throw new IllegalStateException("an actor must not wait; call the workflow on another thread, and use pipeToSelf");
        }
        if (Replay.isOnThisThread()) {
            throw new IllegalStateException("each replay would repeat this call; use flow.startChild, flow.send or a step");
        }
        return backend;
    }

    private final class Ref<I, O> implements WorkflowRef<I, O> {

        private final String role;
        private final String id;
        private final Signature types;

        Ref(String role, String id, Signature types) {
            this.role = role;
            this.id = id;
            this.types = types;
        }

        @Override
        public String id() {
            return id;
        }

        @Override
        public boolean start(I input) {
            if (backend().start(role, id, payloads.write(input, types.input(), "the input of " + this))) {
                return true;
            }
            // This throws if the id is taken by another role, which the caller would mistake for an earlier start.
            backend.get(id).ifPresent(this::ofThisRole);
            return false;
        }

        @Override
        public <T> void signal(Signal<T> signal, T value) {
            backend().signal(id, signal.name(), payloads.write(signal, value));
        }

        @Override
        public void cancel(String reason) {
            backend().signal(id, HistoryEvent.Signaled.CANCEL, payloads.write(reason, String.class, "the reason"));
        }

        @Override
        public Optional<WorkflowState<I, O>> state() {
            return backend().get(id).map(this::ofThisRole);
        }

        @Override
        public O await(Duration timeout) {
            Duration wait = timeout.isNegative() ? Duration.ZERO : timeout.compareTo(MAX_WAIT) > 0 ? MAX_WAIT : timeout;
            WorkflowState<I, O> state = backend().awaitEnd(id, wait).map(this::ofThisRole)
                    .orElseThrow(() -> new WorkflowException(Reason.NOT_FOUND, "there is no workflow '" + id + "'"));
            String problem = state.problem().map(text -> ": " + text).orElse("");
            return switch (state.status()) {
                case COMPLETED -> state.result().orElse(null);
                case FAILED -> throw new WorkflowException(Reason.FAILED, this + " has failed" + problem);
                case CANCELED -> throw new WorkflowException(Reason.CANCELED, this + " was canceled" + problem);
                case TERMINATED -> throw new WorkflowException(Reason.TERMINATED, this + " was terminated" + problem);
                case PENDING, RUNNING, SUSPENDED, HELD -> throw new WorkflowException(Reason.TIMED_OUT,
                        this + " is still " + state.status().name().toLowerCase(Locale.ROOT) + " after " + wait + problem);
            };
        }

        private WorkflowState<I, O> ofThisRole(Snapshot snapshot) {
            if (!snapshot.name().equals(role)) {
                throw new WorkflowException(Reason.REFUSED, this + " belongs to the role " + snapshot.name() + ", not to " + role
                        + "; the workflow roles of a deployment share their ids");
            }
            return new State<>(payloads, snapshot, types, toString());
        }

        @Override
        public String toString() {
            return "the workflow '" + id + "'";
        }
    }

    private record State<I, O>(Payloads payloads, Snapshot snapshot, Signature types, String workflow)
            implements WorkflowState<I, O> {

        @Override
        public Status status() {
            return snapshot.status();
        }

        @Override
        public Instant created() {
            return Instant.ofEpochMilli(snapshot.createdMillis());
        }

        @Override
        public I input() {
            return payloads.read(snapshot.input(), types.input(), "the input of " + workflow);
        }

        @Override
        public Optional<O> result() {
            return status() != Status.COMPLETED ? Optional.empty()
                    : Optional.ofNullable(payloads.read(snapshot.result(), types.result(), "the result of " + workflow));
        }

        @Override
        public Optional<String> problem() {
            return Optional.ofNullable(snapshot.problem()).filter(text -> !text.isEmpty());
        }

        @Override
        public <T> Optional<T> customStatus(Class<T> type) {
            return Optional.ofNullable(payloads.read(snapshot.customStatus(), type, "the custom status of " + workflow));
        }

        @Override
        public String toString() {
            return workflow + ": " + status();
        }
    }
}
