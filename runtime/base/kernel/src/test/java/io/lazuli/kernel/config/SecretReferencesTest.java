package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class SecretReferencesTest {

    @Test
    void aReferenceIsNoPasswordInClear() {
        for (String value : List.of("", "$(secret:A)", "postgres://app:$(secret:DB_PASSWORD)@db/app", "redis://:$(secret:A)@r",
                "amqp://$(secret:U):$(secret:A)@mq", "Host=db;Password=$(secret:A);", "{\"token\": \"$(secret:A)\"}",
                "Bearer $(secret:A)")) {
            assertFalse(Secrets.isInClear("PASSWORD", value), value);
        }
    }

    @Test
    void aPasswordBesideAReferenceIsInClear() {
        assertTrue(Secrets.isInClear("PASSWORD", "hunter2"));
        assertTrue(Secrets.isInClear("URL", "postgres://app:hunter2@db/app?token=$(secret:A)"));
        assertTrue(Secrets.isInClear("URL", "postgres://$(secret:U):hunter2@db/app"));
    }
}
