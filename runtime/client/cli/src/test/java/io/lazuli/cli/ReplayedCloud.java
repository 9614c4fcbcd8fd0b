package io.lazuli.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.cli.Transcript.Exchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A management API and blob service on the loopback address, which gives each recorded answer once. */
final class ReplayedCloud implements AutoCloseable {

    private static final ObjectMapper SORTED = new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    private static final List<String> NOT_RECORDED =
            List.of("< 400", "<| {\"error\":{\"code\":\"NotRecorded\",\"message\":\"no answer is recorded\"}}");

    private final HttpServer server;
    private List<Exchange> recorded = List.of();
    /** By their place in the recording. Those that it does not have come last. */
    private final SortedMap<Integer, Exchange> played = new TreeMap<>();

    ReplayedCloud() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    synchronized void play(List<Exchange> exchanges) {
        recorded = exchanges;
        played.clear();
    }

    /** What was asked since {@link #play}, and the answers. */
    synchronized List<Exchange> played() {
        return List.copyOf(played.values());
    }

    /** Replaces the address, and what a command draws by chance or takes from the clock. */
    String masked(String text) {
        return text.replace(url(), "{url}").replaceAll("\\b(se|sig)=[^&\\s]+", "$1=*");
    }

    private synchronized void handle(HttpExchange http) throws IOException {
        List<String> request = describe(http);
        int place = 0;
        while (played.containsKey(place) || (place < recorded.size() && !isSame(recorded.get(place).request(), request))) {
            place++;
        }
        if (place >= recorded.size() && http.getRequestURI().getPath().endsWith("/losses")) {
            // The recorded clouds lack this route, which changes nothing.
            http.sendResponseHeaders(404, -1);
            http.close();
            return;
        }
        List<String> answer = place < recorded.size() ? recorded.get(place).answer() : NOT_RECORDED;
        played.put(place, new Exchange(request, answer));
        Transcript.after("<:", answer).stream().map(header -> header.split(": ", 2))
                .forEach(header -> http.getResponseHeaders().add(header[0], header[1]));
        // On a connection that is kept, the body would wait for the delayed acknowledgement of the head.
        http.getResponseHeaders().add("Connection", "close");
        byte[] body = String.join("\n", Transcript.after("<|", answer)).replace("{url}", url())
                .replace("{now}", Long.toString(System.currentTimeMillis()))
                .replace("{today}", LocalDate.now(ZoneOffset.UTC).toString()).getBytes(UTF_8);
        http.sendResponseHeaders(Integer.parseInt(Transcript.after("<", answer).getFirst()), body.length == 0 ? -1 : body.length);
        http.getResponseBody().write(body);
        http.close();
    }

    /** Headers and body do not choose the answer, so a difference in them shows as one line. */
    private boolean isSame(List<String> one, List<String> other) {
        return canonical(one.getFirst()).equals(other.getFirst());
    }

    private List<String> describe(HttpExchange http) throws IOException {
        List<String> lines = new ArrayList<>(List.of(canonical("> " + http.getRequestMethod() + " " + http.getRequestURI())));
        new TreeMap<>(http.getRequestHeaders()).forEach((header, values) -> {
            String name = header.toLowerCase(Locale.ROOT);
            if (name.matches("x-ms-.*|content-type|content-md5|if-match")) {
                lines.add(masked(">: " + name + ": " + String.join(",", values)));
            }
        });
        String body = new String(http.getRequestBody().readAllBytes(), UTF_8);
        (body.startsWith("{") ? canonicalJson(body) : body).lines().forEach(line -> lines.add(withoutIds(">| " + line)));
        return lines;
    }

    /** The order of parameters with different names means nothing. */
    private String canonical(String requestLine) {
        String[] parts = withoutIds(masked(requestLine)).split("\\?", 2);
        return parts.length == 1 ? parts[0] : Stream.of(parts[1].split("&"))
                .sorted(Comparator.comparing(parameter -> parameter.split("=", 2)[0]))
                .collect(Collectors.joining("&", parts[0] + "?", ""));
    }

    /** Nor does the order of fields, and a node takes a field that is null for a missing one. */
    private static String canonicalJson(String body) throws IOException {
        Map<?, ?> fields = SORTED.readValue(body, Map.class);
        fields.values().removeIf(Objects::isNull);
        return SORTED.writeValueAsString(fields);
    }

    private static String withoutIds(String text) {
        return text.replaceAll("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}", "{uuid}");
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
