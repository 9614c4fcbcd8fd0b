package io.lazuli.spec.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TmpfsOptionsTest {

    @Test
    void optionsHaveDockersDefaultsAndTheLastOfAKindCounts() {
        assertEquals(new TmpfsOptions(0, OptionalInt.empty(), 0, 0, false, false), TmpfsOptions.parse(""));
        assertEquals(new TmpfsOptions(64 << 20, OptionalInt.of(01777), 1, 2, true, true),
                TmpfsOptions.parse("size=1,noexec, size=64M,mode=01777,uid=1,gid=2,exec,ro"));
    }

    @Test
    void anyTextIsRefusedOrStaysWithinTheNodesBound() {
        Random random = new Random(TestSeed.get());
        List<String> parts =
                List.of("size=", "mode=", "uid=", "ro", ",", ",", "0", "7", "9".repeat(19), "g", "-", "%", "=", "\n");
        for (int round = 0; round < 5_000; round++) {
            String text = random.ints(random.nextInt(5), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            try {
                TmpfsOptions options = TmpfsOptions.parse(text);
                assertTrue(options.sizeWithin(100) > 0 && options.sizeWithin(100) <= 100 && options.uid() >= 0, text);
            } catch (IllegalArgumentException e) {
                assertEquals(IllegalArgumentException.class, e.getClass(), text);
                assertEquals(1, e.getMessage().lines().count(), text);
            }
        }
    }
}
