package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Numbers, lengths of time, sizes and dates as people write them. */
class WrittenValuesTest {

    private static final long SEED = TestSeed.get();
    private static final long GIB = 1L << 30;

    private final Random random = new Random(SEED);

    @Test
    void aNumberOfAnyCountryIsReadRightOrRefusedWithATextThatIs() {
        for (String country : List.of("en-US", "de-DE", "de-CH", "fr-FR", "pl-PL", "pt-BR")) {
            NumberFormat format = NumberFormat.getInstance(Locale.forLanguageTag(country));
            format.setMaximumFractionDigits(5);
            for (int round = 0; round < 300; round++) {
                BigDecimal number = BigDecimal.valueOf(random.nextLong() >> random.nextInt(20, 60), random.nextInt(5));
                String text = format.format(number);
                try {
                    assertEquals(0, number.compareTo(Numbers.parse(text).orElseThrow()), text);
                } catch (AmbiguousTextException e) {
                    assertTrue(text.matches("-?\\d{1,3}[.,]\\d{3}"), text);
                    assertTrue(List.of(e.getMessage().split(" ")).contains(Numbers.format(number)), e.getMessage());
                }
                assertEquals(0, number.compareTo(Numbers.parse(Numbers.format(number)).orElseThrow()), text);
            }
        }
        assertEquals(OptionalLong.of(1_234_567), Numbers.whole("12,34,567.0"));
        assertNone(Numbers::parse, "", ".", "-", "1.", "1,2,3", "1.234.5", "1,234.567,8", "1 23", "0.123.456", "1e9", "٣");
    }

    @Test
    void aLengthOfTimeIsTheSumOfItsParts() {
        Map.of("2 min", 120, "90 sec", 90, "1 hr", 3_600, "1,5 Hours", 5_400, "PT5M", 300, "2 weeks", 1_209_600, "0", 0,
                "1\u00a0500 s", 1_500, "1H30M", 5_400).forEach((text, seconds) ->
                assertEquals(Optional.of(Duration.ofSeconds(seconds)), Durations.parse(text), text));
        for (int round = 0; round < 300; round++) {
            Duration length = Duration.ofMillis(random.nextLong(1L << 34));
            String text = length.toDays() + "d " + length.toHoursPart() + " hrs " + length.toMinutesPart() + "m"
                    + length.toSecondsPart() + "s" + length.toMillisPart() + " ms";
            assertEquals(Optional.of(length), Durations.parse(text), text);
        }
        assertNone(Durations::parse, "", "30", "-1d", "3 months", "P1M", "-PT1S", "1m 1h", "1h30", "1h,30m", "0.5ms", "1:30");
    }

    @Test
    void aSizeCountsInTheBaseOfItsUnit() {
        Map.of("1,5G", 3 * GIB / 2, "1.125G", 9 * GIB / 8, "2Gi", 2 * GIB, "2 gibibytes", 2 * GIB, "512mb", 512_000_000L,
                "2 Gigabytes", 2_000_000_000L, "1 024 B", 1_024L).forEach((text, bytes) ->
                assertEquals(OptionalLong.of(bytes), Sizes.ofMemory(text, 64 * GIB), text));
        assertEquals(OptionalLong.of(1_500_000_000), Sizes.ofStorage("1,5G"));
        assertNone(text -> Sizes.ofStorage(text).stream().boxed().findFirst(), "", "G", "-1G", "1 Gbit", "9000 PiB");
    }

    @Test
    void aDayInAnyOrderIsReadRightOrRefusedWithBothDays() {
        for (String form : List.of("uuuu-MM-dd", "uuuu/M/d", "dd.MM.uuuu", "d. M. uuuu", "M/d/uuuu", "dd/MM/uuuu", "dd-MM-uuuu",
                "d MMM uuuu", "dd-MMM-uuuu", "MMMM d, uuuu")) {
            for (int round = 0; round < 100; round++) {
                LocalDate day = LocalDate.ofEpochDay(random.nextInt(40_000));
                String text = DateTimeFormatter.ofPattern(form, Locale.US).format(day);
                try {
                    assertEquals(Optional.of(day), Dates.day(text), text);
                } catch (AmbiguousTextException e) {
                    assertTrue(text.matches("\\d\\d?[-/]\\d.*") && day.getDayOfMonth() <= 12, text);
                    assertTrue(e.getMessage().contains(day.toString()), e.getMessage());
                }
            }
        }
        for (String text : List.of("2026-02", "2/2026", "02.2026", "Feb 2026")) {
            assertEquals(Optional.of(YearMonth.of(2026, 2)), Dates.month(text), text);
        }
        assertNone(Dates::day, "", "25.12.26", "12.25.2026", "2026-02-30", "1 Ju 2026", "2026-12");
        assertNone(Dates::month, "", "11", "2026", "2026-13", "2026-12-01");
    }

    @Test
    void anAmbiguousTextIsRefusedWithItsMeanings() {
        assertAmbiguous("'1.000' can be read in two ways; write 1000 or 1", () -> Numbers.whole("1.000"));
        assertAmbiguous("'1,500' can be read in two ways; write 1500 or 1.5", () -> Durations.parse("1,500 s"));
        assertAmbiguous("'1.024' can be read in two ways; write 1024 or 1.0240", () -> Sizes.ofMemory("1.024M", 64 * GIB));
        assertAmbiguous("'6M' can be read in two ways; write 6min or the months as days", () -> Durations.parse("6M"));
        assertAmbiguous("'1.5M' can be read in two ways; write 1.5min or the months as days", () -> Durations.parse("1.5M"));
        assertAmbiguous("'01/02/2026' can be read in two ways; write 2026-02-01 or 2026-01-02", () -> Dates.day("01/02/2026"));
    }

    @Test
    void noiseIsReadOrRefusedWithoutAnotherFailure() {
        List<Function<String, ?>> readers =
                List.of(Numbers::parse, Numbers::whole, Durations::parse, Sizes::ofStorage, Dates::day, Dates::month);
        List<String> pieces = List.of("1", "000", "99999999999", "2026", ".", ",", " ", "-", "/", "'", "d", "M", "Gi", "PT");
        for (int round = 0; round < 3_000; round++) {
            String noise = random.ints(random.nextInt(7), 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            try {
                assertNotNull(readers.get(round % readers.size()).apply(noise), noise);
            } catch (AmbiguousTextException e) {
                assertTrue(e.getMessage().contains("two ways"), noise);
            }
        }
    }

    @Test
    void aConfigurationTakesOrdinaryFormsAndKeepsTheMeaningOfHocon() {
        SettingsReader reader = new SettingsReader(ConfigFile.parse("""
                a { wait = 2 min, size = 1,5G, count = 10 000 } # x = 1,5
                text = "b = 1,5, c", list = [1,5], old = 1.000, bare = 30, two = 1,500 s
                """, ConfigParseOptions.defaults()));
        assertEquals(120_000, reader.millisIn("a.wait", 0, Long.MAX_VALUE));
        assertEquals(3 * GIB / 2, reader.bytesIn("a.size", 0, Long.MAX_VALUE));
        assertEquals(10_000, reader.intIn("a.count", 0, 10_000));
        assertEquals("b = 1,5, c", reader.string("text"));
        assertEquals(List.of("1", "5"), reader.strings("list"));
        assertEquals(1, reader.intIn("old", 0, 5_000));
        assertEquals(30, reader.millisIn("bare", 0, 60_000));
        assertEquals("bare: must be within 1000..60000 ms, not 30; '30' has no unit and counts as milliseconds; write 30 ms or "
                + "30 s", assertThrows(SettingsException.class, () -> reader.millisIn("bare", 1_000, 60_000)).getMessage());
        assertEquals("two: '1,500' can be read in two ways; write 1500 or 1.5",
                assertThrows(SettingsException.class, () -> reader.millisIn("two", 0, 60_000)).getMessage());
    }

    @Test
    void theFileOfANodeIsRewrittenForPekkoAndItsDoubtfulValuesAreWarnedOf(@TempDir Path directory) throws IOException {
        Config defaults = ConfigFactory.parseString("""
                lazuli { wait = 7m, size = 1 MiB, count = 5, pause = 1s, name = "" }
                pekko.wait = ${lazuli.wait}""");
        Path path = Files.writeString(directory.resolve("node.conf"),
                "lazuli { wait = 2 min, size = 1,5 GiB, count = 20.000, pause = 30, name = 2 min }");
        Config file = ConfigFile.parse(path);
        Config config = Quantity.allPlain(file.withFallback(defaults).resolve(), defaults::resolve);
        assertEquals(Duration.ofMinutes(2), config.getDuration("pekko.wait"));
        assertEquals(3 * GIB / 2, config.getBytes("lazuli.size"));
        assertEquals("2 min", config.getString("lazuli.name"));
        assertEquals(20, config.getInt("lazuli.count"));
        assertEquals(List.of(
                path + ": 1: lazuli.count: '20.000' can be read in two ways; write 20000 or 20 (it counts as the latter)",
                path + ": 1: lazuli.pause: '30' has no unit and counts as milliseconds; write 30 ms or 30 s"),
                ConfigWarnings.of(file, config, defaults.resolve()));
        assertThrows(ConfigException.BadValue.class,
                () -> Quantity.allPlain(ConfigFactory.parseString("lazuli.count = \"20,000\""), defaults::resolve));
    }

    @Test
    void theLongestServiceConfIsReadInOnePass() {
        assertThrows(ConfigException.Parse.class,
                () -> ConfigFile.parse("a = \"" + "\\\"".repeat(128 << 10), ConfigParseOptions.defaults()));
        assertEquals(Optional.empty(),
                Quantity.DURATION.doubt(ConfigFactory.parseMap(Map.of("a", "1" + " ".repeat(256 << 10) + "\ns")), "a"));
    }

    private static void assertNone(Function<String, Optional<?>> reader, String... texts) {
        for (String text : texts) {
            assertEquals(Optional.empty(), reader.apply(text), text);
        }
    }

    private static void assertAmbiguous(String message, Executable reading) {
        assertEquals(message, assertThrows(AmbiguousTextException.class, reading).getMessage());
    }
}
