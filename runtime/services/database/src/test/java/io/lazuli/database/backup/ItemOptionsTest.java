package io.lazuli.database.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.database.LoginApi;
import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.DatabaseOptions;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.ExtraLogin;
import io.lazuli.database.model.ServerSetting;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ItemOptionsTest {

    private static final ServerSetting.Limits LIMITS = new ServerSetting.Limits(100, 1L << 30);

    @Test
    void aReleasedItemHasTheLocaleCAndItsPasswords() {
        assertEquals(DatabaseOptions.NONE, ItemOptions.read(json("{'database':'shop','majorVersion':15}"), LIMITS));
        assertEquals(Map.of("", new Databases.Logins(2, List.of("a", "b"))),
                ItemOptions.passwords(json("{'passwordVersion':2,'passwords':['a','b']}")));
    }

    @Test
    void whatIsWrittenIsRead() {
        DatabaseOptions options = DatabaseOptions.NONE.withLocale("de-DE").withScratch(true)
                .withLogins(List.of(new ExtraLogin("app", LoginApi.Access.WRITE, "ab", List.of())))
                .withSettings(Map.of("work_mem", "9MB"), "").withExtensions(List.of("uuid-ossp"));
        ObjectNode properties = TransferJson.object();
        ItemOptions.write(options, properties);
        assertEquals(options, ItemOptions.read(properties, LIMITS));

        Map<String, Databases.Logins> logins =
                Map.of("", new Databases.Logins(1, List.of("a", "")), "app", new Databases.Logins(4, List.of("c", "d")));
        assertEquals(logins, ItemOptions.passwords(ItemOptions.secrets(logins)));
    }

    @Test
    void settingThatThisCloudDoesNotAllowIsLeftOutAndNamed() {
        DatabaseOptions read =
                ItemOptions.read(json("{'settings':{'fsync':'off','work_mem':'2GB','log_lock_waits':'on'}}"), LIMITS);
        assertEquals(Map.of("log_lock_waits", "on"), read.settings());
        assertTrue(read.takenBack().contains("'fsync'") && read.takenBack().contains("work_mem must be"), read.takenBack());
    }

    @Test
    void whatNoCommandWouldTakeIsRefused() {
        assertThrows(DatabaseException.class, () -> ItemOptions.read(json("{'locale':'xx yy'}"), LIMITS));
        for (String text : List.of("{'extensions':['../x']}", "{'logins':{'a.b':{'access':'read','id':'ab'}}}",
                "{'logins':{'a':{'access':'all','id':'ab'}}}", "{'logins':{'a':{'access':'read','id':'x y'}}}")) {
            assertThrows(BackupException.class, () -> ItemOptions.read(json(text), LIMITS), text);
        }
        assertThrows(BackupException.class, () -> ItemOptions.passwords(json("{'passwordVersion':1,'passwords':['a']}")));
    }

    private static JsonNode json(String text) {
        return TransferJson.parse(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
