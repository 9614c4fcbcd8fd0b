package io.lazuli.workflow;

import io.lazuli.host.link.Link;
import io.lazuli.host.link.WorkflowMessage;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.Completions;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.WorkerSession;
import io.lazuli.storage.workflow.hub.WorkerProfile;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import io.lazuli.support.workflow.Decision;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One link of a workflow role as a worker of its hub. An item is a request on the link, and the reply is its answer. Any thread.
 *
 * <p>The session outlasts its link until the hub has every answer that has arrived. Otherwise a finished step could
 * be offered again.
 */
final class RoleSession implements WorkerSession.Sink {

    /** That one instance replays at once, or whose answers are on their way. */
    private static final int MAX_EPISODES = 64;
    private static final int DIGEST_CHARS = 12;
    private static final Logger LOG = LoggerFactory.getLogger(RoleSession.class);

    private final Hubs hubs;
    private final HubName hub;
    private final InstanceSpec instance;
    private final Link link;
    private final String nodeId;
    private final CompletableFuture<Reply> served = new CompletableFuture<>();
    /** Null until the run asks for work. Guarded by this object, as the next two. */
    private WorkerSession session;
    private boolean draining;
    /** Items whose answers the hub has not got. */
    private int open;

    RoleSession(Hubs hubs, HubName hub, InstanceSpec instance, Link link, String nodeId) {
        this.hubs = hubs;
        this.hub = hub;
        this.instance = instance;
        this.link = link;
        this.nodeId = nodeId;
    }

    /** As {@link WorkflowRequest.Serve}. */
    synchronized CompletionStage<Reply> serve(List<String> taskNames) {
        String role = instance.key().role();
        if (session != null || taskNames.stream().anyMatch(name -> !name.startsWith(role + "."))) {
            return RequestException.failed("a link asks for work once, and only for the steps of its own role");
        }
        if (taskNames.size() >= WorkerProfile.MAX_FILTERS) {
            return RequestException.failed(
                    "a role has at most " + (WorkerProfile.MAX_FILTERS - 1) + " steps, not " + taskNames.size());
        }
        List<WorkerProfile.Filter> filters = Stream.concat(Stream.of(new WorkerProfile.Filter(true, role, List.of())),
                taskNames.stream().map(name -> new WorkerProfile.Filter(false, name, List.of()))).toList();
        // A node has one role host for each generation of a role.
        String process = nodeId + "/" + role + "/" + instance.roleGeneration();
        session = hubs.creatingClient(hub).serve(new WorkerProfile(instance.key().toString(), filters, MAX_EPISODES,
                instance.options().maxSteps(), true, false, code(), true, true, process), this);
        link.closed().thenRun(this::drain);
        return served;
    }

    synchronized void drain() {
        if (session != null && !draining) {
            draining = true;
            session.drain();
            closeIfDrained();
        }
    }

    @Override
    public CompletionStage<Boolean> send(WorkItem item, BooleanSupplier fresh) {
        if (!fresh.getAsBoolean() || !admit()) {
            return CompletableFuture.completedStage(false);
        }
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        CompletableFuture.completedStage(item).thenCompose(given -> give(FromHub.work(given), sent))
                .thenApply(WorkflowMessage::of).handle(new Answering(item)::record).thenCompose(recorded -> recorded)
                .whenComplete((recorded, failure) -> sent.complete(true));
        return sent;
    }

    @Override
    public void obsolete(String token) {
        ask(new WorkflowMessage.Obsolete(token));
    }

    @Override
    public void end(WorkflowException reason) {
        served.completeExceptionally(new RequestException(reason.getMessage()));
    }

    /** A new package or new settings make another code, so each update and each rollback tries the held workflows. */
    private String code() {
        String digest = instance.packageDigest();
        return digest.substring(0, Math.min(DIGEST_CHARS, digest.length())) + "/" + instance.roleGeneration();
    }

    private synchronized boolean admit() {
        open += draining ? 0 : 1;
        return !draining;
    }

    /** Sends one page after the other, and returns the reply to the last. */
    private CompletionStage<Reply.Result> give(Iterator<WorkflowMessage.Work> pages, CompletableFuture<Boolean> sent) {
        CompletionStage<Reply.Result> reply = ask(pages.next());
        if (pages.hasNext()) {
            return reply.thenCompose(taken -> give(pages, sent));
        }
        sent.complete(true);
        return reply;
    }

    private CompletionStage<Reply.Result> ask(WorkflowMessage.Work work) {
        return link.ask(new WorkflowRequest.Work(work.toBytes()), Reply.Result.class);
    }

    private synchronized void forget(String token) {
        session.forget(token);
        open--;
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (draining && open == 0) {
            session.close();
            served.complete(Reply.DONE);
        }
    }

    /** Takes the answer to one item to the hub. It does not keep the item, whose history may be large. */
    private final class Answering {

        private final String token;
        private final boolean isStep;

        Answering(WorkItem item) {
            this.token = item.getToken();
            this.isStep = item.hasTask();
        }

        /** @param failure null if there is an answer */
        CompletionStage<Void> record(WorkflowMessage answer, Throwable failure) {
            Completions completions = hubs.client(hub).completions();
            return CompletableFuture.completedStage(answer)
                    .thenCompose(given -> failure == null ? complete(completions, given)
                            : countCrash(completions).thenCompose(counted -> CompletableFuture.<Void>failedStage(failure)))
                    .handle((recorded, refusal) -> {
                        if (refusal != null) {
                            LOG.info("work of {} is offered again: {}", instance.key(), RequestException.messageOf(refusal));
                        }
                        forget(token);
                        if (answer instanceof WorkflowMessage.Uncached) {
                            completions.uncached(token);
                        } else if ((refusal != null || answer instanceof WorkflowMessage.Abandoned) && isLinked()) {
                            completions.abandon(token);
                        }
                        return null;
                    });
        }

        private CompletionStage<Void> complete(Completions completions, WorkflowMessage answer) {
            return switch (answer) {
                case WorkflowMessage.Decided(Decision.Proceed proceed, boolean cached) ->
                        completions.complete(ToHub.answer(token, proceed, cached), () -> true);
                case WorkflowMessage.Decided(Decision.Hold hold, boolean cached) ->
                        completions.hold(token, hold.reason(), code(), () -> true);
                case WorkflowMessage.TooLarge tooLarge -> completions.complete(ToHub.tooLarge(token), () -> true);
                case WorkflowMessage.Ran ran -> completions.complete(ToHub.answer(token, ran.outcome()), () -> true);
                case WorkflowMessage.Uncached uncached -> CompletableFuture.completedStage(null);
                case WorkflowMessage.Abandoned abandoned -> CompletableFuture.completedStage(null);
                default -> RequestException.failed("a reply does not fit its request");
            };
        }

        /** The session still holds the step, so the hub hears of the crash before it offers that again. */
        private CompletionStage<Void> countCrash(Completions completions) {
            return !isStep || isLinked() ? CompletableFuture.completedStage(null) : link.endedByCrash()
                    .thenCompose(crashed -> crashed ? completions.crashed(token) : CompletableFuture.completedStage(null));
        }

        private boolean isLinked() {
            return !link.closed().toCompletableFuture().isDone();
        }
    }
}
