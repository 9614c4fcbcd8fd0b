package io.lazuli.database.proxy;

import io.lazuli.net.listen.ClientAcceptor;
import io.lazuli.net.listen.TlsChannels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;

/** The first step of a connection: it agrees on encryption, and reads the startup message or the cancel. */
final class Negotiation extends ByteToMessageDecoder {

    private final DatabaseProxy proxy;
    private final Entrance entrance;
    private final Channel client;
    private final Set<Integer> answeredRequests = new HashSet<>();
    private ScheduledFuture<?> deadline;
    private boolean upgraded;
    private boolean ended;

    Negotiation(DatabaseProxy proxy, Entrance entrance, Channel client) {
        this.proxy = proxy;
        this.entrance = entrance;
        this.client = client;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        ClientAcceptor.watchRequests(context);
        deadline = Connections.after(proxy.settings().startupTimeoutMillis(), client, () -> {
            entrance.log().refused(client.remoteAddress(), "it has named no database in time");
            TlsChannels.abort(client);
        });
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> unused) {
        if (!ended && bytes.readableBytes() >= Integer.BYTES) {
            int length = bytes.getInt(bytes.readerIndex());
            if (length < Packet.HEADER_BYTES || length > Packet.MAX_BYTES) {
                refuse(Farewell.MALFORMED);
            } else if (bytes.readableBytes() > length) {
                // Plain bytes behind a request for TLS must never count as encrypted ones.
                refuse(Farewell.EARLY_BYTES);
            } else if (bytes.readableBytes() == length) {
                int code = bytes.skipBytes(Integer.BYTES).readInt();
                answer(new Packet(code, bytes.readString(bytes.readableBytes(), StandardCharsets.ISO_8859_1)));
            }
        }
        if (ended) {
            bytes.skipBytes(bytes.readableBytes());
        }
    }

    private void answer(Packet packet) {
        SslHandler tls = client.pipeline().get(SslHandler.class);
        if (tls != null && !upgraded && !Entrance.ALPN.equals(tls.applicationProtocol())) {
            refuse(Farewell.NO_ALPN);
            return;
        }
        switch (packet.code()) {
            case Packet.SSL_REQUEST -> encrypt(packet, tls == null && entrance.acceptor().security().certificates().isPresent());
            case Packet.GSSENC_REQUEST -> encrypt(packet, false);
            case Packet.CANCEL_REQUEST -> {
                end();
                // Clients wait for the close, so that the cancel cannot hit their next request.
                proxy.cancels().atAnyEdge(packet.body()).whenComplete((found, failure) -> client.close());
            }
            case Packet.IDENTITY_REQUEST -> {
                end();
                client.write(Unpooled.copiedBuffer(entrance.identity(), StandardCharsets.UTF_8));
                Connections.finish(client);
            }
            default -> Startup.parse(packet).ifPresentOrElse(this::admit, () -> refuse(Farewell.MALFORMED));
        }
    }

    private void encrypt(Packet request, boolean granted) {
        if (!request.body().isEmpty() || !answeredRequests.add(request.code())) {
            refuse(Farewell.MALFORMED);
            return;
        }
        client.writeAndFlush(Unpooled.buffer(1).writeByte(granted ? 'S' : 'N'));
        if (granted) {
            upgraded = true;
            entrance.acceptor().startTls(client);
        }
    }

    private void admit(Startup startup) {
        Optional<Farewell> refusal = startup.refusal();
        if (entrance.acceptor().security().requiresTls() && !TlsChannels.isSecure(client)) {
            refuse(Farewell.NO_TLS);
        } else if (refusal.isPresent()) {
            refuse(refusal.get());
        } else if (!entrance.tryTakePlace(client)) {
            refuse(Farewell.PORT_FULL);
        } else if (!proxy.tryHold(startup.database())) {
            refuse(Farewell.tooManyHeld(startup.database()));
        } else {
            end();
            client.pipeline().replace(this, null, new HeldConnection(proxy, entrance, client, startup));
        }
    }

    private void refuse(Farewell reason) {
        end();
        entrance.refuse(client, reason);
    }

    private void end() {
        ended = true;
        deadline.cancel(false);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Connections.fail(client, cause);
    }
}
