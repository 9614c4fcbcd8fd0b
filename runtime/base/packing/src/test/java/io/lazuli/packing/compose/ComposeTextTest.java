package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.packing.ConfText;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ComposeTextTest {

    private static final SourceLine LINE = new SourceLine("file", 1);
    private static final Map<String, String> VARIABLES = Map.of("A", "$a", "EMPTY", "");

    private static String expand(String template) {
        return Interpolation.of(template, VARIABLES::get, LINE).text();
    }

    private static Map<String, String> dotEnv(String text, boolean raw) {
        return DotEnv.parse("file", text, raw, VARIABLES, Map.of(), new Diagnostics(), new ReadingBudget());
    }

    @Test
    void allFormsOfVariablesAreReplaced() {
        assertEquals("$a|$a|$A|$1||$", expand("$A|${A}|$$A|$1|$NONE|$"));
        assertEquals("d||$a|{x}|$a", expand("${EMPTY:-d}|${EMPTY-d}|${NONE-${NO:-$A}}|${NONE:-{x}}|${A:-${NONE?}}"));
        assertEquals("|o||", expand("${EMPTY:+o}|${EMPTY+o}|${NONE+o}|${EMPTY?}"));
        for (String wrong : List.of("${EMPTY:?}", "${NONE?}", "${A", "${}", "${A/x/y}", "${N-".repeat(99) + "}".repeat(99))) {
            assertThrows(SourceLine.Refusal.class, () -> expand(wrong), wrong);
        }
    }

    @Test
    void aFileOfVariablesFollowsTheRulesOfCompose() {
        assertEquals(Map.of("A", "$a", "B", "x#y", "C", "it's $B\\t", "D", "x#y\t\n$B", "E", ""), dotEnv("""
                # a comment
                A
                NONE
                export B = x#y # a comment
                C='it\\'s $B\\t'
                D="$B\\t
                \\$B" # a comment
                E=""", false));
        assertEquals(Map.of("B", "\"$A\" #"), dotEnv("B=\"$A\" #", true));
        assertEquals(3, assertThrows(SourceLine.Refusal.class, () -> dotEnv("B='\n'\nno entry", false)).line().number());
    }

    @Test
    void aCommandHasTheEscapesOfComposeOutsideSingleQuotes() {
        assertEquals(List.of("a\nb\tc", "d\ne", "f\\ng", "r", "h\u2003i"),
                ShellWords.split("\"a\\nb\\tc\" d\\ne 'f\\ng' \\r h\u2003i", LINE));
    }

    @Test
    void anyQuotedTextComesBackAsItWas() {
        Random random = new Random(TestSeed.get());
        String alphabet = "aA$ {}()'\"\\\n#=;é";
        for (int i = 0; i < 500; i++) {
            String text = random.ints(random.nextInt(9), 0, alphabet.length()).mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            String quoted = '"' + text.replaceAll("[\"\\\\$]", "\\\\$0") + '"';
            assertEquals(text, expand(text.replace("$", "$$")));
            assertEquals(List.of(text, text), ShellWords.split(quoted + " \\\n '" + text.replace("'", "'\\''") + "'", LINE));
            assertEquals(Map.of("K", text), dotEnv("K=" + quoted, false));
            assertEquals(Map.of(text, List.of(text)),
                    ConfigFactory.parseString(ConfText.block(Map.of(text, ConfText.list(List.of(text))))).root().unwrapped());
        }
    }
}
