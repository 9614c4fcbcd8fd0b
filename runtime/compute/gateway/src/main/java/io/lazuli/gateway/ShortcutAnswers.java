package io.lazuli.gateway;

import io.lazuli.support.entity.HttpCommands;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.TimeUnit;

/** Gives the answer of an entity the head that it would get from an instance. Used by one event loop. */
final class ShortcutAnswers {

    private long dateSeconds = Long.MIN_VALUE;
    private String date;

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
