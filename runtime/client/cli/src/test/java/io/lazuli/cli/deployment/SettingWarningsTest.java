package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.fabric.PackageApi.DeclaredSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SettingWarningsTest {

    @Test
    void aProgramWithoutDeclarationsTakesAnySettingInSilence() {
        for (List<String> generated :
                List.of(List.<String>of(), List.of("npm_package_name", "npm_package_version"), List.of("HOST"))) {
            for (String name : List.of("NODE_ENV", "spring.profiles.active", "npm_package_nam")) {
                assertEquals(Optional.empty(), warning("*", name, generated));
                assertEquals(Optional.empty(), warning("web", name, generated));
            }
        }
    }

    @Test
    void aMisspeltKeyOfAProgramStillGetsItsHint() {
        String warning = warning("web", "instance", List.of("npm_package_name")).orElseThrow();
        assertTrue(warning.contains("web.instances=VALUE"), warning);
        assertFalse(warning.contains("declare"), warning);
    }

    @Test
    void aPackageThatCanDeclareSettingsIsHeldToThem() {
        assertTrue(warning("web", "GRETING", List.of("GREETING")).orElseThrow().endsWith("did you mean 'GREETING'?"));
    }

    private static Optional<String> warning(String role, String name, List<String> declared) {
        return SettingWarnings.of(
                new SettingWarnings.Key(role, name), new DeclaredSettings(Map.of("web", declared), null, null), () -> "");
    }
}
