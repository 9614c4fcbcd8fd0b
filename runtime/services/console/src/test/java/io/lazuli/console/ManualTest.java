package io.lazuli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualTest {

    private static final Map<String, String> SOURCES = Map.of(
            "README.md", """
                    # Product

                    | Page | Answers |
                    |---|---|
                    | [Second](docs/b.md) | What is [a link](docs/c.md)? |
                    | [First](docs/a.md) | Why? |
                    """,
            "docs/a.md", """
                    # Page `A`

                    <!-- generated -->

                    [B](b.md#two-words), [up](#top), [the *code*](../src/Main.java), [notes](../DESIGN.md), <script>x</script>
                    """,
            "docs/b.md", "# B\n\nBefore.\n\n## Two `words`\n\nSee [A](a.md)\nand `x`.\n\n- one\n- two\n",
            "docs/c.md", "# C\n\n[site](https://example.org/) [run](javascript:alert)\n");

    private final Manual manual = new Manual(path -> Optional.ofNullable(SOURCES.get(path)));

    @Test
    void theTableGivesTheOrderAndLinkedPagesFollow() {
        List<JsonObject> pages = list(manual, "contents", "pages");
        assertEquals(List.of("introduction", "b", "a", "c"), pages.stream().map(page -> page.getString("name")).toList());
        assertEquals("What is a link?", pages.get(1).getString("summary"));
        assertEquals("Page A", pages.get(2).getString("title"));
        assertTrue(manual.file("manual/pages/d.json").isEmpty());
    }

    @Test
    void linksLeadToViewsAndAllElseIsText() {
        assertEquals("<p><a href=\"#/manual/b?section=two-words\">B</a>, <a href=\"#/manual/a?section=top\">up</a>,"
                + " the <em>code</em>, notes, &lt;script&gt;x&lt;/script&gt;</p>\n",
                html(manual, "a").replace(" rel=\"nofollow\"", ""));
        assertTrue(html(manual, "c").contains("href=\"https://example.org/\""));
        assertFalse(html(manual, "c").contains("javascript"));
    }

    @Test
    void theTextIsCutAtHeadings() {
        assertEquals(List.of(": Before.", "two-words: See A and x. one two"), list(manual, "text", "sections").stream()
                .filter(section -> section.getString("page").equals("b"))
                .map(section -> section.getString("id") + ": " + section.getString("text")).toList());
    }

    @Test
    void everyShippedPageIsThereAndEveryLinkFindsItsSection() throws IOException {
        Manual shipped = Manual.shipped();
        List<String> names = list(shipped, "contents", "pages").stream().map(page -> page.getString("name")).toList();
        try (Stream<Path> docs = Files.list(Path.of("../../docs"))) {
            assertEquals(List.of(), docs.map(file -> file.getFileName().toString()).filter(file -> file.endsWith(".md"))
                    .filter(file -> !names.contains(file.replace(".md", ""))).toList());
        }
        Pattern link = Pattern.compile("href=\"#/manual/([^\"?]+)\\?section=([^\"]+)\"");
        for (String name : names) {
            link.matcher(html(shipped, name)).results().forEach(found -> assertTrue(
                    html(shipped, found.group(1)).contains("data-section=\"" + found.group(2) + "\""),
                    name + ": " + found.group()));
        }
    }

    @Test
    void thePicturesOfShippedPagesAreShipped() {
        Manual shipped = Manual.shipped();
        List<String> pictures = list(shipped, "contents", "pages").stream().map(page -> html(shipped, page.getString("name")))
                .flatMap(html -> Pattern.compile("<img src=\"([^\"]*)").matcher(html).results()).map(found -> found.group(1))
                .toList();

        assertTrue(pictures.contains("/console/manual/runtime/docs/console.png"), pictures.toString());
        assertEquals(List.of(), pictures.stream()
                .filter(path -> Manual.class.getResource(path.replace("/console/" + Manual.PATH, Manual.RESOURCES)) == null)
                .toList());
    }

    private static String html(Manual from, String name) {
        return json(from, "pages/" + name).getString("html");
    }

    private static List<JsonObject> list(Manual from, String file, String key) {
        return json(from, file).getJsonArray(key).stream().map(JsonObject.class::cast).toList();
    }

    private static JsonObject json(Manual from, String file) {
        return new JsonObject(Buffer.buffer(from.file(Manual.PATH + file + ".json").orElseThrow()));
    }
}
