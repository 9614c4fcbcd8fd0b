package io.lazuli.systemtest.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import io.lazuli.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One person at the site: a browser, and plain requests with that browser's cookies. */
final class Visitor {

    /** The pages repeat a request with these, too. */
    private static final Set<Integer> TO_REPEAT = Set.of(502, 503, 504);
    private static final Duration RETRY_DELAY = Duration.ofMillis(1_500);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    record Answer(int status, HttpHeaders headers, byte[] body) {

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        JsonNode json() {
            try {
                return new ObjectMapper().readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException(text(), e);
            }
        }

        String header(String name) {
            return headers.firstValue(name).orElse("");
        }

        /** The sentence of a refusal. */
        String message() {
            return json().path("message").asText();
        }

        /** The first group of each match in the body. */
        List<String> all(String regex) {
            return Pattern.compile(regex).matcher(text()).results().map(match -> match.group(1)).toList();
        }

        Answer succeeded() {
            assertEquals(2, status / 100, () -> status + " " + text());
            return this;
        }
    }

    private final URI site;
    private final String login;
    private final BrowserContext browser;
    private final String cookies;
    private final HttpClient http;
    /** What the browser's pages have done that they must not. */
    private final List<String> faults = new CopyOnWriteArrayList<>();

    Visitor(URI site, String login, BrowserContext browser) {
        this.site = site;
        this.login = login;
        this.browser = browser;
        this.cookies = browser.cookies(site.toString()).stream().map(cookie -> cookie.name + "=" + cookie.value)
                .collect(Collectors.joining("; "));
        // Java resolves no name below localhost. As a proxy, the gateway gets that name all the same.
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .proxy(ProxySelector.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), site.getPort()))).build();
    }

    String login() {
        return login;
    }

    /** Opens a page that says yes to each question. @param path such as {@code /sites/sales} */
    Page open(String path) {
        Page page = browser.newPage();
        page.onDialog(dialog -> {
            if (dialog.type().equals("alert")) {
                faults.add("a script has run: " + dialog.message());
            }
            dialog.accept();
        });
        page.onPageError(faults::add);
        page.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                faults.add(message.text());
            }
        });
        page.navigate(site + path);
        return page;
    }

    /** Errors of scripts, and whatever the pages have tried to load from elsewhere, since the last call. */
    List<String> faults() {
        List<String> found = List.copyOf(faults);
        faults.clear();
        return found;
    }

    Answer get(String path) {
        return send("GET", path, new byte[0]);
    }

    /** A download that goes on only as it is read. It waits while the person has too many. */
    InputStream stream(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(site + path)).timeout(TIMEOUT).header("Cookie", cookies).build();
        List<HttpResponse<InputStream>> answers = new CopyOnWriteArrayList<>();
        Await.until("the download begins", () -> {
            answers.add(http.sendAsync(request, HttpResponse.BodyHandlers.ofInputStream()).join());
            return answers.getLast().statusCode() != 429;
        });
        assertEquals(200, answers.getLast().statusCode());
        return answers.getLast().body();
    }

    /** The text of a page that must exist. */
    String read(String path) {
        return get(path).succeeded().text();
    }

    /** Sends a form as the pages do. @param fields names and values in turn */
    Answer post(String path, String... fields) {
        return send("POST", path, form(fields), "Content-Type", "application/x-www-form-urlencoded",
                "Idempotency-Key", UUID.randomUUID().toString());
    }

    /** Sends a form that must succeed, and returns the path of the next page. */
    String submit(String path, String... fields) {
        return post(path, fields).succeeded().json().path("location").asText();
    }

    static byte[] form(String... fields) {
        return IntStream.range(0, fields.length / 2)
                .mapToObj(index -> encoded(fields[2 * index]) + "=" + encoded(fields[2 * index + 1]))
                .collect(Collectors.joining("&")).getBytes(StandardCharsets.UTF_8);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Repeats the request while the site is busy or silent. @param headers names and values in turn */
    Answer send(String method, String path, byte[] body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site + path)).timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        if (!cookies.isEmpty()) {
            request.header("Cookie", cookies);
        }
        if (headers.length > 0) {
            request.headers(headers);
        }
        return send(request.build(), System.nanoTime() + Await.PATIENCE.toNanos()).join();
    }

    private CompletableFuture<Answer> send(HttpRequest request, long deadlineNanos) {
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray()).handle((response, failure) -> {
            if (response != null && !TO_REPEAT.contains(response.statusCode())) {
                return CompletableFuture.completedFuture(new Answer(response.statusCode(), response.headers(), response.body()));
            }
            if (System.nanoTime() > deadlineNanos) {
                throw new AssertionError(request + " gets no answer but " + response, failure);
            }
            return CompletableFuture.supplyAsync(() -> send(request, deadlineNanos), CompletableFuture
                    .delayedExecutor(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread))
                    .thenCompose(repeated -> repeated);
        }).thenCompose(answer -> answer);
    }
}
