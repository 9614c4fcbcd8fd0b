package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {

    @ParameterizedTest
    @CsvSource({
        "stauts,status", "statsu,status", "stat,status", "dataDir,data-dir", "DATA_DIR,data-dir", "queues,queue", "pu,up",
        "fly,", "nothing-like-it,"})
    void theNearestNameIsFoundIfOneIsNear(String typed, String meant) {
        assertEquals(Optional.ofNullable(meant), Spelling.nearest(typed, List.of("status", "data-dir", "queue", "up", "set")));
    }
}
