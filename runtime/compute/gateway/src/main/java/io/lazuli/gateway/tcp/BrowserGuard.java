package io.lazuli.gateway.tcp;

import io.lazuli.gateway.http.OwnCookies;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Keeps a browser from bringing the cookies of other applications to a public port or a tunnel. Many hosts lead to such a port,
 * and cookies ignore ports. It reads only the heads of requests. No byte is delayed, and the guard steps aside for good as soon
 * as the bytes are not the HTTP of a browser.
 */
public final class BrowserGuard extends ChannelInboundHandlerAdapter {

    /** Whose a host is. */
    public enum Owner {
        /** Only the port's deployment has it. Everything passes, but the values of {@link OwnCookies} are overwritten. */
        DEPLOYMENT,
        /** Such as an IP address. Requests pass until one has cookies. */
        SHARED,
        /** Nothing passes. */
        OTHERS
    }

    private enum State { METHOD, BEFORE_TARGET, TARGET, VERSION, HEADER, COOKIE, SECRET, BODY, PASSED, REFUSED }

    /** More than a {@code Host} header of a browser has. */
    private static final int MAX_LINE_CHARS = 300;
    private static final String COOKIE = "cookie:";
    private static final char MASK = 'x';
    private static final Pattern VERSION = Pattern.compile("HTTP/1\\.[01]");
    private static final Pattern LENGTH = Pattern.compile("[0-9]{1,18}");
    private static final Pattern AFTER_HOST = Pattern.compile("\\.?(:[0-9]+)?$");

    private final Function<String, Owner> owners;
    private final Runnable refuse;
    /** The start of the version, header or cookie that is being read. */
    private final StringBuilder line = new StringBuilder();
    private State state = State.METHOD;
    private Owner owner = Owner.SHARED;
    private long bodyBytes;
    private boolean chunked;

    public BrowserGuard(Function<String, Owner> owners, Runnable refuse) {
        this.owners = owners;
        this.refuse = refuse;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        for (int at = bytes.readerIndex(); at < bytes.writerIndex() && state != State.PASSED && state != State.REFUSED; at++) {
            State before = state;
            state = after((char) bytes.getUnsignedByte(at));
            if (before == State.SECRET && state == State.SECRET) {
                bytes.setByte(at, MASK);
            }
        }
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
            case METHOD -> next == ' ' ? State.BEFORE_TARGET : next > ' ' && next <= '~' ? state : State.PASSED;
            case BEFORE_TARGET -> next == '/' ? State.TARGET : State.PASSED;
            case TARGET -> next == ' ' ? State.VERSION : next == '\n' ? State.PASSED : state;
            case VERSION -> next != '\n' ? append(next) : VERSION.matcher(takeLine()).matches() ? State.HEADER : State.PASSED;
            case HEADER -> next == '\n' ? endHeader(takeLine().toLowerCase(Locale.ROOT)) : inHeader(next);
            case COOKIE, SECRET -> inCookie(next);
            case BODY -> --bodyBytes == 0 ? State.METHOD : state;
            case PASSED, REFUSED -> state;
        };
    }

    private State inHeader(char next) {
        append(next);
        if (line.length() != COOKIE.length() || !COOKIE.equalsIgnoreCase(line.toString())) {
            return state;
        }
        line.setLength(0);
        return owner == Owner.DEPLOYMENT ? State.COOKIE : State.REFUSED;
    }

    private State inCookie(char next) {
        if (next == ';' || next == '\r' || next == '\n') {
            line.setLength(0);
            return next == '\n' ? State.HEADER : State.COOKIE;
        }
        return next == '=' && OwnCookies.isOwn(line.toString()) ? State.SECRET : append(next);
    }

    private State endHeader(String header) {
        if (header.isEmpty()) {
            // Browsers send no chunked bodies, and scripts cannot set the headers that frame one.
            return chunked ? State.PASSED : bodyBytes > 0 ? State.BODY : State.METHOD;
        }
        int valueAt = header.indexOf(':') + 1;
        String value = header.substring(valueAt).strip();
        switch (header.substring(0, valueAt)) {
            case "host:" -> owner = owners.apply(AFTER_HOST.matcher(value).replaceFirst(""));
            case "content-length:" -> bodyBytes = LENGTH.matcher(value).matches() ? Long.parseLong(value) : 0;
            case "transfer-encoding:" -> chunked = true;
            default -> { }
        }
        return owner == Owner.OTHERS ? State.REFUSED : state;
    }

    private State append(char next) {
        if (line.length() < MAX_LINE_CHARS) {
            line.append(next);
        }
        return state;
    }

    private String takeLine() {
        String text = line.toString().strip();
        line.setLength(0);
        return text;
    }
}
