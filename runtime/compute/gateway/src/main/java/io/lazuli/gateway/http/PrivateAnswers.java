package io.lazuli.gateway.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps answers out of shared caches. */
public final class PrivateAnswers {

    private static final AsciiString CACHE_CONTROL = AsciiString.cached("Cache-Control");
    private static final AsciiString ASK_EACH_TIME = AsciiString.cached("private, no-cache");

    private PrivateAnswers() {}

    /** Of {@code Cache-Control}, in lower case. */
    public static List<String> directives(HttpHeaders answer) {
        return answer.getAll(CACHE_CONTROL).stream().flatMap(line -> Stream.of(line.split(",", -1)))
                .map(each -> each.strip().toLowerCase(Locale.ROOT)).toList();
    }

    public static boolean isPrivate(List<String> directives) {
        return directives.contains("private") || directives.contains("no-store");
    }

    public static void makePrivate(HttpHeaders answer, List<String> directives) {
        answer.set(CACHE_CONTROL, Stream.concat(Stream.of("private"), directives.stream().filter(
                each -> !each.equals("public") && !each.startsWith("s-maxage"))).collect(Collectors.joining(", ")));
    }

    /** Without any rule a browser would guess a lifetime, and show the page after its user has signed out. */
    public static void ofSignedIn(HttpHeaders answer) {
        // A CDN prefers these to Cache-Control.
        answer.remove("CDN-Cache-Control").remove("Surrogate-Control");
        if (!answer.contains(CACHE_CONTROL) && !answer.contains(HttpHeaderNames.EXPIRES)) {
            answer.add(CACHE_CONTROL, ASK_EACH_TIME);
            return;
        }
        List<String> directives = directives(answer);
        if (!isPrivate(directives)) {
            makePrivate(answer, directives);
        }
    }
}
