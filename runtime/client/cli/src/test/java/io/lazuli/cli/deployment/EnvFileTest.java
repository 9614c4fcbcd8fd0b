package io.lazuli.cli.deployment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.testsupport.TestSeed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EnvFileTest {

    private static final List<String> PIECES =
            List.of("a", "B", "7", " ", "\t", "#", "=", "'", "\"", "`", "\\", "$", "${A}", "\n", "n", "ü", "😀", "export ");

    private static Map<String, String> parse(String text) {
        return EnvFile.parse(".env", text.getBytes(UTF_8));
    }

    private static Random seeded() {
        return new Random(TestSeed.get());
    }

    private static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String text(Random random, int maxPieces) {
        StringBuilder text = new StringBuilder();
        for (int pieces = random.nextInt(maxPieces); pieces > 0; pieces--) {
            text.append(any(random, PIECES));
        }
        return text.toString();
    }

    @Test
    void valuesAreReadAsPeopleWriteThem() {
        Map.ofEntries(
                Map.entry("A=b c  ", "b c"), Map.entry("  export A = b # why", "b"), Map.entry("A=p#ss$word", "p#ss$word"),
                Map.entry("A= # nothing", ""), Map.entry("A=#fff", "#fff"), Map.entry("A=x=y==", "x=y=="),
                Map.entry("A=C:\\new", "C:\\new"), Map.entry("A={\"k\": 'v'}", "{\"k\": 'v'}"),
                Map.entry("A='${B} \\n # it'\\''s'", "${B} \\n # it's"), Map.entry("A=\"a\\n\\\"b\\\" \\d\"#c", "a\n\"b\" \\d"),
                Map.entry("A=`'a'\n\"b\"`", "'a'\n\"b\""), Map.entry("A=1\n\n# A=2\nA=3", "3"),
                Map.entry("H=db\nA=\"pg://${H}:${P:-5432}/\\${H}\"", "pg://db:5432/${H}"),
                Map.entry("A=${server.port}", "${server.port}"))
                .forEach((text, value) -> assertEquals(value, parse(text).get("A"), text));
        assertEquals(Map.of("export", "1", "a.b-c", ""), parse("export =1\na.b-c="));
    }

    @Test
    void anErrorNamesItsLineAndQuotesNothing() {
        for (String wrong : List.of("hunter2", "B hunter2", "B=\"hunter2\nC=1", "B='x'hunter2", "B=${hunter2}", "B=hunter2\0")) {
            String message = assertThrows(CliException.class, () -> parse("A='1\r\n2'\r\n" + wrong)).getMessage();
            assertTrue(message.startsWith(".env, line 3: "), message);
            assertFalse(message.contains("hunter2"), message);
        }
        assertTrue(assertThrows(CliException.class, () -> EnvFile.parse(".env", "A=1\nB=süß".getBytes(ISO_8859_1)))
                .getMessage().contains("line 2: this is not text in UTF-8"));
    }

    @Test
    void referencesCannotFillTheMemory() {
        String doubling = "A=12345678\n" + "A=${A}${A}\n".repeat(60);
        assertTrue(assertThrows(CliException.class, () -> parse(doubling)).getMessage().contains("characters together"));
    }

    @Test
    void anyQuotedValueSurvivesAnyEncodingAndLineEnd() {
        Random random = seeded();
        for (int round = 0; round < 500; round++) {
            Map<String, String> values = new HashMap<>();
            StringBuilder file = new StringBuilder(any(random, List.of("", Character.toString(0xFEFF))));
            for (int entry = random.nextInt(4); entry >= 0; entry--) {
                String value = text(random, 12);
                values.put("KEY_" + entry, value);
                String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "\\$");
                file.append(any(random, List.of("", "export ", "\t", "# it's \"a\n\n"))).append("KEY_").append(entry)
                        .append(any(random, List.of("=", " = ")))
                        .append(any(random, List.of("'" + value.replace("'", "'\\''") + "'", '"' + escaped + '"',
                                '"' + escaped.replace("\n", "\\n") + '"')))
                        .append(any(random, List.of("\n", " # 'why\n", "  \n")));
            }
            String text = file.toString().replace("\n", any(random, List.of("\n", "\r\n")));
            assertEquals(values, EnvFile.parse(".env", text.getBytes(any(random, List.of(UTF_8, UTF_16LE, UTF_16BE)))), text);
        }
    }

    @Test
    void anyTextIsReadOrRefusedWithItsLine() {
        Random random = seeded();
        for (int round = 0; round < 2_000; round++) {
            String text = "A=" + text(random, 20);
            try {
                assertTrue(parse(text).containsKey("A"), text);
            } catch (CliException e) {
                assertTrue(e.getMessage().matches("\\.env, line \\d+: .*"), text);
            }
        }
    }
}
