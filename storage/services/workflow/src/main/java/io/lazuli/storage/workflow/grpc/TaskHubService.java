package io.lazuli.storage.workflow.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.proto.AbandonRequest;
import io.lazuli.storage.workflow.proto.BatchAnswer;
import io.lazuli.storage.workflow.proto.CleanRequest;
import io.lazuli.storage.workflow.proto.CreateHubRequest;
import io.lazuli.storage.workflow.proto.EntitySearchRequest;
import io.lazuli.storage.workflow.proto.EpisodeAnswer;
import io.lazuli.storage.workflow.proto.HistoryChunk;
import io.lazuli.storage.workflow.proto.HistoryRequest;
import io.lazuli.storage.workflow.proto.IdsRequest;
import io.lazuli.storage.workflow.proto.Nothing;
import io.lazuli.storage.workflow.proto.PauseRequest;
import io.lazuli.storage.workflow.proto.PurgeRequest;
import io.lazuli.storage.workflow.proto.QueryRequest;
import io.lazuli.storage.workflow.proto.RestartRequest;
import io.lazuli.storage.workflow.proto.SignalEntityRequest;
import io.lazuli.storage.workflow.proto.SignalRequest;
import io.lazuli.storage.workflow.proto.StartRequest;
import io.lazuli.storage.workflow.proto.StateReply;
import io.lazuli.storage.workflow.proto.StateRequest;
import io.lazuli.storage.workflow.proto.TaskAnswer;
import io.lazuli.storage.workflow.proto.TerminateRequest;
import io.lazuli.storage.workflow.proto.WorkItem;
import io.lazuli.storage.workflow.proto.WorkRequest;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Serves the methods of the Durable Task protocol on the requests of HTTP servers that share one event loop. */
final class TaskHubService {

    private static final String NO_METHOD = "this port serves the Durable Task protocol, which has no such method here";
    /**
     * Far more than an answer may have, so that one which is too large can still be told from the others, and fail its workflow.
     */
    private static final int MAX_MESSAGE_BYTES = 32 << 20;
    private static final int MAX_CALLS = 50_000;
    /** A call whose message comes later is admitted again. A client could otherwise hold it back until its rights are gone. */
    private static final long ADMISSION_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final String WORK_ITEMS = "GetWorkItems";
    private static final ServiceName SERVICE = ServiceName.create("", "TaskHubSidecarService");

    private final Context context;
    private final Gate gate;
    private final GrpcServer server;
    private final Map<HttpConnection, Peer> peers = new HashMap<>();
    private final CallMemory memory = new CallMemory();
    /** By the path of each method, the right that it needs, which is null if any will do. */
    private final Map<String, Right> rights = new HashMap<>();
    private final RoleReviews reviews;
    /** These two are of the request that the server is being handed. */
    private CallMemory.Body arriving;
    private CompletableFuture<Gate.Pass> admission;
    private int calls;

    TaskHubService(Context context, Gate gate) {
        this.context = context;
        this.gate = gate;
        this.reviews = new RoleReviews(context, gate);
        server = GrpcServer.server(context.owner(), new GrpcServerOptions().setMaxMessageSize(MAX_MESSAGE_BYTES)
                .removeEnabledProtocol(GrpcProtocol.WEB).removeEnabledProtocol(GrpcProtocol.WEB_TEXT)
                .removeEnabledProtocol(GrpcProtocol.TRANSCODING));
        server.callHandler(request -> Call.refuse(request, new CallException(GrpcStatus.UNIMPLEMENTED, NO_METHOD)));
        addClientMethods(new ClientCalls(gate.hubs(), gate.clock(), memory));
        addWorkerMethods();
    }

    /** No message is read before the gate has decided. */
    void handle(HttpServerRequest request) {
        CompletableFuture<Gate.Pass> pass = !rights.containsKey(request.path()) || calls >= 2 * MAX_CALLS
                ? CompletableFuture.failedFuture(new CallException(GrpcStatus.UNAVAILABLE, "this node takes no such call now"))
                : gate.admit(request.getHeader("taskhub"), request.getHeader("authorization"), rights.get(request.path()));
        if (pass.isDone()) {
            serve(request, pass);
            return;
        }
        request.pause();
        calls++;
        pass.whenComplete((decided, failure) -> context.runOnContext(now -> {
            calls--;
            if (!request.response().closed()) {
                request.resume();
                serve(request, pass);
            }
        }));
    }

    private void serve(HttpServerRequest request, CompletableFuture<Gate.Pass> pass) {
        admission = pass;
        arriving = memory.new Body(request);
        server.handle(arriving);
        arriving = null;
        admission = null;
    }

    void closed(HttpConnection connection) {
        Optional.ofNullable(peers.remove(connection)).ifPresent(Peer::closed);
    }

    /** Workers go to other nodes, and answer there. */
    void endStreams() {
        peers.values().forEach(peer -> peer.endStreams(new CallException(GrpcStatus.UNAVAILABLE, "this node stops")));
    }

    private void addClientMethods(ClientCalls client) {
        unary("Hello", null, Nothing.parser(),
                (Call<Nothing> call, Nothing request) -> CompletableFuture.completedStage(request));
        unary("StartInstance", Right.WRITE, StartRequest.parser(), client::start);
        unary("RestartInstance", Right.WRITE, RestartRequest.parser(), client::restart);
        unary("RewindInstance", Right.WRITE, PauseRequest.parser(), client::rewind);
        unary("GetInstance", Right.READ, StateRequest.parser(), client::get);
        unary("WaitForInstanceStart", Right.READ, StateRequest.parser(),
                (Call<StateReply> call, StateRequest request) -> client.await(call, request, false));
        unary("WaitForInstanceCompletion", Right.READ, StateRequest.parser(),
                (Call<StateReply> call, StateRequest request) -> client.await(call, request, true));
        unary("RaiseEvent", Right.WRITE, SignalRequest.parser(), client::signal);
        unary("TerminateInstance", Right.WRITE, TerminateRequest.parser(), client::terminate);
        unary("SuspendInstance", Right.WRITE, PauseRequest.parser(), client::suspend);
        unary("ResumeInstance", Right.WRITE, PauseRequest.parser(), client::resume);
        unary("QueryInstances", Right.READ, QueryRequest.parser(), client::query);
        unary("ListInstanceIds", Right.READ, IdsRequest.parser(), client::listIds);
        unary("PurgeInstances", Right.WRITE, PurgeRequest.parser(), client::purge);
        unary("SignalEntity", Right.WRITE, SignalEntityRequest.parser(), EntityClientCalls::signal);
        unary("GetEntity", Right.READ, StateRequest.parser(), EntityClientCalls::get);
        unary("QueryEntities", Right.READ, EntitySearchRequest.parser(), EntityClientCalls::query);
        unary("CleanEntityStorage", Right.WRITE, CleanRequest.parser(), EntityClientCalls::clean);
        unary("CreateTaskHub", Right.MANAGE, CreateHubRequest.parser(), client::createHub);
        unary("DeleteTaskHub", Right.MANAGE, Nothing.parser(), client::deleteHub);
        // Workers stream histories too, so the right depends on the request.
        method("StreamInstanceHistory", null, HistoryRequest.parser(), (Call<HistoryChunk> call, HistoryRequest request) -> {
            Right right = request.getForWorker() ? Right.WORK : Right.READ;
            Future.fromCompletionStage(admitAgain(call, right), context).onSuccess(allowed -> {
                try {
                    client.history(call, request);
                } catch (RuntimeException e) {
                    call.fail(CallException.of(e));
                }
            }).onFailure(refused -> call.fail(CallException.of(refused)));
        });
    }

    private void addWorkerMethods() {
        method(WORK_ITEMS, Right.WORK, WorkRequest.parser(),
                (Call<WorkItem> call, WorkRequest request) -> WorkStream.open(call, request, () -> requireToken(call)));
        unary("CompleteOrchestratorTask", Right.WORK, EpisodeAnswer.parser(), WorkerCalls::completeEpisode);
        unary("CompleteActivityTask", Right.WORK, TaskAnswer.parser(), WorkerCalls::completeTask);
        unary("CompleteEntityTask", Right.WORK, BatchAnswer.parser(), WorkerCalls::completeBatch);
        unary("AbandonTaskEntityWorkItem", Right.WORK, AbandonRequest.parser(), WorkerCalls::abandon);
        unary("AbandonTaskOrchestratorWorkItem", Right.WORK, AbandonRequest.parser(), WorkerCalls::abandon);
        unary("AbandonTaskActivityWorkItem", Right.WORK, AbandonRequest.parser(), WorkerCalls::abandon);
    }

    private <Q extends Message, A extends MessageLite> void unary(
            String name, Right right, Parser<Q> parser, BiFunction<Call<A>, Q, CompletionStage<A>> handler) {
        method(name, right, parser, (Call<A> call, Q request) -> call.answerWith(handler.apply(call, request)));
    }

    /** @param right null if any token will do */
    private <Q extends Message, A extends MessageLite> void method(
            String name, Right right, Parser<Q> parser, BiConsumer<Call<A>, Q> handler) {
        boolean answer = right == Right.WORK && !name.equals(WORK_ITEMS);
        ServiceMethod<Buffer, A> method =
                ServiceMethod.server(SERVICE, name, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.IDENTITY);
        rights.put(SERVICE.pathOf(name), right);
        server.callHandler(method, request -> {
            Call<A> call = admit(request, right, answer);
            if (call == null) {
                return;
            }
            request.invalidMessageHandler(invalid -> call.fail(
                    new CallException(GrpcStatus.RESOURCE_EXHAUSTED, "a message has at most " + MAX_MESSAGE_BYTES + " bytes")));
            long admittedNanos = gate.clock().nanos();
            request.last().onFailure(cut -> call.lost()).onSuccess(message -> {
                Runnable run = () -> run(call, message, answer, parser, handler);
                if (gate.clock().nanos() - admittedNanos < ADMISSION_NANOS) {
                    run.run();
                } else {
                    Future.fromCompletionStage(gate.admit(call.header("taskhub"), call.header("authorization"), right), context)
                            .onSuccess(again -> run.run()).onFailure(refused -> call.fail(CallException.of(refused)));
                }
            });
        });
    }

    private static <Q extends Message, A> void run(
            Call<A> call, Buffer message, boolean answer, Parser<Q> parser, BiConsumer<Call<A>, Q> handler) {
        if (!call.isOpen()) {
            return;
        }
        try {
            ByteString bytes = message == null ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(message.getBytes());
            handler.accept(call, answer ? Messages.readAnswer(parser, bytes) : Messages.read(parser, bytes));
        } catch (InvalidProtocolBufferException e) {
            call.fail(new CallException(GrpcStatus.INVALID_ARGUMENT, "the request cannot be read: " + e.getMessage()));
        } catch (RuntimeException e) {
            call.fail(CallException.of(e));
        }
    }

    /** Null if the call was refused. */
    private <A> Call<A> admit(GrpcServerRequest<Buffer, A> request, Right right, boolean answer) {
        try {
            // The library would inflate a message without a limit.
            if (!Objects.requireNonNullElse(request.headers().get("grpc-encoding"), "identity").equals("identity")) {
                throw new CallException(GrpcStatus.UNIMPLEMENTED, "this port takes no compressed messages");
            }
            if (calls >= (answer ? 2 * MAX_CALLS : MAX_CALLS)) {
                throw new CallException(GrpcStatus.UNAVAILABLE, "this node has " + MAX_CALLS + " calls under way");
            }
            Gate.Pass pass = admission.join();
            Peer peer = peers.computeIfAbsent(request.connection(),
                    connection -> new Peer(String.valueOf(connection.remoteAddress())));
            Call<A> call = new Call<>(request, pass, peer, context, answer);
            arriving.belongsTo(call, answer);
            calls++;
            peer.calls.add(call);
            call.onEnd(() -> {
                calls--;
                peer.calls.remove(call);
            });
            // A change may have been made already, so it is not refused later.
            if (pass.login() != null && !answer && right != Right.WRITE && right != Right.MANAGE) {
                reviews.watch(call, right);
            }
            request.errorHandler(reset -> call.lost());
            request.response().exceptionHandler(failure -> call.lost());
            return call;
        } catch (RuntimeException e) {
            CallException reason = CallException.of(e);
            Call.refuse(request, reason);
            // A stream whose token has ended is closed by its next ping.
            if (answer && reason.status() == GrpcStatus.UNAVAILABLE) {
                Optional.ofNullable(peers.get(request.connection())).ifPresent(peer -> peer.endStreams(reason));
            }
            return null;
        }
    }

    private CompletableFuture<?> admitAgain(Call<?> call, Right right) {
        return call.pass.login() != null ? gate.review(call.pass, right)
                : gate.admit(call.header("taskhub"), call.header("authorization"), right);
    }

    /**
     * A stream also ends when its credential leads to another hub now. An answer that has to wait for the store is not waited
     * for, and its failure says nothing of the credential.
     *
     * @throws CallException once the token of a worker's stream has ended, or its key counts no more
     */
    private void requireToken(Call<?> call) {
        if (call.pass.login() != null) {
            gate.requireBefore(call.pass.login().expiresAtMillis());
            return;
        }
        CompletableFuture<Gate.Pass> again = gate.admit(call.header("taskhub"), call.header("authorization"), Right.WORK);
        if (again.isCompletedExceptionally()) {
            throw CallException.of(again.exceptionNow());
        }
        again.thenAccept(pass -> {
            if (!pass.hub().name().equals(call.hub.name())) {
                context.runOnContext(now -> call.fail(new CallException(GrpcStatus.UNAVAILABLE, "the hub has been replaced")));
            }
        });
    }
}
