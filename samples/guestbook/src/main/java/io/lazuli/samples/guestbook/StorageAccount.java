package io.lazuli.samples.guestbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Sends requests to the table and blob services: signed with the scheme SharedKeyLite, and repeated while the service is
 * busy or away.
 *
 * <p>The Azure SDK works with the same connection string, and is the better choice for most applications. But every instance
 * has a class loader of its own, and loading the SDK eight times would be most of this sample's start.
 */
final class StorageAccount {

    private static final String VERSION = "2021-12-02";
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** Long, because repeating what a slow service still works on would make it slower. */
    private static final int READ_TIMEOUT_MILLIS = 30_000;
    private static final int MAX_REQUESTS_UNDER_WAY = 8;
    private static final int MAX_REQUESTS_WAITING = 256;
    private static final long FIRST_BACKOFF_MILLIS = 50;
    private static final long MAX_BACKOFF_MILLIS = 1_000;
    private static final DateTimeFormatter HTTP_DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.US).withZone(ZoneOffset.UTC);

    private final Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Semaphore underWay = new Semaphore(MAX_REQUESTS_UNDER_WAY, /* fair= */ true);
    private final Duration retryTime;
    private final Supplier<Map<String, String>> traceHeaders;

    /** @param retryTime how long a request may wait for its turn and be repeated */
    StorageAccount(String connectionString, Duration retryTime, Supplier<Map<String, String>> traceHeaders) {
        this.traceHeaders = traceHeaders;
        this.retryTime = retryTime;
        for (String field : connectionString.split(";")) {
            String[] pair = field.split("=", 2);
            fields.put(pair[0], pair.length == 2 ? pair[1] : "");
        }
    }

    /** @param target path and query below the account */
    Response table(String method, String target, String json) throws IOException {
        String date = HTTP_DATE.format(Instant.now());
        Map<String, String> headers = Map.of("x-ms-date", date, "x-ms-version", VERSION,
                "Content-Type", "application/json", "Accept", "application/json;odata=nometadata");
        return send(method, URI.create(field("TableEndpoint") + target), headers, date + "\n", json.getBytes(UTF_8));
    }

    /** @param target path and query below the account, without the parameter {@code comp} */
    Response blob(String method, String target, String contentType, byte[] body) throws IOException {
        Map<String, String> headers = new TreeMap<>(Map.of(
                "x-ms-date", HTTP_DATE.format(Instant.now()), "x-ms-version", VERSION, "x-ms-blob-type", "BlockBlob"));
        StringBuilder signedLines = new StringBuilder(method + "\n\n" + contentType + "\n\n");
        headers.forEach((name, value) -> signedLines.append(name).append(':').append(value).append('\n'));
        headers.put("Content-Type", contentType);
        return send(method, URI.create(field("BlobEndpoint") + target), headers, signedLines.toString(), body);
    }

    private Response send(String method, URI uri, Map<String, String> headers, String signedLines, byte[] body)
            throws IOException {
        String account = field("AccountName");
        Map<String, String> signed = new TreeMap<>(headers);
        signed.putAll(traceHeaders.get());
        signed.put("Authorization", "SharedKeyLite " + account + ":" + hmac(signedLines + "/" + account + uri.getRawPath()));
        long deadlineNanos = System.nanoTime() + retryTime.toNanos();
        try {
            if (underWay.getQueueLength() >= MAX_REQUESTS_WAITING
                    || !underWay.tryAcquire(retryTime.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("too many requests wait for storage");
            }
            try {
                return sendUntil(deadlineNanos, method, uri, signed, body);
            } finally {
                underWay.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for storage");
        }
    }

    private static Response sendUntil(long deadlineNanos, String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        for (long backoffMillis = FIRST_BACKOFF_MILLIS; ; backoffMillis = Math.min(2 * backoffMillis, MAX_BACKOFF_MILLIS)) {
            try {
                return sendOnce(method, uri, headers, body);
            } catch (IOException e) {
                if (deadlineNanos - System.nanoTime() < backoffMillis * 1_000_000) {
                    throw e;
                }
                Thread.sleep(backoffMillis);
            }
        }
    }

    private static Response sendOnce(String method, URI uri, Map<String, String> headers, byte[] body) throws IOException {
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        http.setRequestMethod(method);
        http.setConnectTimeout(CONNECT_TIMEOUT_MILLIS);
        http.setReadTimeout(READ_TIMEOUT_MILLIS);
        headers.forEach(http::setRequestProperty);
        if (!method.equals("GET")) {
            http.setDoOutput(true);
            try (OutputStream out = http.getOutputStream()) {
                out.write(body);
            }
        }
        Response response = new Response(http.getResponseCode(), http);
        InputStream error = http.getErrorStream();
        if (error != null) {
            error.close();
        }
        if (response.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
            throw response.failure();
        }
        return response;
    }

    private String hmac(String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(field("AccountKey")), mac.getAlgorithm()));
            return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign with the account's key", e);
        }
    }

    private String field(String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the connection string has no " + name);
        }
        return value;
    }

    /** The body of a success must be read or closed, which frees the connection. Asking for that of a refusal throws. */
    record Response(int status, HttpURLConnection http) {

        InputStream body() throws IOException {
            if (status / 100 != 2) {
                throw failure();
            }
            return http.getInputStream();
        }

        String text() throws IOException {
            try (InputStream body = body()) {
                return new String(body.readAllBytes(), UTF_8);
            }
        }

        void expectSuccess() throws IOException {
            body().close();
        }

        private IOException failure() {
            return new IOException(http.getRequestMethod() + " " + http.getURL().getPath() + " answered " + status + " "
                    + http.getHeaderField("x-ms-error-code"));
        }
    }
}
