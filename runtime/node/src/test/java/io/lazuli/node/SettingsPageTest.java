package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The manual's page of settings says what the {@code reference.conf} files on a node's class path say. */
class SettingsPageTest {

    private static final Path PAGE = Path.of("../docs/settings.md");

    private final SettingsPage shipped = new SettingsPage(ConfigFactory.parseResources("reference.conf"));

    @Test
    void everyKeyHasAComment() {
        assertEquals(List.of(), shipped.keysWithoutComment(), "write a comment directly above each in its reference.conf");
    }

    @Test
    void thePageIsCurrent() throws IOException {
        if (System.getProperty("lazuli.golden", "").equals("write")) {
            Files.writeString(PAGE, shipped.markdown());
        }
        assertTrue(shipped.markdown().equals(Files.readString(PAGE)),
                "settings.md is stale; this writes it: " + SettingsPage.WRITE);
    }

    @Test
    void aCommentCountsForOneKeyOnly() {
        SettingsPage page = new SettingsPage(ConfigFactory.parseString("# A block.\nlazuli.x {\n# One.\na = 1\nb = 2\n}"));
        assertEquals(List.of("lazuli.x.b"), page.keysWithoutComment());
    }

    @Test
    void thePageIsTheSameWhicheverFileHoldsAKey() {
        String first = "# A <b>|.\nlazuli.x.a = 1 s\n";
        String second = "# B.\nlazuli.x.b = []\n";
        String page = new SettingsPage(ConfigFactory.parseString(first + second)).markdown();
        assertTrue(page.endsWith("| `a` | `1 s` | A \\<b>\\|. |\n| `b` | `[]` | B. |\n"), page);
        assertEquals(page,
                new SettingsPage(ConfigFactory.parseString(second).withFallback(ConfigFactory.parseString(first))).markdown());
    }
}
