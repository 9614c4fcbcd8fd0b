package io.lazuli.database.proxy;

import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.proxy.Conversation.Doubt;
import io.lazuli.kernel.Failures;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last step of a connection: bytes pass between client and server, at the pace of the slower one and on one event loop. */
final class Session implements DatabaseProxy.Follower, Cancels.Target {

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    /** At a time. More of them would change nothing. */
    private static final int MAX_CANCELS = 4;

    private final DatabaseProxy proxy;
    private final Destination destination;
    private final Channel client;
    private final Channel server;
    private final Conversation conversation = new Conversation();
    /** What the server has said in doubt. Nothing more is read meanwhile, so it is at most one round of reads. */
    private final Queue<ByteBuf> withheld = new ArrayDeque<>();
    /** The worst of the withheld bytes that no confirmation under way covers. */
    private Doubt doubt = Doubt.NONE;
    private ScheduledFuture<?> loginDeadline;
    private String serverKey;
    private Optional<String> clientKey = Optional.empty();
    /** Present while the session is to end after its transaction. */
    private Optional<Farewell> dismissal = Optional.empty();
    private int cancels;
    private boolean loggedIn;
    private boolean awaitsStandby;
    private boolean serverHasClosed;
    /** Whether the client has whole messages only, so that an error may follow. */
    private boolean mayInterject = true;
    private boolean ended;

    Session(DatabaseProxy proxy, Destination destination, Channel client, Channel server) {
        this.proxy = proxy;
        this.destination = destination;
        this.client = client;
        this.server = server;
    }

    void takeOver(ChannelHandler ofClient, ChannelHandler ofServer, Message firstAnswer) {
        client.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        client.pipeline().replace(ofClient, null, new FromClient());
        server.pipeline().replace(ofServer, null, new FromServer());
        loginDeadline = Connections.after(proxy.settings().startupTimeoutMillis(), client, () -> end(Farewell.SLOW_LOGIN));
        proxy.follow(this, client.eventLoop());
        logIn(firstAnswer);
        review();
    }

    private void logIn(Message message) {
        if (destination.primary() && message.equals(Message.IN_RECOVERY)) {
            end(Farewell.LOGIN_INTERRUPTED);
        } else if (message.type() == Message.BACKEND_KEY) {
            serverKey = message.body();
            clientKey = Optional.of(proxy.cancels().register(serverKey, this));
            client.write(new Message(Message.BACKEND_KEY, clientKey.get()).encode());
        } else {
            client.write(message.encode());
        }
        if (message.type() == Message.READY) {
            loggedIn = true;
            loginDeadline.cancel(false);
        } else if (message.type() == Message.ERROR) {
            end();
        }
    }

    @Override
    public void review() {
        Optional<Route> route = proxy.route(destination.database()).filter(destination::isOn);
        DatabaseProxy.Phase phase = proxy.phase();
        Farewell reason = phase == DatabaseProxy.Phase.SERVING ? Farewell.MOVED : Farewell.STOPPING;
        if (route.isEmpty() || phase == DatabaseProxy.Phase.STOPPED) {
            end(conversation.hasOpenRequest() || !withheld.isEmpty() ? Farewell.INTERRUPTED : reason);
        } else {
            dismissal = Optional.of(reason).filter(any -> route.get().draining() || phase == DatabaseProxy.Phase.DRAINING);
            endIfDismissed();
        }
    }

    @Override
    public CompletionStage<Void> cancel() {
        return CompletableFuture.supplyAsync(this::passCancel, client.eventLoop()).thenCompose(passed -> passed);
    }

    private CompletionStage<Void> passCancel() {
        if (ended || cancels >= MAX_CANCELS) {
            return CompletableFuture.completedStage(null);
        }
        cancels++;
        conversation.cancelBegins();
        return CancelCall.send(proxy.dialer(), client.eventLoop(), destination.server(), serverKey).thenAcceptAsync(settled -> {
            cancels--;
            if (settled) {
                conversation.cancelHasArrived();
            } else {
                LOG.info("the server of {} has not confirmed a cancel; all answers of that session now wait for a standby",
                        destination.database());
            }
        }, client.eventLoop());
    }

    private void passAnswer(ByteBuf bytes) {
        Optional<Doubt> found = conversation.scanAnswers(bytes, System.nanoTime());
        if (found.isEmpty()) {
            bytes.release();
            Connections.fail(server, new ProtocolException("a message has an impossible length"));
        } else if ((destination.primary() && found.get() != Doubt.NONE) || !withheld.isEmpty()) {
            withheld.add(bytes);
            doubt = found.get().compareTo(doubt) > 0 ? found.get() : doubt;
        } else {
            mayInterject = conversation.server().isBetweenMessages();
            client.write(bytes);
            endIfDismissed();
        }
    }

    /** A confirmation counts only for the bytes that had arrived before it was asked for. */
    private void awaitStandby() {
        int covered = withheld.size();
        boolean whole = conversation.server().isBetweenMessages();
        awaitsStandby = true;
        CompletionStage<Void> confirmation = switch (doubt) {
            case NONE -> CompletableFuture.completedStage(null);
            case SLOW -> proxy.topology().awaitIfCancelled(destination.id(), destination.epoch(), backendPid());
            case CANCELLED -> proxy.topology().awaitReplicated(destination.id(), destination.epoch());
        };
        doubt = Doubt.NONE;
        confirmation.whenCompleteAsync((done, failure) -> {
            awaitsStandby = false;
            if (failure != null) {
                LOG.info("a session of {} ends without the answer to a cancelled or slow request: {}", destination.database(),
                        Failures.cause(failure).toString());
                end(Farewell.NOT_REPLICATED);
            } else if (!ended) {
                for (int i = 0; i < covered; i++) {
                    client.write(withheld.remove());
                }
                mayInterject = whole;
                endIfDismissed();
                flushAnswers();
            }
        }, client.eventLoop());
    }

    private int backendPid() {
        return ByteBuffer.wrap(serverKey.getBytes(StandardCharsets.ISO_8859_1)).getInt();
    }

    private void flushAnswers() {
        client.flush();
        if (!withheld.isEmpty() && !awaitsStandby) {
            awaitStandby();
        } else if (withheld.isEmpty() && serverHasClosed) {
            end();
        }
        pace();
    }

    private void pace() {
        if (!ended) {
            server.config().setAutoRead(client.isWritable() && withheld.isEmpty());
            client.config().setAutoRead(server.isWritable());
        }
    }

    private void endIfDismissed() {
        if (dismissal.isPresent() && loggedIn && withheld.isEmpty() && conversation.isBetweenTransactions()) {
            end(dismissal.get());
        }
    }

    private void end(Farewell reason) {
        end(mayInterject ? reason::sendTo : Connections::finish);
    }

    private void end() {
        end(Connections::finish);
    }

    private void end(Consumer<Channel> endClient) {
        if (ended) {
            return;
        }
        ended = true;
        withheld.forEach(ByteBuf::release);
        withheld.clear();
        clientKey.ifPresent(proxy.cancels()::forget);
        endClient.accept(client);
        server.close();
        proxy.unfollow(this);
    }

    private abstract class Side extends ChannelInboundHandlerAdapter {

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            pace();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            Connections.fail(context.channel(), cause);
        }
    }

    private final class FromClient extends Side {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (!ended && conversation.scanRequests(bytes, System.nanoTime())) {
                server.write(bytes);
            } else {
                bytes.release();
                end(Farewell.IMPOSSIBLE_LENGTH);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            server.flush();
        }

        /** A client that has closed its half still gets its answers. The tunnel passes no half-close, so a message tells it. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof ChannelInputShutdownEvent)) {
                return;
            }
            if (conversation.hasOpenRequest() && conversation.client().isBetweenMessages()) {
                server.writeAndFlush(Message.TERMINATE.encode());
                Connections.after(Connections.LINGER_MILLIS, client, Session.this::end);
            } else {
                end();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end();
        }
    }

    private final class FromServer extends Side {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (ended) {
                ReferenceCountUtil.release(message);
            } else if (message instanceof Message ofLogin) {
                logIn(ofLogin);
            } else {
                passAnswer((ByteBuf) message);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            flushAnswers();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            serverHasClosed = true;
            if (!loggedIn) {
                end(Farewell.LOGIN_INTERRUPTED);
            } else if (withheld.isEmpty()) {
                end();
            } else {
                // The last answer, or the error with which the server has closed, still goes to the client.
                flushAnswers();
            }
        }
    }
}
