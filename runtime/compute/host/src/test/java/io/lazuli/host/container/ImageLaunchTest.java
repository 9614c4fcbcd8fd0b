package io.lazuli.host.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.StartFailure;
import io.lazuli.packing.image.ImageConfig;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageLaunchTest {

    private static final ImageConfig IMAGE = new ImageConfig(List.of("entry", "$(A)"), List.of("command"),
            Map.of("A", "image", "HOME", "/image"), "app", "", "SIGQUIT", List.of(), List.of(),
            new ImageConfig.HealthCheck(List.of("check", "$(A)"), 5, 0, 0, 0));

    private ImageProcess process = ImageProcess.OF_IMAGE;
    private ImageHealth health = ImageHealth.OF_IMAGE;
    private Map<String, String> settings = Map.of("A", "setting");

    @Test
    void onlyTheRolesOwnWordsAreExpanded() {
        assertEquals(List.of("entry", "$(A)", "command"), launch().arguments());
        assertEquals(List.of("entry", "$(A)", "setting", "$(A)"), launch("$(A)", "$$(A)").arguments());
        assertEquals(List.of("check", "$(A)"), launch().health().command());
        health = new ImageHealth(false, List.of("$(PORT)"), 0, 7, 0, 0);
        assertEquals(new ImageConfig.HealthCheck(List.of("80"), 5, 7, 0, 3), launch().health());
    }

    @Test
    void aNewEntrypointDropsTheImagesCommand() {
        process = new ImageProcess(true, List.of("other"), "", "", "");
        assertEquals(List.of("other"), launch().arguments());
        process = new ImageProcess(true, List.of(), "", "", "");
        assertEquals(List.of("alone"), launch("alone").arguments());
    }

    @Test
    void theImageReplacesDefaultsAndSettingsReplaceBoth() {
        settings = Map.of("PORT", "1", "PATH", "/x");
        assertEquals(Map.of("A", "image", "HOME", "/image", "PORT", "1", "PATH", "/x"), launch().environment());
        assertEquals("/app", launch().workingDirectory());
    }

    @Test
    void aValueWithNulIsRefusedWithoutBeingShown() {
        settings = Map.of("A", "hunter\0");
        assertFalse(assertThrows(StartFailure.class, this::launch).getMessage().contains("hunter"));
    }

    @Test
    void signalsHaveNamesOrNumbers() {
        Map.of("SIGQUIT", 3, "usr1", 10, "15", 15, "SIGWINCH", 28, "SIGRTMIN+3", 37, "RTMAX-1", 63)
                .forEach((name, number) -> assertEquals(number, StopSignal.numberOf(name)));
        List.of("0", "65", "SIG", "SIGNONE").forEach(name -> assertThrows(StartFailure.class, () -> StopSignal.numberOf(name)));
    }

    @Test
    void aHealthyContainerIsForgivenUntilItsRetriesAreUsedUp() {
        CheckHistory starting = CheckHistory.EMPTY.after("no", 2);
        assertEquals("no", starting.problem());
        assertEquals(100, starting.waitMillis(30_000));
        CheckHistory failedOnce = starting.after("", 2).after("no", 2);
        assertEquals("", failedOnce.problem());
        assertEquals(30_000, failedOnce.waitMillis(30_000));
        assertEquals("no", failedOnce.after("no", 2).problem());
    }

    @Test
    void aFailedChangeOfUserGetsTheRemedyOnlyWithoutSubordinateIds() {
        String output = "nginx: [emerg] chown(\"/var/cache/nginx\", 101) failed (22: Invalid argument)\n";
        assertTrue(ContainerErrors.ofExit(output, "the remedy").orElseThrow().endsWith("the remedy"));
        assertEquals(Optional.empty(), ContainerErrors.ofExit(output, ""));
    }

    private ImageLaunch launch(String... command) {
        RoleOptions role = new RoleOptions(List.of(command), "", 0, 0, List.of(), true)
                .withImage(new ImageOptions("", "", Map.of(), 80, process, health, Map.of(), false, List.of(), List.of()));
        return ImageLaunch.of(IMAGE, role, List.of(), Map.of("HOME", "/"), settings, EmbeddedSecrets.NONE);
    }
}
