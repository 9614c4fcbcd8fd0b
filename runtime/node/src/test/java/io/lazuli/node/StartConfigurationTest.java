package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.lazuli.host.SandboxSettings;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.kernel.files.AdminTokenFile;
import io.lazuli.kernel.files.SettingsFile;
import io.lazuli.kernel.files.SharedSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartConfigurationTest {

    private static final String DOMAIN = "lazuli.cloud.domain";

    @TempDir
    private Path home;
    private Path conf;
    private Path settings;

    @BeforeEach
    void writeOwnFile() throws IOException {
        conf = Files.writeString(home.resolve("node.conf"), """
                lazuli { node.data-dir = ${lazuli.conf-dir}, audit.retention = 2 d, admin.token = the-stolen-admin-token }
                lazuli { tls.directory = cloud, cloud.settings-file = cloud/settings.json }
                """);
        settings = Files.createDirectory(home.resolve("cloud")).resolve(SettingsFile.NAME);
        settingsOf(Map.of(DOMAIN, "example.org", "lazuli.audit.retention", "3 d", "lazuli.database.bin-dir", "/x"))
                .write(settings);
    }

    @Test
    void theOwnFileWinsAndOnlyListedKeysCount() {
        Config config = StartConfiguration.read(conf).config();
        assertEquals("example.org", config.getString(DOMAIN));
        assertEquals("2 d", config.getString("lazuli.audit.retention"));
        assertEquals("", config.getString("lazuli.database.bin-dir"));
        assertTrue(SandboxSettings.of(config).hidden().contains(home.toString()));
    }

    @Test
    void aDamagedOrWrongFileGivesWayToTheSettingsOfTheLastStart() throws IOException {
        StartConfiguration first = StartConfiguration.read(conf);
        Files.writeString(settings, "include \"a-secret\"");
        assertFalse(assertThrows(SettingsException.class, () -> StartConfiguration.read(conf)).getMessage().contains("a-secret"));
        first.files().noteStarted(first.started());
        assertEquals(first.started(), StartConfiguration.read(conf).started());

        SettingsFile wrong = settingsOf(Map.of("lazuli.tls.clients", "perhaps"));
        wrong.write(settings);
        StartConfiguration second = StartConfiguration.read(conf);
        assertEquals(first.started(), second.started());
        assertTrue(second.failureWith(wrong).orElseThrow().contains("perhaps"));
    }

    @Test
    void aLostTokenFileNeverBringsTheFormerTokenBack() throws IOException {
        Path file = settings.resolveSibling(AdminTokenFile.NAME);
        AdminToken running = StartConfiguration.read(conf).adminToken();
        Files.writeString(file, AdminTokenFile.text("the-present-admin-token"));
        assertEquals(Optional.empty(), running.refresh());
        running.remember();
        Files.writeString(file, "");
        assertLocked(running);
        Files.delete(file);
        assertLocked(running);
    }

    private void assertLocked(AdminToken running) {
        assertTrue(running.refresh().isPresent());
        assertEquals(Optional.of("the-present-admin-token"), running.get());
        assertTrue(StartConfiguration.read(conf).adminToken().get().orElseThrow().matches("[0-9a-f]{64}"));
    }

    @Test
    void everySettingThatCanBeChangedIsCheckedAndInTheManual() throws IOException {
        StartConfiguration node = StartConfiguration.read(conf);
        Config sound = node.with(
                settingsOf(Map.of("lazuli.tls.acme.directory", "https://localhost/", "lazuli.tls.gateway", "optional")));
        node.check(sound);
        String page = Files.readString(Path.of("../docs/operate/cloud-settings.md"));
        for (SharedSetting setting : SharedSetting.ALL) {
            assertTrue(page.contains("`" + setting.key().substring(SharedSetting.PREFIX.length()) + "`"), setting.key());
            Object wrong = sound.getAnyRef(setting.key()) instanceof List ? List.of("/ ?") : "/ ?";
            if (setting.whyFixed().isEmpty()) {
                assertThrows(SettingsException.class,
                        () -> node.check(sound.withValue(setting.key(), ConfigValueFactory.fromAnyRef(wrong))), setting.key());
            }
        }
    }

    private static SettingsFile settingsOf(Map<String, String> values) {
        return new SettingsFile(1, ConfigValueFactory.fromMap(values));
    }
}
