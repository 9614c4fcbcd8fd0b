package io.lazuli.storage.protocol.http;

import io.lazuli.security.StorageService;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.properties.AccessPolicy;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One storage service's protocol behind the edge. Each event loop has its own instance and calls it on that loop only, so
 * an instance needs no locks; it must not block.
 */
public interface StorageProtocol {

    StorageService service();

    Authorizer authorizer();

    /** The {@code Server} header, e.g. {@code Lazuli-Queue/1.0}. */
    String serverName();

    /**
     * Decides from the head of a request, before any of its body is read, what it is and whether it may.
     *
     * @throws StorageException if it is wrong or not allowed
     */
    PlannedRequest plan(ServiceRequest request);

    /** The value of {@code WWW-Authenticate}. */
    default String challenge() {
        return authorizer().challenge();
    }

    /** Whether the name of the host may say which account is meant. Otherwise the path always begins with it. */
    default boolean hostsNameAccounts() {
        return true;
    }

    /** Whether what is streamed waits for memory that slow clients may hold. Any thread. */
    default boolean isShortOfMemory() {
        return false;
    }

    /** Adds what browsers of other origins need to the answer of a planned request. It must not throw. */
    CompletionStage<Reply> withCors(ServiceRequest request, Reply reply);

    /**
     * An error as this service's clients expect it: status and body; the headers of errors are added to it. It must not throw.
     *
     * @param request null if its head could not be read
     * @param requestId and {@code nowMillis} find the request in the log and belong into the message for people
     */
    default Reply errorReply(ServiceRequest request, StorageException failure, String requestId, long nowMillis) {
        return ErrorReplies.xml(failure, requestId, nowMillis);
    }

    /**
     * Has a body that is held whole, or one that is streamed, or none while it streams something else: two of the three executions are null.
     *
     * @param maxBodyBytes 0 for an operation without body, whose body, should there be one, is read over
     * @param expectedAnswerBytes 0 for a small answer or one whose body is streamed, else what a large one may take; room for it is made before it runs
     * @param awaited what an execution with a body that is held whole waits for, null for nothing
     * @param later null unless it is {@link #postponed}; then it has nothing else
     */
    record PlannedRequest(long maxBodyBytes, int expectedAnswerBytes, Execution execution, StreamingExecution streamingExecution,
            LastingExecution lastingExecution, Wait awaited, CompletionStage<Supplier<PlannedRequest>> later) {

        public PlannedRequest(int maxBodyBytes, int expectedAnswerBytes, Execution execution) {
            this(maxBodyBytes, expectedAnswerBytes, execution, null, null, null, null);
        }

        /** One with a small answer. */
        public PlannedRequest(int maxBodyBytes, Execution execution) {
            this(maxBodyBytes, 0, execution);
        }

        /** One that runs before its body comes, which it takes in as it comes. */
        public static PlannedRequest streaming(long maxBodyBytes, StreamingExecution execution) {
            return new PlannedRequest(maxBodyBytes, 0, null, execution, null, null, null);
        }

        /** One that can be planned only when its sender is known. Its body is not read until then. */
        public static PlannedRequest postponed(CompletionStage<Supplier<PlannedRequest>> later) {
            return new PlannedRequest(0, 0, null, null, null, null, later);
        }

        /** One without a body that lasts as long as it says that bytes move. */
        public static PlannedRequest lasting(LastingExecution execution) {
            return new PlannedRequest(0, 0, null, null, execution, null, null);
        }

        /**
         * This one, run when {@code event} has completed, however that was. It takes no memory meanwhile, and is not run for a client that has
         * gone. It is run at once where too many wait already or the front end stops.
         *
         * @param maxWaitMillis after which {@code event} completes in any case
         */
        public PlannedRequest after(long maxWaitMillis, Supplier<CompletionStage<Void>> event) {
            return new PlannedRequest(
                    maxBodyBytes, expectedAnswerBytes, execution, null, null, new Wait(maxWaitMillis, event, null), null);
        }

        /**
         * As {@link #after}, for requests of which thousands may wait. Such a request gives back its place among those under way,
         * and holds one of {@code max-watchers} until it is answered.
         *
         * @param afterWait runs once the event is waited for no longer, for whatever reason
         */
        public PlannedRequest watching(long maxWaitMillis, Supplier<CompletionStage<Void>> event, Runnable afterWait) {
            return new PlannedRequest(
                    maxBodyBytes, expectedAnswerBytes, execution, null, null, new Wait(maxWaitMillis, event, afterWait), null);
        }

        /** This one, run only after {@code access} has been found good still, and been completed. */
        public PlannedRequest allowedBy(Access access, Function<String, CompletionStage<List<AccessPolicy>>> policies) {
            return allowedBy(access, () -> access.completed(policies));
        }

        /** The same for containers, whose public access may allow what nobody signed. */
        public PlannedRequest allowedBy(
                Access access, Function<String, CompletionStage<List<AccessPolicy>>> policies,
                Function<String, CompletionStage<PublicAccess>> publicAccess) {
            return allowedBy(access, () -> access.completed(policies, publicAccess));
        }

        private PlannedRequest allowedBy(Access access, Supplier<CompletionStage<Access>> completed) {
            return new PlannedRequest(maxBodyBytes, expectedAnswerBytes,
                    execution == null ? null : body -> allowed(access, completed, () -> execution.run(body)),
                    streamingExecution == null ? null : body -> allowed(access, completed, () -> streamingExecution.run(body)),
                    lastingExecution == null ? null : progress -> allowed(access, completed, () -> lastingExecution.run(progress)),
                    awaited == null ? null
                            : new Wait(awaited.maxMillis, () -> allowed(access, completed, awaited.event), awaited.afterWatch),
                    null);
        }

        private static <T> CompletionStage<T> allowed(
                Access access, Supplier<CompletionStage<Access>> completed, Supplier<CompletionStage<T>> execution) {
            if (access.isComplete()) {
                access.requireGoodKey();
                return execution.get();
            }
            return completed.get().thenCompose(allowed -> execution.get());
        }
    }

    /** @param afterWatch null unless the request is {@linkplain PlannedRequest#watching watching} */
    record Wait(long maxMillis, Supplier<CompletionStage<Void>> event, Runnable afterWatch) {}

    @FunctionalInterface
    interface Execution {

        /**
         * Runs with the whole body; may throw, and the stage may fail, with {@code StorageException}. It may complete on any thread.
         *
         * @param body given away
         */
        CompletionStage<Reply> run(byte[] body);
    }

    @FunctionalInterface
    interface StreamingExecution {

        /**
         * Runs with a body of which nothing has been read, on any thread; may throw, and the stage may fail, with {@code StorageException}. It
         * may complete on any thread, also before the body has been taken in, whose rest is then nobody's.
         */
        CompletionStage<Reply> run(BodyStream body);
    }

    @FunctionalInterface
    interface LastingExecution {

        /** Runs as {@link Execution} does; it is given up when it has said nothing of any progress for {@code request-timeout}. */
        CompletionStage<Reply> run(Progress progress);
    }
}
