package io.lazuli.storage.workflow.grpc;

import com.google.protobuf.Duration;
import io.lazuli.storage.workflow.EntityIds;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.client.WorkerSession;
import io.lazuli.storage.workflow.hub.WorkerProfile;
import io.lazuli.storage.workflow.proto.EntityParameters;
import io.lazuli.storage.workflow.proto.EpisodeRequest;
import io.lazuli.storage.workflow.proto.WorkFilter;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.GrpcStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** The stream on which one worker gets its items. Its session lasts as long as it does. For the port's event loop. */
final class WorkStream implements WorkerSession.Sink {

    /** Some SDKs drop a stream that is silent for two minutes. The token is looked at as often. */
    private static final long PING_MILLIS = 5_000;
    /** For so long an answer without a token is expected to an activity of a stream that has ended. */
    private static final long LATE_ANSWER_MILLIS = 600_000;
    /** The window of a worker that names none, as those for Java and JavaScript. */
    private static final int USUAL_EPISODES = 64;
    private static final int USUAL_BATCHES = 128;
    private static final int USUAL_TASKS = 128;
    /** The Java SDK runs one item after the other, so what it gets beyond a few would only wait. */
    private static final int ITEMS_OF_JAVA = 8;
    private static final int HISTORY_STREAMING = 1;
    /** The start of its user agent. It lifts the limit that gRPC has for messages. */
    private static final String JAVASCRIPT_SDK = "durabletask-js";
    private static final WorkItem PING = WorkItem.newBuilder().setPing(Events.NOTHING).build();
    private static final EntityParameters NO_REORDERING =
            EntityParameters.newBuilder().setReorderWindow(Duration.getDefaultInstance()).build();

    private final Call<WorkItem> call;
    private final WorkerProfile profile;
    private WorkerSession session;
    /** For the session's actor. */
    private boolean hasAnswered;

    private WorkStream(Call<WorkItem> call, WorkerProfile profile) {
        this.call = call;
        this.profile = profile;
    }

    /** @param readmit throws {@link CallException} once the call's token does not count any more */
    static void open(Call<WorkItem> call, WorkRequest request, Runnable readmit) {
        WorkStream stream = new WorkStream(call, profileOf(request, call.peer.address, call.header("user-agent")));
        stream.session = call.hub.serve(stream.profile, stream);
        call.peer.streams.add(stream);
        Vertx vertx = call.context.owner();
        long timer = vertx.setPeriodic(PING_MILLIS, fired -> stream.ping(readmit));
        call.onEnd(() -> {
            vertx.cancelTimer(timer);
            if (call.peer.ended(stream)) {
                vertx.setTimer(LATE_ANSWER_MILLIS, fired -> call.peer.forget(stream));
            }
            stream.session.close();
        });
    }

    static WorkerProfile profileOf(WorkRequest request, String address, String userAgent) {
        List<WorkerProfile.Filter> filters = Stream.of(
                request.getFilters().getWorkflowsList().stream().map(filter -> filterOf(true, filter)),
                request.getFilters().getTasksList().stream().map(filter -> filterOf(false, filter)),
                request.getFilters().getEntitiesList().stream()
                        .map(filter -> new WorkerProfile.Filter(true, EntityIds.normalized(filter.getName()), List.of())))
                .flatMap(Function.identity()).toList();
        if (filters.size() > WorkerProfile.MAX_FILTERS
                || request.getFilters().getSerializedSize() > WorkflowLimits.MAX_DETAIL_BYTES) {
            throw new CallException(GrpcStatus.RESOURCE_EXHAUSTED,
                    "a worker has at most " + WorkerProfile.MAX_FILTERS + " filters of "
                    + WorkflowLimits.MAX_DETAIL_BYTES + " bytes together");
        }
        boolean java = userAgent.contains("grpc-java");
        return new WorkerProfile(address, filters, window(request.getMaxEpisodes(), java ? ITEMS_OF_JAVA : USUAL_EPISODES),
                window(request.getMaxTasks(), java ? ITEMS_OF_JAVA : USUAL_TASKS),
                request.getCapabilitiesList().contains(HISTORY_STREAMING), java, "",
                userAgent.startsWith(JAVASCRIPT_SDK), true, "",
                hasEntities(request, userAgent) ? window(request.getMaxBatches(), USUAL_BATCHES) : 0);
    }

    /** The SDKs for Go and Java 1.5.0 would drop a batch. Unlike those for .NET and Python, they name no window. */
    private static boolean hasEntities(WorkRequest request, String userAgent) {
        return request.getMaxBatches() > 0 || request.getMaxEpisodes() > 0 || request.getFilters().getEntitiesCount() > 0
                || userAgent.startsWith(JAVASCRIPT_SDK);
    }

    private static WorkerProfile.Filter filterOf(boolean workflow, WorkFilter filter) {
        return new WorkerProfile.Filter(workflow, filter.getName(), List.copyOf(filter.getVersionsList()));
    }

    private static int window(int wanted, int usual) {
        return wanted <= 0 ? usual : Math.min(wanted, WorkerProfile.MAX_ITEMS);
    }

    boolean isJava() {
        return profile.loneSignals();
    }

    /** Any thread. */
    void forget(String token) {
        session.forget(token);
    }

    void fail(CallException reason) {
        call.fail(reason);
    }

    @Override
    public CompletionStage<Boolean> send(WorkItem item, BooleanSupplier fresh) {
        CompletableFuture<Boolean> sent = new CompletableFuture<>();
        call.context.runOnContext(now -> {
            if (call.isOpen() && fresh.getAsBoolean() && call.peer.deliver(call.hub.name(), item.getToken(), this)) {
                call.write(fitted(item)).thenAccept(sent::complete);
            } else {
                sent.complete(false);
            }
        });
        return sent;
    }

    @Override
    public void obsolete(String token) {
        call.context.runOnContext(now -> call.peer.obsolete(call.hub.name(), token));
    }

    @Override
    public void hasAnswered() {
        if (!hasAnswered) {
            hasAnswered = true;
            call.context.runOnContext(now -> call.peer.answeredSomewhere());
        }
    }

    @Override
    public void end(WorkflowException reason) {
        call.context.runOnContext(now -> fail(CallException.of(reason)));
    }

    /** The Java SDK 1.5.0 fails a workflow on the event of a sent signal. Later versions return tokens. */
    private WorkItem fitted(WorkItem item) {
        if (!item.hasEpisode()) {
            return item;
        }
        EpisodeRequest.Builder episode = item.getEpisode().toBuilder().clearShowsSentSignals().clearPast()
                .setEntityParameters(NO_REORDERING);
        if (profile.streamsHistory() && item.getSerializedSize() > WorkflowLimits.MAX_ITEM_BYTES) {
            episode.setPastIsStreamed(true);
        } else {
            boolean showsSent = !isJava() || call.peer.returnsTokens();
            item.getEpisode().getPastList().stream()
                    .filter(event -> Events.isForSdks(event) && (showsSent || !event.hasSignalSent())).forEach(episode::addPast);
        }
        return item.toBuilder().setEpisode(episode).build();
    }

    private void ping(Runnable readmit) {
        try {
            readmit.run();
        } catch (CallException refused) {
            fail(refused);
        }
        // The Java SDK needs none, and 1.5.0 logs a warning for each.
        if (!isJava()) {
            call.write(PING);
        }
    }
}
