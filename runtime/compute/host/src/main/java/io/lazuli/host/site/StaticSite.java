package io.lazuli.host.site;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lazuli.packing.ZipIndex;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves a folder of a package straight from its zip file. The name of this class is stored with each deployment of a site.
 * Answers have no {@code Last-Modified}, because a package of a folder has the same time for all versions of a file.
 */
public final class StaticSite implements HttpHandler {

    private static final String INDEX = "index.html";
    private static final String NOT_FOUND_PAGE = "404.html";
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final long NO_BODY = -1;
    private static final int SNIFFED_BYTES = 4 << 10;
    /**
     * A hash of the content, as bundlers put it into names. It has letters and digits, so a date or a word is none. As a whole
     * name it must be longer, or {@code face2face.js} would be one.
     */
    private static final Pattern FINGERPRINTED = Pattern.compile("([.-]|/(?=[0-9a-f]{16}))(?=[0-9]*[a-f])(?=[a-f]*[0-9])"
            + "[0-9a-f]{8,64}(\\.chunk|\\.min)?\\.(m?js|css|woff2?|wasm)$");

    private record Text(ZipIndex.Entry file, String type) {}

    private final SiteFiles files;
    private final String fallback;
    /** Bounded by the files of the package. */
    private final Map<Text, String> typesWithCharset = new ConcurrentHashMap<>();

    /** Blocks. */
    public StaticSite(Path zip, WebOptions options) throws IOException {
        files = new SiteFiles(zip, options);
        fallback = options.fallback();
        // A fallback that was set by hand has not been checked with the package.
        Optional<String> problem = files.problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        exchange.getResponseHeaders().set("Cache-Control", "no-cache");
        if (!List.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
            exchange.getResponseHeaders().set("Allow", "GET, HEAD");
            say(exchange, HttpURLConnection.HTTP_BAD_METHOD, "A static site takes only GET and HEAD.");
            return;
        }
        // A site that has no folder with the name of its route's prefix begins at that prefix.
        String prefix = header(exchange, Route.PREFIX_HEADER);
        SitePath whole = SitePath.of(exchange.getRequestURI());
        SitePath path = files.hasFolder(prefix) ? whole : whole.below(prefix);
        String name = path.text();
        if (path.isHidden()) {
            notFound(exchange);
        } else if (!path.folder() && files.hasFile(name)) {
            serve(exchange, name);
        } else if (path.folder() && files.hasFile(name + "/" + INDEX)) {
            serve(exchange, name + "/" + INDEX);
        } else if (files.hasFile(name + "/" + INDEX)) {
            exchange.getResponseHeaders().set("Location", path.withSlash());
            say(exchange, HttpURLConnection.HTTP_MOVED_PERM, "The address of a folder ends with a slash.");
        } else if (!path.folder() && files.hasFile(name + ".html")) {
            serve(exchange, name + ".html");
        } else if (!fallback.isEmpty() && isPage(path, header(exchange, "Accept"))) {
            serve(exchange, fallback);
        } else {
            notFound(exchange);
        }
    }

    /** A missing script or image must fail, and not be a page. A path such as {@code /users/j.doe} is one for a browser. */
    private static boolean isPage(SitePath path, String accept) {
        String last = path.folder() || path.names().isEmpty() ? "" : path.names().getLast();
        String type = MediaTypes.of(last);
        boolean anyType = accept.isEmpty() || accept.startsWith("*/*");
        if (path.names().contains(".well-known") || !(type.equals(MediaTypes.HTML) || type.equals(MediaTypes.UNKNOWN))) {
            return false;
        }
        return accept.contains(MediaTypes.HTML) || (anyType && (type.equals(MediaTypes.HTML) || !last.contains(".")));
    }

    private void serve(HttpExchange exchange, String name) throws IOException {
        ZipIndex.Entry file = files.file(name).orElseThrow();
        String ifRange = header(exchange, "If-Range");
        Representation plain = new Representation(file, "", false);
        Optional<ByteRange> range = ByteRange.of(header(exchange, "Range"), file.bytes())
                .filter(asked -> exchange.getRequestMethod().equals("GET")
                        && (ifRange.isEmpty() || ifRange.equals(plain.etag())));
        Representation body =
                range.isPresent() ? plain : Representation.choose(files, name, file, header(exchange, "Accept-Encoding"));
        String ifMatch = header(exchange, "If-Match");
        Headers headers = exchange.getResponseHeaders();
        headers.set("Vary", "Accept-Encoding");
        if (!ifMatch.isEmpty() && !lists(ifMatch, body.etag())) {
            say(exchange, HttpURLConnection.HTTP_PRECON_FAILED, "The file has another ETag.");
            return;
        }
        boolean unchanged = lists(header(exchange, "If-None-Match").replace("W/", ""), body.etag());
        if (!unchanged && range.isPresent() && range.get().bytes() == 0) {
            headers.set("Content-Range", "bytes */" + file.bytes());
            say(exchange, RANGE_NOT_SATISFIABLE, "The file has only " + file.bytes() + " bytes.");
            return;
        }
        headers.set("ETag", body.etag());
        headers.set("Accept-Ranges", "bytes");
        if (FINGERPRINTED.matcher(name).find()) {
            headers.set("Cache-Control", "public, max-age=31536000, immutable");
        }
        if (unchanged) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NOT_MODIFIED, NO_BODY);
        } else if (range.isPresent()) {
            ByteRange part = range.get();
            headers.set("Content-Type", typeOf(name, file));
            headers.set("Content-Range", "bytes " + part.first() + "-" + (part.first() + part.bytes() - 1) + "/" + file.bytes());
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_PARTIAL, part.bytes());
            body.writeTo(exchange.getResponseBody(), part);
        } else {
            send(exchange, HttpURLConnection.HTTP_OK, typeOf(name, file), body);
        }
    }

    private void notFound(HttpExchange exchange) throws IOException {
        Optional<ZipIndex.Entry> page = files.file(NOT_FOUND_PAGE);
        if (page.isEmpty()) {
            say(exchange, HttpURLConnection.HTTP_NOT_FOUND, "The site has no such file.");
            return;
        }
        exchange.getResponseHeaders().set("Vary", "Accept-Encoding");
        send(exchange, HttpURLConnection.HTTP_NOT_FOUND, typeOf(NOT_FOUND_PAGE, page.get()),
                Representation.choose(files, NOT_FOUND_PAGE, page.get(), header(exchange, "Accept-Encoding")));
    }

    private static void send(HttpExchange exchange, int status, String type, Representation body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        if (!body.coding().isEmpty()) {
            exchange.getResponseHeaders().set("Content-Encoding", body.coding());
        }
        if (body.isEmpty()) {
            exchange.getResponseHeaders().set("Content-Length", "0");
        }
        exchange.sendResponseHeaders(status, body.isEmpty() ? NO_BODY : body.bytes());
        if (!body.isEmpty() && exchange.getRequestMethod().equals("GET")) {
            body.writeTo(exchange.getResponseBody());
        }
    }

    private static void say(HttpExchange exchange, int status, String sentence) throws IOException {
        byte[] text = (sentence + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        exchange.sendResponseHeaders(status, text.length);
        exchange.getResponseBody().write(text);
    }

    private String typeOf(String name, ZipIndex.Entry file) throws IOException {
        Text text = new Text(file, MediaTypes.of(name));
        if (text.type().startsWith("text/") && !typesWithCharset.containsKey(text)) {
            typesWithCharset.put(text, MediaTypes.withCharset(text.type(), file.head(SNIFFED_BYTES)));
        }
        return typesWithCharset.getOrDefault(text, text.type());
    }

    private static boolean lists(String etags, String etag) {
        return Stream.of(etags.split(",", -1)).map(String::strip).anyMatch(listed -> listed.equals("*") || listed.equals(etag));
    }

    /** All its lines as one; empty if there is none. */
    private static String header(HttpExchange exchange, String name) {
        List<String> lines = exchange.getRequestHeaders().get(name);
        return lines == null ? "" : String.join(",", lines);
    }
}
