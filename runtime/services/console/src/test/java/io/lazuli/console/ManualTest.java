package io.lazuli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualTest {

    private static final Map<String, String> SOURCES = Map.of(
            "README.md", "# Product\n\n[Manual](runtime/docs/README.md#operate), [sample](samples/shop)\n",
            "samples/shop/README.md", "# Shop\n",
            "runtime/docs/README.md", """
                    # Manual

                    ## Start

                    ### First steps

                    - [This](../../README.md): What?

                    ### Links

                    - [The second](start/b.md): What is a link?

                    ## Operate

                    - [First](operate/a.md): Why?
                    - [Third](c.md): How?
                    """,
            "runtime/docs/operate/a.md", """
                    # Page `A`

                    <!-- generated -->

                    [B](../start/b.md#two-words), [up](#top), \
                    [the *code*](../src/Main.java), [notes](../DESIGN.md), <script>x</script>
                    """,
            "runtime/docs/start/b.md",
            "# B\n\nBefore.\n\n## Two `words`\n\nSee [A](../operate/a.md)\nand `x`.\n\n- one\n- two\n",
            "runtime/docs/c.md", "# C\n\n[site](https://example.org/) [run](javascript:alert)\n");

    private final Manual manual = new Manual(path -> Optional.ofNullable(SOURCES.get(path)));

    @Test
    void theIndexGivesGroupsAndOrderAndLinkedPagesFollow() {
        List<JsonObject> pages = list(manual, "contents", "pages");
        assertEquals(List.of("Start/introduction", "Start/b", "Operate/a", "Operate/c", "Samples/sample-shop"),
                pages.stream().map(ManualTest::groupAndName).toList());
        assertEquals(List.of("First steps", "Links", "", "", ""),
                pages.stream().map(page -> page.getString("subgroup")).toList());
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
    void aLinkToTheIndexLeadsToItsGroupInTheContents() {
        assertTrue(html(manual, "introduction").contains("href=\"#/manual?section=operate\""));
    }

    /** Released configuration files name {@code settings.md}, so it stays outside the folder of its group. */
    @Test
    void everyPageIsInTheIndexInTheGroupOfItsFolder() throws IOException {
        List<String> listed = list(Manual.shipped(), "contents", "pages").stream()
                .map(page -> groupAndName(page).toLowerCase(Locale.ROOT) + ".md").toList();
        Path docs = Path.of("../../docs");
        try (Stream<Path> files = Files.walk(docs)) {
            assertEquals(List.of("README.md", "settings.md"), files.map(file -> docs.relativize(file).toString())
                    .filter(file -> file.endsWith(".md") && !listed.contains(file)).sorted().toList());
        }
        assertTrue(listed.containsAll(List.of("start/introduction.md", "reference/settings.md")));
    }

    @Test
    void theIndexHasOnePageALineWithItsQuestionBelowASubheading() throws IOException {
        Pattern page = Pattern.compile("- \\[[^]]+]\\([\\w./-]+\\.md\\): [^\\[]+\\?");
        assertEquals(List.of(), Files.readAllLines(Path.of("../../docs/README.md")).stream()
                .filter(line -> line.contains("](") && !page.matcher(line).matches()).toList());
        assertEquals(List.of(), list(Manual.shipped(), "contents", "pages").stream()
                .filter(entry -> !entry.getString("group").equals("Samples") && entry.getString("subgroup").isEmpty()).toList());
    }

    @Test
    void theAddressesOfReleasedPagesKeepWorking() throws IOException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/released-pages.txt")).stream()
                .filter(line -> !line.startsWith("#")).toList();
        assertTrue(released.contains("jobs"), released.toString());
        assertEquals(List.of(), released.stream()
                .filter(name -> Manual.shipped().file(Manual.PATH + "pages/" + name + ".json").isEmpty()).toList());
    }

    @Test
    void noTwoPagesHaveTheSameFileName() {
        List<String> names = list(Manual.shipped(), "contents", "pages").stream().map(page -> page.getString("name")).toList();
        assertEquals(List.of(), names.stream().filter(name -> Collections.frequency(names, name) > 1).toList());
    }

    @Test
    void everyLinkOfAShippedPageFindsItsSection() {
        Manual shipped = Manual.shipped();
        List<String> names = list(shipped, "contents", "pages").stream().map(page -> page.getString("name")).toList();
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

    private static String groupAndName(JsonObject page) {
        return page.getString("group") + "/" + page.getString("name");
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
