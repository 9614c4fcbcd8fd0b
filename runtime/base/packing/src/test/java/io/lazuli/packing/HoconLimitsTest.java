package io.lazuli.packing;

import static io.lazuli.testsupport.HostileText.repeat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.kernel.config.ConfigFile;
import io.lazuli.packing.hocon.HoconLimitException;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.testsupport.HostileText;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.SmallHeap;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoconLimitsTest {

    private static Object bounded(String text) {
        return ServiceConfText.parse(text, "service.conf").unwrapped();
    }

    private static Object unbounded(String text) {
        return ConfigFile.parse(text, ConfigParseOptions.defaults()).resolve(ConfigResolveOptions.noSystem()).root().unwrapped();
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void noTextFillsASmallHeap(@TempDir Path directory) throws IOException, InterruptedException {
        SmallHeap.check(Properties.class, 96, TestSeed.get(), directory);
    }

    @Test
    void whatPeopleWriteIsReadAsBefore() {
        for (String text : List.of(
                "a = \"" + "x".repeat(255 << 10) + "\"", "a = " + "x".repeat(255 << 10), "# a.b {[ ${\n".repeat(20_000),
                "a = \"\"\"" + "{[${a}\n".repeat(30_000) + "\"\"\"", "a = [" + "1,".repeat(100_000) + "]",
                repeat("roles.r<n> { kind = web, settings {" + repeat("KEY_<n> = \"some value\", ", 100) + "} }\n", 100),
                Stream.of("a", "b", "c").map(role -> repeat("roles." + role + ".settings.K<n> = 1\n", 256))
                        .collect(Collectors.joining()),
                "name = x\nroles.a { kind = web, settings {" + repeat("K<n> = \"a long value of \"${name}\n", 200) + "} }\n"
                        + repeat("roles.r<n> = ${roles.a} { settings.OWN = ${roles.a.settings.K<n>} }\n", 20)
                        + repeat("roles.s<n> = ${roles.a}\nroles.s<n>.kind = worker\n", 79),
                "roles.a.command = [x]\n" + repeat("roles.a.command += w<n>\n", 127)
                        + repeat("roles.r<n>.command = ${roles.a.command}\n", 50),
                "roles.a.command = [x]\nroles.b = ${roles.a}\nroles.b {\n" + repeat("command += w<n>\n", 30) + "}",
                "a { b = 1 }\n" + repeat("a = ${a} { k<n> = ${a.b} }\n", 10),
                "a = x\n" + repeat("a = ${a}\":<n>\"\n", 100), "k0 = x\n" + repeat("k<n> = ${k<p>}\n", 200),
                "k0 = xxxxxxxxxxxxxxxx\n" + repeat("k<n> = ${k<p>}${k<p>}\n", 14), "a = 1,5G\nb = ${a}")) {
            assertEquals(unbounded(text), bounded(text), text.substring(0, Math.min(text.length(), 80)));
        }
    }

    @Test
    void aFullFileOfDottedSettingsIsRead() {
        String text = IntStream.range(0, 37).mapToObj(role -> repeat("roles.r" + role + ".settings.K<n>=1\n", 256))
                .collect(Collectors.joining());
        assertEquals(unbounded(text), bounded(text));
    }

    @Test
    void theReadersOfAStoredTextBeyondTheLimitsTakeTurnsAndShareItsResult() throws Exception {
        String text = "a = " + "x".repeat(100_000) + "\nb = " + "${a}".repeat(80);
        FutureTask<ConfigObject> second = new FutureTask<>(() -> readStored(text));
        ConfigObject first;
        StoredInput stored = StoredInput.open();
        try (stored) {
            first = ServiceConfText.parse(text, "service.conf");
            Thread thread = Thread.ofPlatform().start(second);
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
            }
            assertEquals(Set.of("a", "b", "c"), CompletableFuture.supplyAsync(() -> readStored(text + "\nc = 1")).get().keySet());
            assertFalse(second.isDone());
        }
        assertSame(first, second.get());
        assertThrows(HoconLimitException.class, () -> bounded(text));
    }

    private static ConfigObject readStored(String text) {
        StoredInput stored = StoredInput.open();
        try (stored) {
            return ServiceConfText.parse(text, "service.conf");
        }
    }

    @Test
    void smallTextsGiveWhatTheLibraryGives() {
        Random random = new Random(TestSeed.get());
        for (int round = LongForm.choose(4_000, 400_000); round > 0; round--) {
            String text = Stream.generate(() -> pick(random, "a", "b.c", "\"a\"", " ", "\u00a0", "\r", "\n", "\n", " = ", "a = ",
                    "\nb : ", "b += ", "{", "}", "[", "]", ",", "${a}", "${?b}", "${ b.c }", "${?a[]}", "\"\"\"", "\"", "\"#\"",
                    "\\\"", "#", "//", "/", "1", "1,5G", "-1e+5", "true", "null", "{}", "[1]"))
                    .limit(1 + random.nextInt(8)).collect(Collectors.joining("", pick(random, "", "a = ", "a = 1\nb "), ""));
            assertEquals(outcome(() -> unbounded(text)), outcome(() -> bounded(text)), text);
        }
    }

    private static Object outcome(Supplier<Object> parser) {
        try {
            return parser.get();
        } catch (ConfigException e) {
            return e.getClass();
        }
    }

    @Test
    void anIncludeIsRefusedInAllItsForms() {
        for (String text : List.of("include \"x\"", "a { include\n file(\"x\") }", "include required(classpath(\"x\"))")) {
            assertTrue(assertThrows(ConfigException.class, () -> bounded(text)).getMessage().contains("include is not allowed"));
        }
    }

    /** They run in the small heap. */
    public static final class Properties {

        private Properties() {}

        public static void eachKindOfGrowthNamesItsLimit(Random random, Path directory) {
            int lines = 27 + random.nextInt(40);
            Map.of("4194304 characters", List.of(
                            "k0 = xxxxxxxxxxxxxxxx\n" + repeat("k<n> = ${k<p>}${k<p>}\n", lines),
                            "m = 1,5G\nk0 = " + "x".repeat(999) + "\n" + repeat("k<n> = ${?k<p>} ${?k<p>}\n", lines),
                            "a = " + "x".repeat(99_999) + "\n" + "a = ${a}${a}\n".repeat(lines),
                            "a = " + "x".repeat(99_999) + "\nb = [" + "${a},".repeat(lines * 10) + "]"),
                    "more than", List.of(
                            "k0 = [1]\n" + repeat("k<n> = ${k<p>}${k<p>}\n", lines),
                            "k0 = {}\n" + repeat("k<n> { a = ${k<p>}, b = ${k<p>} }\n", lines), "a += ${?a}\n".repeat(lines),
                            "k0.x = 1\n" + repeat("k<n> = ${k<p>} { x = ${k<p>.x}${k<p>.x} }\n", lines)),
                    "10000000 steps", List.of(
                            "a = ${?a}\n".repeat(lines), repeat("k<n> = ${?k<p>}${?k<p>}\n", lines).replace("k", ""),
                            "a = ${?b} {" + repeat("k<n> = ${?a.x}\n", lines) + "}", "a = " + "x ".repeat(120_000),
                            repeat("a.k<n>=1\n", 20_000), "b = 1\na = [" + "1,".repeat(100_000) + "${b}]"),
                    "256 levels", List.of(
                            "a = " + "[".repeat(20_000), "a".concat(".a".repeat(100_000)) + " = 1", "a = " + "${]".repeat(50_000),
                            "\"a\".".repeat(50_000) + "a = 1", "a" + ".a".repeat(200) + "{ b" + ".b".repeat(200) + " = 1 }",
                            repeat("k<p> = ${k<n>}\n", 300)))
                    .forEach((limit, texts) -> texts.forEach(text -> {
                        String start = text.substring(0, 40);
                        String message = assertThrows(HoconLimitException.class, () -> bounded(text), start).getMessage();
                        assertTrue(message.startsWith("service.conf: ") && message.contains(limit), start + message);
                    }));
        }

        public static void longRunsAreReadOrRefused(Random random, Path directory) {
            for (int round = 0; round < 10; round++) {
                survive("k0 = {x = x}\na = " + HostileText.of(random, 256 << 10, "[", "]", "{a", "}", "a.", "1,", "x ", "\n",
                        "true", "{}", "[1]", "{k<n>=1}", "${k0}", "${?x}", "\"", "\\\"", "#\n", "\na += 1", "\na.k<n> = ${k0}",
                        "\nk<n> = ${k<p>}", "\nk<n> = ${k<p>} ${k<p>} # <n>", "\nk0 = ${k0} {k<n> = 1} # <n>", "\nk<n> = ${a}"));
            }
        }

        /** A few lines refer to each other and to their earlier copies in any way. */
        public static void anyWebOfSubstitutionsIsReadOrRefused(Random random, Path directory) {
            for (int round = 0; round < 30; round++) {
                String lines = Stream.generate(() -> field(random, 2) + "\n").limit(1 + random.nextInt(3))
                        .collect(Collectors.joining());
                String first = pick(random, "x".repeat(2_000), "[1, 2]", "{ a = " + "x".repeat(2_000) + ", b {} }");
                survive("a = " + first + "\nb = " + first + "\nk0 = " + first + "\n" + repeat(lines, 2 + random.nextInt(40)));
            }
        }

        private static String field(Random random, int depth) {
            return pick(random, "a", "b", "a.a", "a.b", "k<n>", "k<n>", "k<n>.a", "a.k<n>") + pick(random, " = ", " = ", " += ")
                    + Stream.generate(() -> piece(random, depth)).limit(1 + random.nextInt(3)).collect(Collectors.joining());
        }

        private static String piece(Random random, int depth) {
            return switch (random.nextInt(depth == 0 ? 4 : 6)) {
                case 4 -> "{" + field(random, depth - 1) + "}";
                case 5 -> "[" + piece(random, depth - 1) + "]";
                default -> pick(random, "${", "${?", "${?") + pick(random, "a", "b", "a.a", "b.a", "k<p>", "k<p>", "k<p>.a",
                        "a.k<p>", "k<n>.b") + "}";
            };
        }

        private static void survive(String text) {
            try {
                assertFalse(bounded(text).toString().isEmpty());
            } catch (ConfigException refused) {
                assertFalse(refused.getMessage().contains("cannot be checked"), text);
            }
        }
    }
}
