package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.ConfigApi;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ComposeSettingsTest {

    private static ConfigApi.Setting plain(String key, String source) {
        return new ConfigApi.Setting("db", key, source, "old", false, null);
    }

    @Test
    void whatHasGoneIsUnsetAndWhatWasSetByHandStays() {
        Overrides given = new Overrides(false);
        given.secrets().add("*.NOW=secret");
        new ComposeSettings("shop",
                List.of(plain("KEPT", "role"), plain("GONE", "role"), plain("NOW", "role"), plain("OWN", "role"),
                        plain("ALL", "deployment"),
                        new ConfigApi.Setting("db", "SECRET", "role", null, false, new ConfigApi.SecretUse("secret", 1, 1))),
                Map.of("db", List.of("KEPT", "GONE", "NOW", "ALL", "SECRET")))
                .addTo(given, Map.of("db", Map.of("KEPT", "new", "NOW", "new", "ALL", "new", "SECRET", "new")));
        assertEquals(List.of("db.KEPT=new"), given.settings());
        assertEquals(List.of("db.settings.GONE", "db.settings.NOW"), given.unset());
    }

    @Test
    void aGeneratedSecretLeavesARoleThatNoLongerUsesIt() {
        Overrides given = new Overrides(false);
        given.secrets().add("db.KEPT=shop.template.KEPT");
        new ComposeSettings("shop", Stream.of("KEPT", "GONE").map(key -> new ConfigApi.Setting("db", key, "role", null, false,
                new ConfigApi.SecretUse("shop.template." + key, 1, 1))).toList(), Map.of("db", List.of("KEPT", "GONE")))
                .addTo(given, Map.of("db", Map.of()));
        assertEquals(List.of("db.settings.GONE"), given.unset());
    }
}
