package io.lazuli.admin.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.SettingsException;
import io.lazuli.security.StorageService;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleSetupTest {

    @Test
    void aPublicUrlNamesAServerWithoutAPath() {
        assertEquals(Map.of(StorageService.TABLE, "https://tables.example"), publicUrls("https://tables.example/"));
        assertThrows(SettingsException.class, () -> publicUrls("tables.example/path"));
    }

    private static Map<StorageService, String> publicUrls(String ofTables) {
        return ConsoleSetup.publicUrls(
                ConfigFactory.parseMap(Map.of("lazuli.admin.public-urls.table", ofTables)).withFallback(ConfigFactory.load()));
    }
}
