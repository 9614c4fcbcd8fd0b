package io.lazuli.cli.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DeleteEntitiesTest {

    @Test
    void theQuestionTellsTheFirstNamesAndCountsTheRest() {
        assertEquals("named 'cart', 'cartoon'", DeleteEntities.named(new TreeSet<>(List.of("cartoon", "cart"))));
        assertEquals("named 'a', 'b', 'c', 'd', 'e', 'f', 'g', 'h' and 2 more",
                DeleteEntities.named(new TreeSet<>(List.of("abcdefghij".split("")))));
    }
}
