package io.lazuli.storage.protocol.analytics;

import io.lazuli.security.HttpDates;
import io.lazuli.security.PercentCoding;
import io.lazuli.security.StorageService;
import io.lazuli.security.identity.Principal;
import io.lazuli.storage.protocol.analytics.LoggedOperations.Authentication;
import io.lazuli.storage.protocol.http.FinishedRequest;
import io.lazuli.storage.protocol.http.ServiceRequest;
import io.vertx.core.MultiMap;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a log. Source: "Storage Analytics log format".
 *
 * @param fields the 29 that follow the version
 */
record LogEntry(Instant started, Instant ended, LoggedOperations.Type type, boolean unverified, String fields, String oauth) {
    private static final int MAX_UNVERIFIED_FIELD_CHARS = 256;
    private static final DateTimeFormatter START_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSS'Z'", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MODIFIED_TIME =
            DateTimeFormatter.ofPattern("EEEE, dd-MMM-uu HH:mm:ss 'GMT'", Locale.ENGLISH).withZone(ZoneOffset.UTC);
    private static final List<String> CONDITIONS =
            List.of("If-Modified-Since", "If-Unmodified-Since", "If-Match", "If-None-Match");
    /** Its name may be escaped, and in any case. */
    private static final Pattern SIGNATURE = Pattern.compile("(?i)([?&](s|%[57]3)(i|%[46]9)(g|%[46]7)=)[^&]*");
    private static final Pattern PLAIN = Pattern.compile("[\\w.:%-]*");
    /** Version 2.0 adds eight fields about OAuth. */
    private static final String NO_OAUTH = ";;;;;;;;";

    /** Only during the call of a listener. */
    static LogEntry of(FinishedRequest request, Instant now) {
        ServiceRequest head = request.head();
        MultiMap sent = request.http().headers();
        MultiMap answered = request.http().response().headers();
        Authentication authentication = Authentication.of(head);
        FinishedRequest.Times times = request.times();
        Instant started = now.minusNanos(times.totalNanos());
        Stream<Object> fields = Stream.of(
                START_TIME.format(started), LoggedOperations.name(request), LoggedOperations.status(request),
                request.status() == FinishedRequest.NO_ANSWER ? "Unknown" : request.status(),
                TimeUnit.NANOSECONDS.toMillis(times.totalNanos()),
                TimeUnit.NANOSECONDS.toMillis(times.queuedNanos() + times.serviceNanos()),
                authentication.word,
                request.credentials() == FinishedRequest.Credentials.SHARED_KEY ? head.account() : "", head.account(),
                request.service().label(), quoted(masked(url(request))), quoted(objectKey(request)), request.requestId(), 0,
                plain(address(request)), head.version().date(),
                headerBytes(sent), request.bytesIn(), headerBytes(answered), request.bytesOut(),
                plain(Objects.requireNonNullElse(sent.get("Content-Length"), "0")),
                quoted(sent.get("Content-MD5")), quoted(answered.get("Content-MD5")), quoted(answered.get("ETag")),
                modified(answered.get("Last-Modified")), quoted(conditions(sent)), quoted(sent.get("User-Agent")),
                quoted(masked(sent.get("Referer"))), quoted(sent.get("x-ms-client-request-id")));
        boolean unverified = LoggedOperations.isUnverified(request);
        return new LogEntry(started, now, LoggedOperations.type(request), unverified, fields.map(Object::toString)
                .map(field -> unverified ? truncated(field) : field).collect(Collectors.joining(";")),
                head.principal().map(LogEntry::oauth).orElse(NO_OAUTH));
    }

    /** The first field is the principal's id, the sixth its name. */
    private static String oauth(Principal principal) {
        return ";" + quoted(principal.id()) + ";;;;;" + quoted(principal.text()) + ";;";
    }

    /** Keeps the closing quote, and no part of an escape. */
    private static String truncated(String field) {
        if (field.length() <= MAX_UNVERIFIED_FIELD_CHARS) {
            return field;
        }
        return field.substring(0, MAX_UNVERIFIED_FIELD_CHARS - 1).replaceFirst("&[^;]*$", "")
                + (field.startsWith("\"") ? "\"" : "");
    }

    String line(String version) {
        return version + ";" + fields + (version.equals("1.0") ? "" : oauth) + "\n";
    }

    private static String url(FinishedRequest request) {
        String query = request.http().query();
        return request.head().accountEndpoint() + "/" + request.head().rawBelowAccount() + (query == null ? "" : "?" + query);
    }

    private static String masked(String url) {
        return url == null ? null : SIGNATURE.matcher(url).replaceAll("$1XXXXX");
    }

    private static String objectKey(FinishedRequest request) {
        String path = request.head().rawBelowAccount();
        String object = request.service() == StorageService.QUEUE ? path.split("/", 2)[0] : path;
        return "/" + request.account() + (object.isEmpty() ? "" : "/" + PercentCoding.decode(object));
    }

    /** The port of a client behind a proxy is unknown. */
    private static String address(FinishedRequest request) {
        String client = request.head().remoteAddress();
        return client.equals(request.http().remoteAddress().hostAddress()) && !client.contains(":")
                ? client + ":" + request.http().remoteAddress().port() : client;
    }

    private static int headerBytes(MultiMap headers) {
        return headers.entries().stream()
                .mapToInt(header -> header.getKey().length() + ": \r\n".length() + header.getValue().length()).sum();
    }

    private static String modified(String httpDate) {
        OptionalLong millis = httpDate == null ? OptionalLong.empty() : HttpDates.parse(httpDate);
        return millis.isEmpty() ? "" : MODIFIED_TIME.format(Instant.ofEpochMilli(millis.getAsLong()));
    }

    private static String conditions(MultiMap sent) {
        return CONDITIONS.stream().filter(sent::contains).map(name -> name + "=" + sent.get(name))
                .collect(Collectors.joining(";"));
    }

    /** For a field without quotes whose text comes from the client. */
    private static String plain(String text) {
        return PLAIN.matcher(text).matches() ? text : "";
    }

    private static String quoted(String text) {
        if (text == null || text.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            switch (c) {
                case '"' -> out.append("&quot;");
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                default -> {
                    if (Character.isISOControl(c)) {
                        out.append("&#").append((int) c).append(';');
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        return out.append('"').toString();
    }
}
