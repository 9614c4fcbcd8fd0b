package io.lazuli.cli.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.net.client.HttpClients;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Calls the guestbook through the gateway, from many threads. A request that goes wrong is repeated once, on a new
 * connection, because the connections of a killed node are reset. If it goes wrong again, it has failed.
 */
final class GuestbookClient implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient kept = newClient();
    private final URI base;
    private final Consumer<String> onFailure;
    private final AtomicInteger sent = new AtomicInteger();
    private final List<String> repeated = new CopyOnWriteArrayList<>();
    private final List<String> failed = new CopyOnWriteArrayList<>();

    /** Both lists have a line for each request, with what went wrong. */
    record Requests(int sent, List<String> repeated, List<String> failed) {}

    /** @param thumbnail {@code NONE}, {@code PENDING}, {@code READY} or {@code FAILED} */
    record Entry(String id, String thumbnail) {}

    GuestbookClient(URI base, Consumer<String> onFailure) {
        this.base = base;
        this.onFailure = onFailure;
    }

    /** Whether the page is served yet. This request is not counted. */
    boolean answers() {
        try {
            sendOnce(kept, request("").build());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** @return whether the signature was acknowledged */
    boolean sign(String id, String name, String message, byte[] picture) {
        String form = "id=" + id + "&name=" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "&message="
                + URLEncoder.encode(message, StandardCharsets.UTF_8)
                + "&picture=" + Base64.getUrlEncoder().withoutPadding().encodeToString(picture);
        return send(request("entries").header("Idempotency-Key", id).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)).build()).isPresent();
    }

    void readNewest() {
        send(request("entries").build());
    }

    /** Empty if the request for one of the pages failed. */
    Optional<List<Entry>> readAll() {
        List<Entry> entries = new ArrayList<>();
        String next = "";
        do {
            Optional<JsonNode> page = send(request("entries?after=" + next).build()).map(GuestbookClient::parse);
            if (page.isEmpty()) {
                return Optional.empty();
            }
            for (JsonNode entry : page.get().path("entries")) {
                entries.add(new Entry(entry.path("id").asText(), entry.path("thumbnail").asText()));
            }
            next = page.get().path("next").asText();
        } while (!next.isEmpty());
        return Optional.of(entries);
    }

    Requests requests() {
        return new Requests(sent.get(), List.copyOf(repeated), List.copyOf(failed));
    }

    private Optional<String> send(HttpRequest request) {
        String line = request.method() + " /" + base.relativize(request.uri()) + ": ";
        sent.incrementAndGet();
        try {
            return Optional.of(sendOnce(kept, request));
        } catch (IOException e) {
            repeated.add(line + reason(e));
        }
        Processes.pause();
        try (HttpClient fresh = newClient()) {
            return Optional.of(sendOnce(fresh, request));
        } catch (IOException e) {
            failed.add(line + reason(e));
            onFailure.accept(line + reason(e));
            return Optional.empty();
        }
    }

    private static String sendOnce(HttpClient http, HttpRequest request) throws IOException {
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("status " + response.statusCode());
            }
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        }
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(base + target)).timeout(TIMEOUT);
    }

    private static JsonNode parse(String page) {
        try {
            return JSON.readTree(page);
        } catch (JsonProcessingException e) {
            throw new CliException("the guestbook's answer is no JSON: " + e.getOriginalMessage());
        }
    }

    private static String reason(IOException e) {
        return e.getMessage() != null ? e.getMessage() : e.getClass().getSimpleName();
    }

    private static HttpClient newClient() {
        return HttpClients.blocking(List.of(), Trust.PUBLIC_ROOTS).build();
    }

    @Override
    public void close() {
        kept.shutdownNow();
    }
}
