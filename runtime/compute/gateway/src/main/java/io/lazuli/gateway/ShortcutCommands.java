package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.entity.HttpCommands;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.TimeUnit;

/** The HTTP side of the {@link EntityShortcut}: which requests may take it, and their answers. Used by one event loop. */
final class ShortcutCommands {

    /** A larger command is not read on the event loop. */
    private static final int MAX_SHORTCUT_BYTES = 16 << 10;

    private long dateSeconds = Long.MIN_VALUE;
    private String date;

    /** Whether the request may be a command to an entity, and is read whole. */
    static boolean isCandidate(WebRoleInfo role, RequestHead request) {
        return !role.commands().isEmpty() && request.method().equals(HttpMethod.POST) && request.bodyBytes() > 0
                && request.bodyBytes() <= MAX_SHORTCUT_BYTES && !request.expectsContinue();
    }

    /** Gives the answer of an entity the head that it would get from an instance. */
    HttpResponse head(HttpCommands.Response response, long nowMillis) {
        if (TimeUnit.MILLISECONDS.toSeconds(nowMillis) != dateSeconds) {
            dateSeconds = TimeUnit.MILLISECONDS.toSeconds(nowMillis);
            date = DateFormatter.format(Date.from(Instant.ofEpochSecond(dateSeconds)));
        }
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        head.headers().add("Date", date).addInt("Content-Length", response.body().length);
        response.headers(head.headers()::add);
        return head;
    }
}
