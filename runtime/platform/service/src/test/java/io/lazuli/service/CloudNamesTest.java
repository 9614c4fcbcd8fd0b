package io.lazuli.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CloudNamesTest {

    @Test
    void theyAreTheHostsOfAllAddressesThatTheSettingsGiveTheCloud() {
        assertEquals(Set.of("localhost", "node-1.lan", "login.example.org", "dav.example.org", "console.example.org",
                "blobs.example.org", "files.example.org"), CloudNames.of(ConfigFactory.parseString("""
                lazuli {
                  identity.url = "HTTPS://Login.example.org.:8443/"
                  webdav.url = "https://dav.example.org"
                  admin { console-origins = ["http://console.example.org"], public-urls.blob = "https://blobs.example.org" }
                  http.custom-domains { "files.example.org" = shop }
                }"""), Stream.of("Node-1.lan")));
    }
}
