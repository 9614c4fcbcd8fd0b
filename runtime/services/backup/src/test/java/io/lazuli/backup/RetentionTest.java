package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {

    /** The newest comes first. A dash is a whole generation, a letter a database that it lacks, and a digit a stale volume. */
    @ParameterizedTest
    @CsvSource({
        "2, - - - a, - -",
        "2, - a - b, - a -",
        "2, 1 2 3 4 - - -, 1 2 - -",
        "2, a b c d - - -, a b - -",
        "1, ab ab a a -, ab a -",
        "1, a a 1 2, a 1",
        "1, abcd abc ab a -, abcd abc -",
    })
    void theLastWholeOnesStayAndABoundedNumberOfOthers(int keep, String generations, String expected) {
        Retention retention = new Retention(keep);
        List<String> kept = new ArrayList<>();
        for (String letters : generations.split(" ", -1)) {
            Map<String, String> gaps = letters.replace("-", "").chars().boxed().collect(Collectors.toMap(
                    letter -> (Character.isDigit(letter) ? StaleVolumes.GAP_PREFIX : "database ") + letter, letter -> "why"));
            Generation generation = new Generation("", "", "", "", List.of(), List.of(), null, Map.of(), gaps);
            if (retention.keeps(generation)) {
                retention.count(generation);
                kept.add(letters);
            }
        }
        assertEquals(expected, String.join(" ", kept));
    }
}
