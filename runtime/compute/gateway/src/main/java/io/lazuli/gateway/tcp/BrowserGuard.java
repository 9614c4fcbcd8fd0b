package io.lazuli.gateway.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Function;

/**
 * Keeps a browser from bringing the cookies of other applications to a public port. Every host of the cloud leads to that port,
 * and cookies ignore ports. A browser uses a connection for one host, so the first request decides. No byte is delayed, and the
 * guard steps aside as soon as the bytes are no HTTP.
 */
public final class BrowserGuard extends ChannelInboundHandlerAdapter {

    /** Whose a host is. */
    public enum Owner {
        /** Only the port's deployment has it. Everything passes. */
        DEPLOYMENT,
        /** Such as an IP address. Requests pass until one has cookies. */
        SHARED,
        /** Nothing passes. */
        OTHERS
    }

    private enum State { METHOD, REQUEST_LINE, BEFORE_HOST, AFTER_HOST, PASSED, REFUSED }

    /** More than a {@code Host} header of a browser has. */
    private static final int MAX_LINE_CHARS = 300;
    private static final String HOST = "host:";
    private static final String COOKIE = "cookie:";

    private final Function<String, Owner> owners;
    private final Runnable refuse;
    /** The start of a header in lower case, or the last word of the request line. */
    private final StringBuilder line = new StringBuilder();
    private State state = State.METHOD;

    public BrowserGuard(Function<String, Owner> owners, Runnable refuse) {
        this.owners = owners;
        this.refuse = refuse;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        bytes.forEachByte(next -> {
            state = after(Character.toLowerCase((char) Byte.toUnsignedInt(next)));
            return state != State.PASSED && state != State.REFUSED;
        });
        if (state == State.REFUSED) {
            bytes.release();
            refuse.run();
            return;
        }
        if (state == State.PASSED) {
            context.pipeline().remove(this);
        }
        context.fireChannelRead(bytes);
    }

    private State after(char next) {
        return switch (state) {
            case METHOD -> next == ' ' ? State.REQUEST_LINE : next > ' ' && next <= '~' ? state : State.PASSED;
            case REQUEST_LINE, BEFORE_HOST, AFTER_HOST -> next == '\n' ? endLine() : append(next);
            case PASSED, REFUSED -> state;
        };
    }

    private State append(char next) {
        if (state == State.REQUEST_LINE && next == ' ') {
            line.setLength(0);
        } else if (line.length() < MAX_LINE_CHARS) {
            line.append(next);
        }
        return state != State.REQUEST_LINE && COOKIE.contentEquals(line) ? State.REFUSED : state;
    }

    private State endLine() {
        String text = line.toString();
        line.setLength(0);
        if (state == State.REQUEST_LINE) {
            return text.startsWith("http/1.") ? State.BEFORE_HOST : State.PASSED;
        }
        if (state == State.AFTER_HOST || !text.startsWith(HOST)) {
            return state;
        }
        return switch (owners.apply(text.substring(HOST.length()).strip().replaceFirst("\\.?(:[0-9]+)?$", ""))) {
            case DEPLOYMENT -> State.PASSED;
            case SHARED -> State.AFTER_HOST;
            case OTHERS -> State.REFUSED;
        };
    }
}
