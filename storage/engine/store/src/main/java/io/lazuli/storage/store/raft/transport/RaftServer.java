package io.lazuli.storage.store.raft.transport;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import io.lazuli.kernel.Greeting;
import io.lazuli.net.listen.Acceptor;
import io.lazuli.net.listen.Listeners;
import io.lazuli.net.listen.PeerAcceptor;
import io.lazuli.net.tls.NodeTls;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft port: answers peers that prove to be of this cloud and disconnects everybody else. Entries are appended in
 * order per group; votes, files and snapshots are handled on workers; the library's administrative requests do not exist
 * here. State of connections is touched on the event loop only.
 */
final class RaftServer {

    /** Requests' bytes that one connection may have waiting before it is not read any more, and when it is read again. */
    private static final long PAUSE_ABOVE_BYTES = 32L << 20;
    private static final long RESUME_BELOW_BYTES = 16L << 20;
    private static final int REQUEST_OVERHEAD_BYTES = 256;
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 5_000;
    private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger log = LoggerFactory.getLogger(RaftServer.class);

    private final Vertx vertx;
    private final RaftSettings settings;
    private final LogSpaceGuard room;
    private final Starts starts;
    private final Executor appenders;
    private final Executor workers;
    private final Consumer<String> onLost;
    private final Optional<NodeTls> tls;
    private volatile NetServer server;
    private final Map<FrameType, RpcProcessor<Message>> processors = new EnumMap<>(FrameType.class);
    private final ConcurrentMap<String, SerialLane> lanes = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, GroupEndpoint> endpoints = new ConcurrentHashMap<>();
    /** By their addresses, the connections of peers that have greeted. */
    private final ConcurrentMap<String, Inbound> peers = new ConcurrentHashMap<>();
    /** Event loop only, as are the three below. */
    private final Set<Inbound> connections = new HashSet<>();
    private String selfAddress;
    private long nextWarningNanos = System.nanoTime();
    private long warningsSuppressed;

    /** @param onLost told the address of a peer whose connection has ended, on the event loop */
    RaftServer(
            Vertx vertx, RaftSettings settings, LogSpaceGuard room, Starts starts, Optional<NodeTls> tls, Executor appenders,
            Executor workers, Consumer<String> onLost) {
        this.vertx = vertx;
        this.settings = settings;
        this.room = room;
        this.starts = starts;
        this.appenders = appenders;
        this.workers = workers;
        this.onLost = onLost;
        this.tls = tls;
        processor(FrameType.APPEND_ENTRIES, new AppendEntriesProcessor());
        processor(FrameType.REQUEST_VOTE, new RequestVoteRequestProcessor(null));
        processor(FrameType.TIMEOUT_NOW, new TimeoutNowRequestProcessor(null));
        processor(FrameType.READ_INDEX, new ReadIndexRequestProcessor(null));
        processor(FrameType.INSTALL_SNAPSHOT, new InstallSnapshotRequestProcessor(null));
        processor(FrameType.GET_FILE, new GetFileRequestProcessor(null));
        processor(FrameType.PING, new PingRequestProcessor(null));
    }

    @SuppressWarnings("unchecked")
    private void processor(FrameType type, RpcProcessor<? extends Message> processor) {
        processors.put(type, (RpcProcessor<Message>) processor);
    }

    /** @return the port that is bound */
    Future<Integer> listen() {
        NetServerOptions options = new NetServerOptions().setHost(settings.bindHost()).setPort(settings.port())
                .setTcpNoDelay(true).setTcpKeepAlive(true).setReuseAddress(true);
        Acceptor acceptor = tls.<Acceptor>map(own -> new PeerAcceptor("Raft", own)).orElse(Acceptor.ALL);
        return Listeners.tcp(vertx, options, acceptor, this::accept).map(listening -> {
            server = listening;
            selfAddress = settings.name(listening.actualPort());
            return listening.actualPort();
        });
    }

    /** Refuses new connections and ends those that are open. */
    Future<Void> close() {
        return server == null ? Future.succeededFuture() : server.close();
    }

    void openGroup(String groupId, GroupEndpoint endpoint) {
        endpoints.put(groupId, endpoint);
        lanes.put(groupId, new SerialLane(appenders));
    }

    void closeGroup(String groupId) {
        lanes.remove(groupId);
        endpoints.remove(groupId);
    }

    /** Whether the peer has a connection to this port and has sent something on it within an election time-out, as leaders do: it has not ended. */
    boolean hears(String peerAddress) {
        return hasHeard(peerAddress, settings.electionTimeoutMillis());
    }

    boolean hasHeard(String peerAddress, long withinMillis) {
        Inbound inbound = peers.get(peerAddress);
        return inbound != null && System.nanoTime() - inbound.heardNanos < TimeUnit.MILLISECONDS.toNanos(withinMillis);
    }

    /** The group's endpoint sees a request before the library does. */
    private void handle(FrameType type, Message message, Reply reply) {
        Optional<Questions.Question> question = Questions.decode(message);
        String groupId = switch (message) {
            case AppendEntriesRequest append -> append.getGroupId();
            case InstallSnapshotRequest install -> install.getGroupId();
            case RequestVoteRequest vote -> vote.getGroupId();
            default -> question.map(Questions.Question::groupId).orElse(null);
        };
        if (groupId == null) {
            processors.get(type).handleRequest(reply, message);
            return;
        }
        GroupEndpoint endpoint = endpoints.get(groupId);
        if (endpoint == null) {
            reply.refuse(RaftError.ENOENT, "group " + groupId + " is not here");
            return;
        }
        if (question.isPresent()) {
            reply.sendResponse(Questions.encodeAnswer(endpoint.answer(question.get().text())));
            return;
        }
        Optional<String> refusal = endpoint.refusal(message);
        if (refusal.isPresent()) {
            // An error, because a leader counts any regular answer towards its majority.
            reply.refuse(RaftError.EINVAL, "its history is another one: " + refusal.get());
            return;
        }
        if (message instanceof AppendEntriesRequest append) {
            long term = append.getTerm();
            long lastIndex = append.getPrevLogIndex() + append.getEntriesCount();
            reply.onAppended = () -> endpoint.matched(term, lastIndex);
        }
        processors.get(type).handleRequest(reply, message);
    }

    private void accept(NetSocket socket) {
        if (connections.size() >= settings.maxConnections()) {
            warn("refused", socket, connections.size() + " connections are open");
            socket.close();
            return;
        }
        new Inbound(socket).begin();
    }

    /** Strangers do not decide how much is logged. */
    private void warn(String what, NetSocket socket, String reason) {
        long now = System.nanoTime();
        if (now - nextWarningNanos < 0) {
            warningsSuppressed++;
            return;
        }
        nextWarningNanos = now + WARNING_PAUSE_NANOS;
        log.warn("{} {}: {}{}", what, socket.remoteAddress(), reason,
                warningsSuppressed == 0 ? "" : "; " + warningsSuppressed + " similar since the last such line");
        warningsSuppressed = 0;
    }

    /** A peer has one connection; a second one means that the first is lost though its end was not seen. */
    private void closeOthersOf(Inbound newest) {
        for (Inbound other : Set.copyOf(connections)) {
            if (other != newest && newest.peerAddress.equals(other.peerAddress)) {
                other.end("replaced by a newer connection");
            }
        }
    }

    private final class Inbound {

        private final NetSocket socket;
        private final Context eventLoop = vertx.getOrCreateContext();
        private final Frames frames = new Frames(settings.maxFrameBytes());
        private final AtomicLong waitingBytes = new AtomicLong();
        /** Received bytes until the handshake is whole, then null. */
        private Buffer handshake = Buffer.buffer();
        private String peerAddress;
        private volatile long heardNanos = System.nanoTime();
        private volatile boolean paused;
        private boolean ended;

        private Inbound(NetSocket socket) {
            this.socket = socket;
        }

        private void begin() {
            connections.add(this);
            socket.setWriteQueueMaxSize(RaftTransport.MAX_QUEUED_BYTES);
            socket.handler(this::received);
            socket.closeHandler(closed -> end("closed by the peer"));
            socket.exceptionHandler(failure -> end(failure.toString()));
            vertx.setTimer(HANDSHAKE_TIMEOUT_MILLIS, timer -> {
                if (handshake != null) {
                    end("no handshake");
                }
            });
        }

        private void received(Buffer chunk) {
            if (ended) {
                return;
            }
            heardNanos = System.nanoTime();
            try {
                if (handshake == null) {
                    frames.read(chunk, 0, this::request);
                    return;
                }
                handshake.appendBuffer(chunk);
                Optional<Greeting> peer = Handshake.decode(handshake, settings.cloudName());
                if (peer.isPresent()) {
                    meet(peer.get());
                }
            } catch (ProtocolViolation e) {
                warn("disconnected", socket, e.getMessage());
                end(e.getMessage());
            }
        }

        /** A new start of the peer's store is written down before it is answered. */
        private void meet(Greeting peer) throws ProtocolViolation {
            if (tls.isPresent()) {
                requireCertificateOf(peer.sender());
            }
            StoreStart start = Handshake.start(peer);
            Starts.Verdict verdict = starts.judge(peer.sender(), start);
            if (verdict != Starts.Verdict.NEW) {
                greeted(peer, verdict);
                return;
            }
            socket.pause();
            vertx.<Starts.Verdict>executeBlocking(() -> starts.learn(peer.sender(), start)).onComplete(learned -> {
                try {
                    if (learned.failed()) {
                        throw new ProtocolViolation("its start cannot be written down: " + learned.cause());
                    }
                    if (!ended) {
                        greeted(peer, learned.result());
                        socket.resume();
                    }
                } catch (ProtocolViolation e) {
                    warn("disconnected", socket, e.getMessage());
                    end(e.getMessage());
                }
            });
        }

        /** One node must not speak for another. */
        private void requireCertificateOf(String voter) throws ProtocolViolation {
            String host = settings.moved().addressOf(voter).replaceFirst(":[0-9]*$", "");
            if (PeerAcceptor.peerOf(((NetSocketInternal) socket).channelHandlerContext().channel())
                    .filter(peer -> peer.hasHost(host)).isEmpty()) {
                throw new ProtocolViolation("it greets as " + voter + " with the certificate of another host");
            }
        }

        private void greeted(Greeting peer, Starts.Verdict verdict) throws ProtocolViolation {
            Buffer rest = handshake;
            handshake = null;
            boolean outdated = verdict == Starts.Verdict.OUTDATED;
            // Also to a peer that is refused, which then knows why.
            socket.write(Handshake.encode(settings.cloudName(), starts.formatLevel(), selfAddress, starts.own(), outdated));
            Handshake.requireTogether(peer, starts.formatLevel());
            if (outdated) {
                throw new ProtocolViolation(peer.sender() + " runs on an older copy of its store");
            }
            peerAddress = peer.sender();
            peers.put(peerAddress, this);
            closeOthersOf(this);
            frames.read(rest, peer.lengthBytes(), this::request);
        }

        private void request(FrameType type, int call, byte[] body) throws ProtocolViolation {
            if (ended) {
                return;
            }
            if (!type.isRequest()) {
                throw new ProtocolViolation("a response where a request is due");
            }
            Message message = type.parse(body);
            Reply reply = new Reply(this, call);
            if (type == FrameType.PING) {
                processors.get(type).handleRequest(reply, message);
                return;
            }
            Executor executor = workers;
            if (message instanceof AppendEntriesRequest append) {
                executor = lanes.get(append.getGroupId());
                if (executor == null) {
                    reply.refuse(RaftError.ENOENT, "group " + append.getGroupId() + " is not here");
                    return;
                }
                if (append.getEntriesCount() > 0 && !room.hasRoomFor(body.length)) {
                    // The leader asks again with its next heartbeat.
                    reply.refuse(RaftError.EBUSY, "the disk has no room for entries");
                    return;
                }
            }
            int bytes = body.length + REQUEST_OVERHEAD_BYTES;
            waits(bytes);
            try {
                executor.execute(() -> {
                    try {
                        handle(type, message, reply);
                    } catch (RuntimeException e) {
                        log.error("{} of {} failed", type, peerAddress, e);
                    } finally {
                        handled(bytes);
                    }
                });
            } catch (RejectedExecutionException e) {
                handled(bytes);
                reply.refuse(RaftError.EBUSY, "too many requests are being handled");
            }
        }

        private void waits(int bytes) {
            if (waitingBytes.addAndGet(bytes) > PAUSE_ABOVE_BYTES && !paused) {
                paused = true;
                socket.pause();
                resumeIfLow();
            }
        }

        private void handled(int bytes) {
            waitingBytes.addAndGet(-bytes);
            if (paused) {
                eventLoop.runOnContext(none -> resumeIfLow());
            }
        }

        private void resumeIfLow() {
            if (paused && waitingBytes.get() < RESUME_BELOW_BYTES) {
                paused = false;
                socket.resume();
            }
        }

        private void write(Buffer frame) {
            if (socket.writeQueueFull()) {
                eventLoop.runOnContext(none -> end("it does not read its responses"));
                return;
            }
            socket.write(frame);
        }

        private void end(String reason) {
            if (ended) {
                return;
            }
            ended = true;
            connections.remove(this);
            log.debug("connection from {} ended: {}", peerAddress == null ? socket.remoteAddress() : peerAddress, reason);
            socket.close();
            if (peerAddress != null) {
                peers.remove(peerAddress, this);
                onLost.accept(peerAddress);
            }
        }
    }

    /** Where one request's response goes; called from any thread. */
    private final class Reply implements RpcContext {

        private final Inbound inbound;
        private final int call;
        /** Set before the library gets a request for entries. */
        private Runnable onAppended;

        private Reply(Inbound inbound, int call) {
            this.inbound = inbound;
            this.call = call;
        }

        void refuse(RaftError error, String message) {
            sendResponse(ErrorResponse.newBuilder().setErrorCode(error.getNumber()).setErrorMsg(message).build());
        }

        @Override
        public void sendResponse(Object response) {
            if (response instanceof AppendEntriesResponse appended && appended.getSuccess()) {
                onAppended.run();
            }
            inbound.write(Frames.encode(call, (Message) response, settings.maxFrameBytes()));
        }

        /** Not used by the processors that are served here. */
        @Override
        public Connection getConnection() {
            return null;
        }

        @Override
        public String getRemoteAddress() {
            return inbound.peerAddress;
        }
    }
}
