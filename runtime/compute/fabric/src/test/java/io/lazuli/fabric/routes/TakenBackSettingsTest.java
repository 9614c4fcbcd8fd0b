package io.lazuli.fabric.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.HistoryEntry.Outcome;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdateService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TakenBackSettingsTest {

    private static final HistoryEntry LIVE = entry(1, Outcome.SUCCEEDED, Map.of("*.settings.SAME", "1", "*.settings.UNSET", "1",
            "web.secrets.TOKEN", "token@1", "web.settings.PASSWORD", "plain", "web.instances", "2"));

    private static HistoryEntry entry(int version, Outcome outcome, Map<String, String> values) {
        return new HistoryEntry(version, HistoryEntry.Cause.SET, "", new Overrides(values, true), List.of("id"), 0, outcome, "");
    }

    private static List<String> takenBack(int current, int unreleased, HistoryEntry entry) {
        return TakenBackSettings.of(
                new UpdateService.History(current, 0, List.of(), Optional.empty(), List.of(LIVE, entry), false, unreleased),
                entry);
    }

    @Test
    void settingsSecretsKeysAndUnsetValuesAreNamedWithoutTheirValues() {
        Map<String, String> wanted = Map.of("*.settings.SAME", "1", "*.settings.NEW", "hidden", "web.secrets.TOKEN", "token@2",
                "web.secrets.PASSWORD", "password@1", "web.keys.scale.max", "4", "web.memory", "512");
        for (Outcome outcome : List.of(Outcome.FAILED, Outcome.CANCELLED)) {
            assertEquals(List.of("NEW", "UNSET", "web.PASSWORD", "web.TOKEN", "web.memory", "web.scale.max"),
                    takenBack(1, 0, entry(2, outcome, wanted)));
        }
    }

    @Test
    void aKeptVersionTakesNothingBack() {
        HistoryEntry failed = entry(2, Outcome.FAILED, Map.of("*.settings.NEW", "1"));
        assertEquals(List.of(), takenBack(0, 2, failed));
    }

    @Test
    void theValuesOfAFirstDeployAreNotTakenBack() {
        HistoryEntry first = entry(1, Outcome.FAILED, Map.of("*.settings.GIVEN", "1"));
        HistoryEntry second = entry(2, Outcome.FAILED, Map.of("*.settings.GIVEN", "1", "*.settings.NEW", "1"));
        UpdateService.History history = new UpdateService.History(0, 0, List.of(), Optional.empty(), List.of(first, second));
        assertEquals(List.of(), TakenBackSettings.of(history, first));
        assertEquals(List.of("NEW"), TakenBackSettings.of(history, second));
    }
}
