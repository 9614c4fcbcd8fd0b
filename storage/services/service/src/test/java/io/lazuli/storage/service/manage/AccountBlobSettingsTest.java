package io.lazuli.storage.service.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.LifecycleRule.Ages;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AccountBlobSettingsTest {

    private static final Ages DELETE = new Ages(null, null, null, 1);

    @Test
    void rulesThatAnOlderNodeWouldMisreadWaitForTheFormatLevel() {
        for (List<LifecycleRule> rules : List.of(rules(Map.of("a", "b"), Ages.NEVER), rules(Map.of(), DELETE))) {
            assertThrows(ApiException.class, () -> AccountBlobSettings.supported(rules, FormatLevel.WEB_ROLES));
            assertEquals(rules, AccountBlobSettings.supported(rules, FormatLevel.UPDATES));
        }
        List<LifecycleRule> plain = rules(Map.of(), Ages.NEVER);
        assertEquals(plain, AccountBlobSettings.supported(plain, FormatLevel.WEB_ROLES));
    }

    private static List<LifecycleRule> rules(Map<String, String> tags, Ages created) {
        return List.of(new LifecycleRule("r", true, List.of(), List.of(), Ages.NEVER, DELETE, DELETE, tags, created));
    }
}
