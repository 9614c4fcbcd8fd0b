package io.lazuli.systemtest.workflows;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.lazuli.storage.workflow.Events;
import io.lazuli.storage.workflow.proto.Action;
import io.lazuli.storage.workflow.proto.Child;
import io.lazuli.storage.workflow.proto.End;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.Event;
import io.lazuli.storage.workflow.proto.HistoryChunk;
import io.lazuli.storage.workflow.proto.HistoryRequest;
import io.lazuli.storage.workflow.proto.IdReply;
import io.lazuli.storage.workflow.proto.PauseRequest;
import io.lazuli.storage.workflow.proto.ScheduleTask;
import io.lazuli.storage.workflow.proto.SignalRequest;
import io.lazuli.storage.workflow.proto.StartRequest;
import io.lazuli.storage.workflow.proto.State;
import io.lazuli.storage.workflow.proto.StateReply;
import io.lazuli.storage.workflow.proto.StateRequest;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.lazuli.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The protocol without an SDK, on a connection of its own. */
public final class RawHub implements AutoCloseable {

    /** A stream of work items, without its pings. */
    public static final class Worker implements StreamObserver<WorkItem>, AutoCloseable {

        public final CompletableFuture<io.grpc.Status> ended = new CompletableFuture<>();

        private final BlockingQueue<WorkItem> items = new LinkedBlockingQueue<>();
        private final ClientCall<?, ?> call;

        private Worker(ClientCall<?, ?> call) {
            this.call = call;
        }

        public WorkItem next() {
            return poll(Await.PATIENCE).orElseThrow(() -> new AssertionError("no item has come"));
        }

        public Optional<WorkItem> poll(Duration wait) {
            try {
                return Optional.ofNullable(items.poll(wait.toMillis(), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        }

        @Override
        public void onNext(WorkItem item) {
            if (!item.hasPing()) {
                items.add(item);
            }
        }

        @Override
        public void onError(Throwable failure) {
            ended.complete(io.grpc.Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            ended.complete(io.grpc.Status.OK);
        }

        @Override
        public void close() {
            call.cancel("the worker stops", null);
        }
    }

    private final ManagedChannel connection;
    private final Channel channel;

    public RawHub(ManagedChannel connection, String hub, String token) {
        this.connection = connection;
        this.channel = Channels.toHub(connection, hub, token);
    }

    public RawHub(String endpoint, String hub) {
        this(Channels.plain(endpoint), hub, "");
    }

    static io.grpc.Status refusal(Runnable call) {
        return assertThrows(StatusRuntimeException.class, call::run).getStatus();
    }

    public static Action task(int id, String name, String input) {
        return Action.newBuilder().setId(id).setTask(ScheduleTask.newBuilder().setName(name).setInput(Events.text(input)))
                .build();
    }

    public static Action child(int id, String childId) {
        return Action.newBuilder().setId(id).setChild(Child.newBuilder().setId(childId).setName("flow")).build();
    }

    public static Action failure(String message) {
        return Action.newBuilder().setId(Short.MAX_VALUE)
                .setEnd(End.newBuilder().setStatus(Status.FAILED).setFailure(Events.failure("E", message))).build();
    }

    public static Action end(String result) {
        return Action.newBuilder().setId(Short.MAX_VALUE)
                .setEnd(End.newBuilder().setStatus(Status.COMPLETED).setResult(Events.text(result))).build();
    }

    <A extends Message> A call(String method, Message.Builder request, A reply) {
        return ClientCalls.blockingUnaryCall(channel, descriptor(method, MethodDescriptor.MethodType.UNARY, reply),
                CallOptions.DEFAULT.withDeadlineAfter(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS), request.build());
    }

    public void call(String method, Message.Builder request) {
        call(method, request, Events.NOTHING);
    }

    /** Sends only the headers of a call. The result sends an empty message, and waits for the outcome. */
    public Supplier<io.grpc.Status> holdBack(String method) {
        CompletableFuture<io.grpc.Status> ended = new CompletableFuture<>();
        var call = channel.newCall(descriptor(method, MethodDescriptor.MethodType.CLIENT_STREAMING, Events.NOTHING),
                CallOptions.DEFAULT.withDeadlineAfter(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS));
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onClose(io.grpc.Status status, io.grpc.Metadata trailers) {
                ended.complete(status);
            }
        }, new io.grpc.Metadata());
        call.request(1);
        return () -> {
            call.sendMessage(Events.NOTHING);
            call.halfClose();
            return ended.join();
        };
    }

    public String start(String id, String name) {
        return call("StartInstance", StartRequest.newBuilder().setId(id).setName(name), IdReply.getDefaultInstance()).getId();
    }

    public void signal(String id, String name, String input) {
        call("RaiseEvent", SignalRequest.newBuilder().setId(id).setName(name).setInput(Events.text(input)));
    }

    public void rewind(String id) {
        call("RewindInstance", PauseRequest.newBuilder().setId(id));
    }

    public void terminate(String id) {
        call("TerminateInstance", TerminateRequest.newBuilder().setId(id).setRecursive(true));
    }

    public StateReply get(String id) {
        return call("GetInstance", StateRequest.newBuilder().setId(id).setWithPayloads(true), StateReply.getDefaultInstance());
    }

    public State finished(String id) {
        return call("WaitForInstanceCompletion", StateRequest.newBuilder().setId(id).setWithPayloads(true),
                StateReply.getDefaultInstance())
                .getState();
    }

    public List<Event> history(String id, boolean forWorker) {
        List<Event> events = new ArrayList<>();
        ClientCalls.blockingServerStreamingCall(channel,
                descriptor("StreamInstanceHistory", MethodDescriptor.MethodType.SERVER_STREAMING,
                HistoryChunk.getDefaultInstance()),
                CallOptions.DEFAULT, HistoryRequest.newBuilder().setId(id).setForWorker(forWorker).build())
                .forEachRemaining(chunk -> events.addAll(chunk.getEventsList()));
        return events;
    }

    public Worker work(WorkRequest.Builder request) {
        ClientCall<Message, WorkItem> call = channel.newCall(
                descriptor("GetWorkItems", MethodDescriptor.MethodType.SERVER_STREAMING, WorkItem.getDefaultInstance()),
                CallOptions.DEFAULT);
        Worker worker = new Worker(call);
        ClientCalls.asyncServerStreamingCall(call, request.build(), worker);
        return worker;
    }

    public Worker work() {
        return work(WorkRequest.newBuilder());
    }

    public void answer(WorkItem episode, Action... actions) {
        call("CompleteOrchestratorTask",
                EpisodeAnswer.newBuilder().setId(episode.getEpisode().getId()).setToken(episode.getToken())
                .addAllActions(List.of(actions)));
    }

    public void complete(WorkItem task, String result) {
        call("CompleteActivityTask", TaskAnswer.newBuilder().setId(task.getTask().getExecution().getId())
                .setTaskId(task.getTask().getTaskId()).setToken(task.getToken()).setResult(Events.text(result)));
    }

    public void fail(WorkItem task, String message) {
        call("CompleteActivityTask", TaskAnswer.newBuilder().setToken(task.getToken()).setFailure(Events.failure("E", message)));
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }

    private static <A extends Message> MethodDescriptor<Message, A> descriptor(String method, MethodDescriptor.MethodType type,
            A reply) {
        return MethodDescriptor.newBuilder(ProtoUtils.<Message>marshaller(Events.NOTHING), ProtoUtils.marshaller(reply))
                .setFullMethodName("TaskHubSidecarService/" + method).setType(type).build();
    }
}
