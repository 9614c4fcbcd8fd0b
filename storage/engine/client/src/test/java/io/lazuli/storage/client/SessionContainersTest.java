package io.lazuli.storage.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionContainersTest {

    @Test
    void everyDeploymentGetsAValidNameOfItsOwn() {
        List<String> names = Stream.of("shop", "a-b", "a--b", "a".repeat(47), "a".repeat(48), "a".repeat(63))
                .map(SessionContainers::nameOf).toList();
        assertEquals("lazuli-sessions-shop", names.getFirst());
        assertEquals(names.size(), Set.copyOf(names).size());
        names.forEach(name -> assertTrue(name.matches("(?!.*--)[a-z0-9-]{3,63}"), name));
    }
}
