package io.lazuli.samples.guestbook;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.WebRole;
import io.lazuli.samples.guestbook.Storage.Blob;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.json.JSONObject;

/** The role {@code web}. It keeps nothing between requests, so any instance can answer any of them. */
public final class GuestbookWeb implements WebRole {

    private static final int MAX_FORM_BYTES = 1024 * 1024;
    /** Of all forms that an instance works on at a time. Each takes a few times its size of the role's {@code memory}. */
    private static final int FORM_BUDGET_BYTES = 4 * MAX_FORM_BYTES;
    private static final int MIN_FORM_COST_BYTES = 4 * 1024;
    private static final Map<String, String> FILE_TYPES = Map.of("/index.html", "text/html", "/guestbook.css", "text/css",
            "/guestbook.js", "text/javascript", "/picture.js", "text/javascript", "/icon.svg", "image/svg+xml");
    private static final String ENTRIES = "/entries";
    private static final Pattern PICTURE_PATH = Pattern.compile("/(pictures|thumbnails)/[0-9a-f]{64}");
    private static final Pattern POSITION = Pattern.compile("([0-9]{19}-" + Signature.ID + ")?");
    /** The page never treats a visitor's text as markup. If it did, browsers would still run none of it. */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; "
            + "img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final Semaphore formBudget = new Semaphore(FORM_BUDGET_BYTES);
    private final Map<String, byte[]> files = new HashMap<>();
    private RoleContext context;
    private Guestbook book;

    @Override
    public void onStart(RoleContext context) throws IOException {
        this.context = context;
        book = Guestbook.of(context);
        for (String path : FILE_TYPES.keySet()) {
            try (InputStream in = getClass().getResourceAsStream("/page" + path)) {
                files.put(path, in.readAllBytes());
            }
        }
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        int status = HTTP_OK;
        Blob body;
        try {
            body = route(exchange);
        } catch (Refusal e) {
            status = e.status();
            body = json(new JSONObject().put("error", e.getMessage()));
        } catch (IOException | RoleStorageException e) {
            context.logger().log(System.Logger.Level.WARNING, "a request failed: " + e);
            status = HTTP_UNAVAILABLE;
            body = json(new JSONObject().put("error", "The guestbook cannot reach its storage."));
        }
        send(exchange, status, body);
    }

    private Blob route(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getRawPath();
        List<String> methods = path.equals(ENTRIES) ? List.of("GET", "HEAD", "POST") : List.of("GET", "HEAD");
        if (!methods.contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", String.join(", ", methods));
            throw new Refusal(HTTP_BAD_METHOD, "This method is not allowed here.");
        }
        if (PICTURE_PATH.matcher(path).matches()) {
            Blob picture = book.storage().openBlob(path.substring(1)).orElseThrow(GuestbookWeb::notFound);
            exchange.getResponseHeaders().set("Cache-Control", "public, max-age=31536000, immutable");
            return picture;
        }
        if (path.startsWith(ENTRIES + "/")) {
            return json(book.entry(path.substring(ENTRIES.length() + 1)).orElseThrow(GuestbookWeb::notFound).json());
        }
        return switch (path) {
            case "/" -> file("/index.html");
            // Does not ask storage: if that is away, restarting all web instances would not help.
            case "/health" -> text("text/plain", "ok\n".getBytes(UTF_8));
            case ENTRIES -> exchange.getRequestMethod().equals("POST") ? sign(exchange) : list(exchange);
            default -> file(path);
        };
    }

    private Blob list(HttpExchange exchange) throws IOException {
        String after = Form.parse(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")).get("after");
        if (!POSITION.matcher(after).matches()) {
            throw new Refusal(HTTP_BAD_REQUEST, "'after' must be the 'next' of an earlier answer.");
        }
        Guestbook.Page page = book.page(after);
        return json(new JSONObject().put("entries", page.entries().stream().map(Entry::json).toList())
                .put("next", page.next()).put("instance", context.instanceId()));
    }

    private Blob sign(HttpExchange exchange) throws IOException {
        String length = exchange.getRequestHeaders().getFirst("Content-Length");
        int costBytes = length == null ? MAX_FORM_BYTES : Math.clamp(Long.parseLong(length), MIN_FORM_COST_BYTES, MAX_FORM_BYTES);
        if (!formBudget.tryAcquire(costBytes)) {
            exchange.getResponseHeaders().set("Retry-After", "1");
            throw new Refusal(HTTP_UNAVAILABLE, "The guestbook is busy.");
        }
        try {
            Signature signature = Signature.of(Form.parse(readForm(exchange)));
            return json(book.sign(signature, Instant.now().truncatedTo(ChronoUnit.MILLIS)).json());
        } finally {
            formBudget.release(costBytes);
        }
    }

    private static String readForm(HttpExchange exchange) throws IOException {
        byte[] form = exchange.getRequestBody().readNBytes(MAX_FORM_BYTES + 1);
        if (form.length > MAX_FORM_BYTES) {
            throw Picture.tooLarge();
        }
        return new String(form, UTF_8);
    }

    private static void send(HttpExchange exchange, int status, Blob body) throws IOException {
        try (body) {
            // A client that is still sending would see a reset instead of the refusal. The gateway limits size and time.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            Headers headers = exchange.getResponseHeaders();
            headers.set("Content-Type", body.contentType());
            headers.set("Content-Security-Policy", CONTENT_SECURITY_POLICY);
            headers.set("X-Content-Type-Options", "nosniff");
            headers.putIfAbsent("Cache-Control", List.of("no-cache"));
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(status, -1);
            } else {
                exchange.sendResponseHeaders(status, body.sizeBytes());
                body.content().transferTo(exchange.getResponseBody());
            }
        }
    }

    private Blob file(String path) {
        if (!files.containsKey(path)) {
            throw notFound();
        }
        return text(FILE_TYPES.get(path), files.get(path));
    }

    private static Blob json(JSONObject json) {
        return text("application/json", json.toString().getBytes(UTF_8));
    }

    private static Blob text(String type, byte[] utf8) {
        return new Blob(type + "; charset=utf-8", utf8.length, new ByteArrayInputStream(utf8));
    }

    private static Refusal notFound() {
        return new Refusal(HTTP_NOT_FOUND, "There is nothing at this address.");
    }
}
