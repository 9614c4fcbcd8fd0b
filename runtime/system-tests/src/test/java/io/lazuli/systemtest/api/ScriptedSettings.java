package io.lazuli.systemtest.api;

import io.lazuli.api.fleet.SettingsApi.CloudSetting;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.fleet.settings.SettingsRoutes;
import java.util.List;
import java.util.Map;

/** The cloud's settings of a {@link ScriptedCloud}. */
final class ScriptedSettings {

    private static final CloudSettings KEPT = new CloudSettings(2, List.of(
            new CloudSetting("lazuli.cloud.domain", "example.org", null), new CloudSetting("lazuli.mode", null, "because")));

    private ScriptedSettings() {}

    static SettingsRoutes routes(Script script) {
        return new SettingsRoutes(
                script.fake(SettingsRoutes.Operations.class, Map.of("list", KEPT, "change", KEPT)), Runnable::run);
    }
}
