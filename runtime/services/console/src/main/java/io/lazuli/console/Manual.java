package io.lazuli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The manual as files of JSON: {@code contents.json}, {@code pages/NAME.json}, and {@code text.json}, in which the browser
 * searches. Its pages are those of the index, in its groups and order, and then the shipped pages of samples that they link.
 * A page is named by its file name without the folder. Pictures are served under their path in the repository.
 */
final class Manual {

    static final String PATH = "manual/";
    static final String PICTURE = ".png";
    static final String RESOURCES = "/io/lazuli/console/manual/";
    private static final String README = "README.md";
    private static final String INDEX = "runtime/docs/README.md";
    /** A heading, which begins a group; a subheading; or a link to a page, followed by the question that is its summary. */
    private static final Pattern INDEX_LINE = Pattern.compile(
            "(?m)^(?:## (?<group>.+)|### (?<subgroup>.+)|- \\[[^]]+]\\((?<page>[\\w./-]+\\.md)\\): (?<summary>.+))$");
    private static final IndexEntry SAMPLE = new IndexEntry("Samples", "", "");
    private static Manual shipped;

    private final Function<String, Optional<String>> sources;
    /** By path in the repository, in the order of the contents. */
    private final Map<String, String> markdown = new LinkedHashMap<>();
    private final Deque<String> unrendered = new ArrayDeque<>();
    private final Map<String, byte[]> files = new HashMap<>();

    private record IndexEntry(String group, String subgroup, String summary) {}

    /** @param sources gives the text of a file by its path in the repository */
    Manual(Function<String, Optional<String>> sources) {
        this.sources = sources;
        Map<String, IndexEntry> index = parseIndex(sources.apply(INDEX).orElse(""));
        index.keySet().forEach(this::include);
        JsonArray contents = new JsonArray();
        JsonArray text = new JsonArray();
        while (!unrendered.isEmpty()) {
            String path = unrendered.remove();
            ManualPage page = ManualPage.render(markdown.get(path), destination -> link(path, destination));
            String title = path.equals(README) ? "Introduction" : page.title();
            String name = name(path);
            IndexEntry entry = index.getOrDefault(path, SAMPLE);
            contents.add(JsonObject.of("name", name, "title", title, "summary", entry.summary(), "group", entry.group(),
                    "subgroup", entry.subgroup()));
            page.sections().forEach(section -> text.add(JsonObject.of(
                    "page", name, "pageTitle", title, "id", section.id(), "title", section.title(), "text", section.text(),
                    "summary", section.id().isEmpty() ? entry.summary() : "")));
            put("pages/" + name, JsonObject.of("title", title, "html", page.html()));
        }
        put("contents", JsonObject.of("pages", contents));
        put("text", JsonObject.of("sections", text));
    }

    /** The one on the class path. The first call reads and renders it, so it is not for an event loop. */
    static synchronized Manual shipped() {
        if (shipped == null) {
            shipped = new Manual(Manual::resource);
        }
        return shipped;
    }

    /** @param path begins with {@link #PATH} */
    Optional<byte[]> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    /** Returns the entries in their order, by the page's path in the repository. */
    private static Map<String, IndexEntry> parseIndex(String text) {
        Map<String, IndexEntry> entries = new LinkedHashMap<>();
        String group = "";
        String subgroup = "";
        for (Matcher found = INDEX_LINE.matcher(text); found.find(); ) {
            if (found.group("group") != null) {
                group = found.group("group");
                subgroup = "";
            } else if (found.group("subgroup") != null) {
                subgroup = found.group("subgroup");
            } else {
                entries.put(URI.create(INDEX).resolve(found.group("page")).getPath(),
                        new IndexEntry(group, subgroup, found.group("summary")));
            }
        }
        return entries;
    }

    private void put(String name, JsonObject json) {
        files.put(PATH + name + ".json", json.toBuffer().getBytes());
    }

    /** Makes a file a page, if it is shipped, and says whether it is. */
    private boolean include(String path) {
        if (!markdown.containsKey(path) && path.endsWith(".md") && !path.startsWith("..")) {
            sources.apply(path).ifPresent(text -> {
                markdown.put(path, text);
                unrendered.add(path);
            });
        }
        return markdown.containsKey(path);
    }

    private Optional<String> link(String fromPath, String destination) {
        URI target;
        try {
            target = URI.create(fromPath).resolve(new URI(destination));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
        if (target.isAbsolute()) {
            return Optional.of(destination);
        }
        if (target.getPath().endsWith(PICTURE)) {
            return Optional.of("/console/" + PATH + target.getPath());
        }
        String section = target.getRawFragment() == null ? "" : "?section=" + target.getRawFragment();
        // A sample's folder stands for its README.
        String path = target.getPath().endsWith(".md") ? target.getPath() : target.getPath().replaceFirst("/?$", "/" + README);
        if (path.equals(INDEX)) {
            return Optional.of("#/manual" + section);
        }
        return include(path) ? Optional.of("#/manual/" + name(path) + section) : Optional.empty();
    }

    private static String name(String path) {
        return path.equals(README) ? "introduction"
                : path.replaceFirst("^samples/(.+)/README", "sample-$1").replaceFirst("^samples/(.+)/docs/", "sample-$1-")
                        .replaceFirst("^.*/", "").replaceFirst("\\.md$", "");
    }

    private static Optional<String> resource(String path) {
        try (InputStream in = Manual.class.getResourceAsStream(RESOURCES + path)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
