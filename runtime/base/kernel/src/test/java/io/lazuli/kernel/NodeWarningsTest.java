package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeWarningsTest {

    @Test
    void aCauseHasOneWarningAndOnlyChangesAreTold() {
        NodeWarnings warnings = new NodeWarnings();
        List<List<String>> told = new ArrayList<>();
        warnings.onChange(() -> told.add(warnings.current()));

        warnings.raise("disk", "the disk is nearly full");
        warnings.raise("disk", "the disk is nearly full");
        warnings.raise("clock", "the clock is wrong");
        warnings.raise("disk", "the disk is full");
        warnings.clear("disk");
        warnings.clear("disk");

        assertEquals(
                List.of(
                        List.of("the disk is nearly full"),
                        List.of("the clock is wrong", "the disk is nearly full"),
                        List.of("the clock is wrong", "the disk is full"),
                        List.of("the clock is wrong")),
                told);
    }
}
