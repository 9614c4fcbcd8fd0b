package io.lazuli.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.junit.jupiter.api.Test;

class ReleasedKeysTest {

    private interface Command {}

    @Test
    void aKeyMadeFromANameEqualsTheKeyMadeFromItsClass() {
        assertEquals(ServiceKey.create(Command.class, "id"), ReleasedKeys.of("io.lazuli.kernel.ReleasedKeysTest$Command", "id"));
    }
}
