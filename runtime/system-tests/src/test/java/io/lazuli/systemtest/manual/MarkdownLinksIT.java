package io.lazuli.systemtest.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The links of all Markdown files, in the checkout and in the distribution. */
class MarkdownLinksIT {

    /** A file that only the distribution lacks belongs in the list in the node's {@code pom.xml}. */
    @ParameterizedTest
    @ValueSource(strings = {"../..", "../../runtime/node/target/lazuli"})
    void everyLinkLeadsToItsFileAndHeading(Path root) throws IOException {
        MarkdownLinks links = new MarkdownLinks(root);

        assertTrue(links.hasPage("README.md"));
        assertTrue(links.hasPage("runtime/docs/settings.md"), "released configuration files name this page");
        assertTrue(links.hasPage("runtime/docs/start/install.md"), "the Debian package names this page");
        assertEquals(List.of(), links.broken());
    }

    @Test
    void missingFilesAndHeadingsAreNoticed(@TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectory(root.resolve("in")).resolve("b.md"), "## The `a.b` key\n\n[up](../a.md#gone)\n");
        Files.writeString(root.resolve("a.md"), """
                # A

                [top](#a), [key](in/b.md#the-ab-key "title"), [folder](in), [site](https://example.org/), `[code](none.md)`,
                [moved](b.md), ![picture](a.png), [outside](..), [comment](#comment)

                ```
                # comment
                ```
                """);

        assertEquals(List.of("a.md: b.md", "a.md: a.png", "a.md: ..", "a.md: #comment", "in/b.md: ../a.md#gone"),
                new MarkdownLinks(root).broken());
    }
}
