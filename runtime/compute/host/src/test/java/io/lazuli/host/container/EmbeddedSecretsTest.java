package io.lazuli.host.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.StartFailure;
import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class EmbeddedSecretsTest {

    private static final ImageOptions EMBEDDING = Components.with(ImageOptions.NONE, "container.embedsSecrets", true);
    private static final String VALUE = "$(secret:B)$(PLAIN)\\$1";
    private static final EmbeddedSecrets SECRETS = EmbeddedSecrets.of(EMBEDDING, Map.of("a.b-c_1", VALUE, "B", "ü"));

    @Test
    void noValueIsExpandedAgain() {
        Random random = new Random(TestSeed.get());
        Map<String, String> environment =
                SECRETS.inSettings(Map.of("PLAIN", "p", "URL", "<$(secret:a.b-c_1)>", "a.b-c_1", VALUE));
        List<Map.Entry<String, String>> parts = List.of(Map.entry("$(secret:a.b-c_1)", VALUE), Map.entry("$$(secret:B)", "$ü"),
                Map.entry("$(URL)", "<" + VALUE + ">"), Map.entry("$(a.b-c_1)", VALUE), Map.entry("$$(URL)", "$(URL)"),
                Map.entry("$(secret:PLAIN)", "$(secret:PLAIN)"), Map.entry("$(secret: ", "$(secret: "), Map.entry(")", ")"));
        for (int round = 0; round < 500; round++) {
            List<Map.Entry<String, String>> word = random.ints(random.nextInt(8), 0, parts.size()).mapToObj(parts::get).toList();
            assertEquals(word.stream().map(Map.Entry::getValue).collect(Collectors.joining()),
                    SECRETS.inWord(word.stream().map(Map.Entry::getKey).collect(Collectors.joining()), environment));
        }
    }

    @Test
    void aFileKeepsItsOtherBytesAndGetsValuesInUtf8() {
        assertArrayEquals(new byte[] {0, (byte) 0xFF, (byte) 0xC3, (byte) 0xBC, '\r'},
                SECRETS.inFile("a", "\0ÿ$(secret:B)\r".getBytes(ISO_8859_1)).orElseThrow());
        assertTrue(SECRETS.inFile("a", "$(secret:C) $(B)".getBytes(ISO_8859_1)).isEmpty());
    }

    @Test
    void withoutTheKeyNothingIsReplaced() {
        assertEquals("$(secret:B)", EmbeddedSecrets.of(ImageOptions.NONE, Map.of("B", "b")).inWord("$(secret:B)", Map.of()));
    }

    @Test
    void aTextThatGrowsTooLargeIsRefusedWithoutItsValues() {
        EmbeddedSecrets large = EmbeddedSecrets.of(EMBEDDING, Map.of("A", "value".repeat(5_000)));
        byte[] file = "$(secret:A)".repeat(90_000).getBytes(ISO_8859_1);
        assertFalse(assertThrows(StartFailure.class, () -> large.inFile("a", file)).getMessage().contains("value"));
    }
}
