package io.lazuli.identity.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdentitySettingsTest {

    private static final String LOGIN = "https://login.example.org";

    @Test
    void withStandardPortsBrowsersAreSentFromTheOtherPortToTheIssuer() {
        assertEquals(Optional.of(LOGIN), otherOrigin(LOGIN + ":10090", true));
        assertEquals(Optional.of(LOGIN + ":10090"), otherOrigin(LOGIN, true));
        assertEquals(Optional.of(LOGIN + ":10090"), otherOrigin(LOGIN + ":443/", true));
    }

    @Test
    void otherIssuersSendNobodyAway() {
        assertEquals(Optional.empty(), otherOrigin(LOGIN + ":10090", false));
        assertEquals(Optional.empty(), otherOrigin(LOGIN + ":8443", true));
        assertEquals(Optional.empty(), otherOrigin("", true));
    }

    private static Optional<String> otherOrigin(String url, boolean standardPorts) {
        return IdentitySettings.of(ConfigFactory.parseMap(Map.of("lazuli.identity.url", url, "lazuli.cloud.standard-ports",
                standardPorts)).withFallback(ConfigFactory.load()), "127.0.0.1").address().otherOrigin();
    }
}
