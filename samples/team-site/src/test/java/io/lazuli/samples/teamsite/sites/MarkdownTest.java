package io.lazuli.samples.teamsite.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Seeded;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkdownTest {

    @ParameterizedTest
    @ValueSource(strings = {"<script>alert(1)</script>", "a <img src=x onerror=alert(1)>", "[a](javascript:alert(1))",
        "[a](JaVa&#x53;cript:alert(1))", "[a](data:text/html,x)", "<javascript:alert(1)>", "![a](https://example.org/a.png)",
        "![a](/sites/../.auth/logout)", "![a](//example.org/a.png)", "![a](/\\example.org/a.png)"})
    void nothingRunsAndNothingIsLoadedFromElsewhere(String markdown) {
        String html = Markdown.toHtml(markdown);
        assertFalse(Pattern.compile("(?i)<script|<img|href=\"(javascript|data)").matcher(html).find(), html);
    }

    @Test
    void aPictureOfTheSiteIsShown() {
        assertTrue(Markdown.toHtml("![Logo](/sites/a/documents/1/picture)")
                .contains("<img src=\"/sites/a/documents/1/picture\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {">", "*", "[", "- "})
    void endlessNestingIsShownOrRefused(String opening) {
        try {
            assertTrue(Markdown.toHtml(opening.repeat(12_000) + "deep" + opening.repeat(12_000)).contains("deep"));
        } catch (Refusal e) {
            assertTrue(e.getMessage().contains("nested"));
        }
    }

    @Test
    void everyNameGivesTheNameOfAContainerOrNone() {
        assertEquals("muller-sohne", Sites.slugOf(" Müller & Söhne! "));
        Random random = Seeded.random();
        for (int round = 0; round < 2_000; round++) {
            String slug = Sites.slugOf(Seeded.text(random) + Seeded.text(random));
            assertTrue(slug.matches("([a-z0-9]+(-[a-z0-9]+)*)?") && slug.length() <= 40, slug);
        }
    }
}
