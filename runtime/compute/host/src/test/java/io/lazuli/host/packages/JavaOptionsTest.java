package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaOptionsTest {

    private static final List<String> PIECES = List.of("a", " ", "'", "\"", "\\", "\n", "$x", "=", "ü");

    @Test
    void wordsAreSplitAsAShellDoes() {
        assertEquals(List.of("-Da=b c", "-Dd=\"e\"", "f g", "C:\\x", "-Dn=O'Brien"),
                JavaOptions.words(" -Da='b c'\r\n\"-Dd=\\\"e\\\"\" f\\ g \\\n C:\\x '' -Dn=O'Brien"));
    }

    @Test
    void anyQuotedWordsComeBack() {
        Random random = new Random(TestSeed.get());
        List<String> words = Stream.generate(() -> random.ints(1 + random.nextInt(6), 0, PIECES.size()).mapToObj(PIECES::get)
                .collect(Collectors.joining())).limit(500).toList();
        assertEquals(words, JavaOptions.words(words.stream().map(word -> random.nextBoolean()
                ? "'" + word.replace("'", "'\\''") + "'" : '"' + word.replaceAll("[\"\\\\$]", "\\\\$0") + '"')
                .collect(Collectors.joining(" "))));
    }

    @Test
    void whatWouldChangeTheHeapOrEndTheJvmIsLeftOut() {
        assertEquals(List.of("-Xms256m", "-Dx=1"), JavaOptions.applying(
                "-Xmx1g -Xms1G -Xms256m -XX:MaxRAMPercentage=75 -XX:MaxPermSize=1g -Dx=1 -XX:+UseConcMarkSweepGC", 512));
    }

    @Test
    void aCommandThatNamesTheVariableDoesNotGetItTwice() {
        assertEquals(List.of(), JavaOptions.variablesOf(role("java,$(JAVA_OPTS),A")));
        assertEquals(List.of("JAVA_OPTS", "CATALINA_OPTS"),
                JavaOptions.variablesOf(role("java").with("web", new WebOptions(0, 0, "", true, false, ".", false, "", ""))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            java,A                  | JAVA_OPTS         | -Dx=1 -Xmx512M  |
            java,A                  | JAVA_OPTS         | -Xmx1g          | 'deploy --memory web=1024M'
            java,A                  | JAVA_OPTS         | -XX:PermSize=1g | Java no longer has this option
            java,A                  | JAVA_TOOL_OPTIONS | -Dy=2 -Xmx900m  | -Xmx900m in JAVA_TOOL_OPTIONS of role 'web' does not
            java,A                  | JDK_JAVA_OPTIONS  | -XX:MaxRAM=1g   | the heap is the role's memory, 512 MiB
            java,A                  | _JAVA_OPTIONS     | -Xmx900m        | sets the heap, but quotas and bills count
            java,A                  | CATALINA_OPTS     | -Dx=1           | it is only for WARs
            ``                      | JAVA_OPTS         | -Dx=1           | the role is no program
            sh,-c,java -jar a       | JAVA_OPTS         | -Dx=1           | write $JAVA_OPTS after 'java'
            sh,-c,java $JAVA_OPTS A | JAVA_OPTS         | -Xmx1g          |
            bin/start               | JAVA_OPTS         | -Xmx1g          |
            """)
    void whatDoesNotApplyIsNamed(String command, String variable, String value, String wanted) {
        List<String> warnings = JavaOptions.warnings("web", role(command), 512, Map.of(variable, value));
        assertEquals(wanted == null ? 0 : 1, warnings.size(), warnings.toString());
        warnings.forEach(warning -> assertTrue(warning.contains(wanted), warning));
    }

    private static RoleOptions role(String command) {
        return new RoleOptions(command.isEmpty() ? List.of() : List.of(command.split(",", -1)), "", 0, 0, List.of(), true);
    }
}
