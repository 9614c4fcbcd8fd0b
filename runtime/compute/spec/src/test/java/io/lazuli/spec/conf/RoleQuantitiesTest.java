package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.config.Durations;
import io.lazuli.kernel.config.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoleQuantitiesTest {

    private static final String QUANTITY =
            "(\\d+(?:\\.\\d+)? ?(?:m?s|sec(?:onds?)?|m|min(?:utes?)?|h|hours?|d|days?|weeks?|[KMGT]i?B?))\\b";
    /** After a key or an option, and in the rows of the tables of keys. */
    private static final Pattern EXAMPLE = Pattern.compile("(?:[a-z] ?= ?\"?|--[a-z-]+ )" + QUANTITY);
    private static final Pattern IN_ROW = Pattern.compile("(?<![\\d,.])" + QUANTITY);

    @Test
    void theDurationsAndSizesOfTheManualAreAcceptedInFilesAndOptions() throws IOException {
        Set<String> texts = new TreeSet<>();
        try (Stream<Path> manual = Files.walk(Path.of("../../docs"))) {
            Stream<Path> pages = Stream.concat(manual, Stream.of(Path.of("../../../README.md")));
            for (Path page : pages.filter(file -> file.toString().endsWith(".md")).toList()) {
                Files.readAllLines(page).forEach(line -> (line.startsWith("| `") ? IN_ROW : EXAMPLE).matcher(line).results()
                        .forEach(found -> texts.add(found.group(1))));
            }
        }
        assertTrue(texts.containsAll(List.of("2 min", "30 days", "1 GiB", "500GB")), texts.toString());
        for (String text : texts) {
            SettingsReader reader = new SettingsReader(ConfigFactory.parseMap(Map.of("key", text)));
            if (text.matches(".*[A-Z].*")) {
                assertEquals(Sizes.ofMemory(text, Long.MAX_VALUE).orElse(-1), reader.bytesIn("key", 0, Long.MAX_VALUE), text);
            } else {
                assertEquals(Durations.parse(text).orElseThrow().toMillis(), reader.millisIn("key", 0, Long.MAX_VALUE), text);
            }
        }
    }

    @Test
    void anOrdinaryFormGivesTheRoleThatThePlainOneGivesAndWaitsForAllNodes() throws InvalidPackageException {
        String plain = "idle-timeout = 120s, memory = 1536M, max-live = 10000";
        assertEquals(new RoleQuantities(List.of(), Optional.empty()), RoleQuantities.of(conf(plain)));
        for (String keys : List.of(plain.replace("120s", "2 min"), plain.replace("1536M", "1,5G"),
                plain.replace("10000", "10 000"))) {
            assertEquals(manifest(plain), manifest(keys), keys);
            assertTrue(RoleQuantities.of(conf(keys)).newForm().isPresent(), keys);
        }
    }

    @Test
    void aDoubtfulValueThatWasDeployedBeforeKeepsItsMeaningAndGetsAWarning() throws InvalidPackageException {
        String doubtful = "max-live = 5.000, memory = 1.125G, stop-timeout = 30";
        assertEquals(manifest("max-live = 5, memory = 1152M, stop-timeout = 30ms"), manifest(doubtful));
        assertEquals(new RoleQuantities(List.of(
                "roles.cart.max-live: '5.000' can be read in two ways; write 5000 or 5 (it counts as the latter)",
                "roles.cart.stop-timeout: '30' has no unit and counts as milliseconds; write 30 ms or 30 s"), Optional.empty()),
                RoleQuantities.of(conf(doubtful)));
    }

    private static PackageManifest manifest(String keys) throws InvalidPackageException {
        return new PackageDescription(conf(keys), Optional.empty(), false).manifest();
    }

    private static String conf(String keys) {
        return "roles.cart { kind = entity, class = shop.Cart, " + keys + " }";
    }
}
