package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.fabric.UpdateApi.Difference;
import io.lazuli.fabric.api.Overrides;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MaskingTest {

    private static String shown(String key, String before, String after) {
        Difference masked = Masking.difference(new Difference(key, before, after, true));
        return masked.before() + " " + masked.after();
    }

    @Test
    void aDifferenceShowsThatASecretChangesButNotHow() {
        assertEquals("[hidden] [hidden, changed]", shown("web.settings.DB_PASSWORD", "a", "b"));
        assertEquals("[hidden] [hidden]", shown("web.settings.token", "a", "a"));
        assertEquals("[hidden] [hidden, changed]", shown("web.settings.db", "postgres://me:pw@db/x", "none"));
        assertEquals("null [hidden]", shown("web.settings.db", null, "Server=a;Password=b"));
        assertEquals("[hidden] null", shown("web.command", "run --password=b", null));
        assertEquals("1 2", shown("auth.settings.threads", "1", "2"));
        assertEquals("password@1 password@2", shown("web.secrets.PASSWORD", "password@1", "password@2"));
    }

    @Test
    void theErrorOfAVersionQuotesNoSecretSetting() {
        Overrides overrides = new Overrides(Map.of("*.settings.password", "hunter2", "web.settings.host", "db.example"), true);
        assertEquals("db.example refuses [hidden]", Masking.text("db.example refuses hunter2", overrides));
    }
}
