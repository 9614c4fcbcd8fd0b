package io.lazuli.host.queue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoggedFailuresTest {

    private final LoggedFailures logged = new LoggedFailures();
    private final List<IllegalStateException> failures =
            Stream.of("bad", "bad", "worse").map(IllegalStateException::new).toList();

    @Test
    void onlyTheSameFailureOfTheSameMessageIsARepetition() {
        assertTrue(logged.isNew("a", failures.get(0)));
        assertFalse(logged.isNew("a", failures.get(1)));
        assertTrue(logged.isNew("a", failures.get(2)));
        assertTrue(logged.isNew("a", new IllegalStateException("bad")), "it was thrown at another place");
        assertTrue(logged.isNew("b", failures.get(0)));
    }

    @Test
    void theOldestAreForgotten() {
        for (int i = 0; i <= LoggedFailures.MAX_REMEMBERED; i++) {
            logged.isNew("m" + i, failures.getFirst());
        }
        assertFalse(logged.isNew("m1", failures.getFirst()));
        assertTrue(logged.isNew("m0", failures.getFirst()));
    }
}
