package io.lazuli.kernel.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgreedSettingTest {

    @Test
    void theSameMeaningInOtherWordsAgrees() {
        Map<String, String> one = values("s", """
                store.max-entry-bytes = 1 MiB, chunk.replication.max-upload-time = 1 day, fabric.shards = 16
                accounts = [{ name = a, key1 = k }, { name = b }, { name = c }]""");
        assertEquals(4, one.size());
        assertEquals(one, values("s", """
                store.max-entry-bytes = 1048576, chunk.replication.max-upload-time = 24h, fabric.shards = "16"
                accounts = [{ key1 = k, name = a }, { name = c }, { name = b }]"""));
    }

    @Test
    void secretsAreComparedBySaltedDigests() {
        Map<String, String> one = values("s", "admin.token = first");
        assertFalse(one.toString().contains("first"));
        assertNotEquals(one, values("s", "admin.token = second"));
        assertNotEquals(one, values("t", "admin.token = first"));
    }

    @Test
    void automaticGroupsAreReportedAsOlderNodesReportTheirDefault() {
        assertEquals(Map.of("lazuli.store.max-groups", "3", AgreedSetting.IS_AUTO_GROUPS, "true"),
                values("s", "store.max-groups = Auto"));
        assertEquals(Map.of("lazuli.store.max-groups", "9", AgreedSetting.IS_AUTO_GROUPS, "false"),
                values("s", "store.max-groups = 9"));
    }

    private static Map<String, String> values(String salt, String settings) {
        return AgreedSetting.valuesOf(ConfigFactory.parseString(settings).atKey("lazuli"), true, salt);
    }
}
