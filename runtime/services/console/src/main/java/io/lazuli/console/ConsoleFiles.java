package io.lazuli.console;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Serves the console's files from the class path: {@code /} and {@code /console/PATH}. A file is read on a worker thread
 * when it is first asked for, and then kept in memory. Each file has one path, so the jars bound what is kept. For one
 * event loop.
 */
public final class ConsoleFiles implements Handler<RoutingContext> {

    private static final int MAX_READS = 256;
    private static final String OWN = "/io/lazuli/console/web/";
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";
    private static final String UPLOT_PATH = "lib/uplot/";
    /** No name begins with a dot and nothing is escaped, so no path leaves its folder. */
    private static final Pattern PATH = Pattern.compile("/console/((?:[\\w-]{1,64}/){0,8}[\\w-][\\w.-]{0,64}\\.(\\w{1,16}))");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8", "js", "text/javascript; charset=utf-8", "css", "text/css; charset=utf-8",
            "json", "application/json", "svg", "image/svg+xml", "png", "image/png", "ico", "image/x-icon", "woff2", "font/woff2");

    private final Map<String, Future<Optional<StaticFile>>> files = new HashMap<>();
    private int reads;

    @Override
    public void handle(RoutingContext context) {
        HttpMethod method = context.request().method();
        String asked = context.request().path();
        Matcher path = PATH.matcher(asked.equals("/") ? "/console/index.html" : asked);
        if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            context.response().setStatusCode(405).putHeader(HttpHeaders.ALLOW, "GET, HEAD").end();
        } else if (asked.equals("/console") || asked.equals("/console/")) {
            context.redirect("/");
        } else if (!path.matches() || !TYPES.containsKey(path.group(2))) {
            context.fail(404);
        } else if (reads >= MAX_READS && !files.containsKey(path.group(1))) {
            context.response().setStatusCode(503).putHeader(HttpHeaders.RETRY_AFTER, "1").end();
        } else {
            file(context, path.group(1), TYPES.get(path.group(2)))
                    .onSuccess(found -> found.ifPresentOrElse(file -> file.send(context.request()), () -> context.fail(404)))
                    .onFailure(context::fail);
        }
    }

    private Future<Optional<StaticFile>> file(RoutingContext context, String path, String type) {
        Future<Optional<StaticFile>> known = files.get(path);
        if (known != null) {
            return known;
        }
        reads++;
        Future<Optional<StaticFile>> read = context.vertx().executeBlocking(() -> read(path, type), false);
        files.put(path, read);
        return read.onComplete(done -> {
            reads--;
            if (done.failed() || done.result().isEmpty()) {
                files.remove(path);
            }
        });
    }

    private static Optional<StaticFile> read(String path, String type) throws IOException {
        boolean ofManual = path.startsWith(Manual.PATH);
        if (ofManual && !path.endsWith(Manual.PICTURE)) {
            Optional<byte[]> rendered = Manual.shipped().file(path);
            return rendered.isEmpty() ? Optional.empty() : Optional.of(StaticFile.of(type, rendered.get()));
        }
        String resource = ofManual ? Manual.RESOURCES + path.substring(Manual.PATH.length())
                : path.startsWith(UPLOT_PATH) ? UPLOT + path.substring(UPLOT_PATH.length()) : OWN + path;
        try (InputStream in = ConsoleFiles.class.getResourceAsStream(resource)) {
            return in == null ? Optional.empty() : Optional.of(StaticFile.of(type, in.readAllBytes()));
        }
    }
}
