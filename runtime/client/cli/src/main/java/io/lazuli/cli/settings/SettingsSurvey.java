package io.lazuli.cli.settings;

import io.lazuli.api.fleet.SettingsApi;
import io.lazuli.api.fleet.SettingsApi.CloudSetting;
import io.lazuli.api.fleet.SettingsApi.CloudSettings;
import io.lazuli.api.fleet.SettingsApi.NodeSettingsState;
import io.lazuli.api.monitor.DiagnosisApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How the nodes stand to the cloud's settings. It is also the JSON of {@code lazuli cloud}.
 *
 * @param restart the nodes that have the settings in their file, and run with others
 * @param behind the nodes that do not answer, or lack this revision
 * @param overridden by node, the keys for which its own file has another value
 * @param problems by node, why it cannot take the settings
 */
public record SettingsSurvey(long revision, List<CloudSetting> settings, List<String> restart, List<String> behind,
        Map<String, List<String>> overridden, Map<String, String> problems) {

    /** Each node fetches the settings before it answers. */
    public static SettingsSurvey ask(AdminClient admin, CloudSettings kept) {
        SortedMap<String, Optional<NodeSettingsState>> states = new TreeMap<>();
        if (kept.revision() > 0 || kept.settings().stream().anyMatch(setting -> setting.value() != null)) {
            StatusApi.Status status = admin.call(StatusApi.STATUS);
            status.groups().stream().flatMap(group -> group.replicas().stream()).map(StatusApi.Replica::node)
                    .filter(id -> !id.isEmpty()).forEach(id -> states.put(id, Optional.empty()));
            status.nodes().stream().map(StatusApi.Node::id).filter(id -> !id.isEmpty())
                    .forEach(id -> states.put(id, stateOf(admin, id)));
        }
        return of(kept, states);
    }

    private static SettingsSurvey of(CloudSettings kept, SortedMap<String, Optional<NodeSettingsState>> states) {
        SettingsSurvey survey = new SettingsSurvey(
                kept.revision(), kept.settings(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
        states.forEach((node, told) -> told.ifPresentOrElse(state -> survey.add(node, state), () -> survey.behind.add(node)));
        return survey;
    }

    private void add(String node, NodeSettingsState state) {
        if (!state.problem().isEmpty()) {
            problems.put(node, state.problem());
        } else if (state.revision() < revision) {
            behind.add(node);
        } else if (!state.pending().isEmpty()) {
            restart.add(node);
        }
        if (!state.overridden().isEmpty()) {
            overridden.put(node, state.overridden());
        }
    }

    private static Optional<NodeSettingsState> stateOf(AdminClient admin, String node) {
        try {
            return Optional.of(Reply.read(admin.call(DiagnosisApi.ASK,
                    new DiagnosisApi.Question(node, SettingsApi.TOPIC, "", 0L)), NodeSettingsState.class).value());
        } catch (AdminException | CliException silent) {
            return Optional.empty();
        }
    }

    List<String> sentences() {
        List<String> lines = new ArrayList<>();
        lines.add(restart.isEmpty() ? "No node needs a restart now."
                : "Restart " + String.join(", ", restart) + ". 'lazuli node restart --all' restarts the nodes in turn.");
        behind.forEach(node -> lines.add(node + " has not confirmed the settings. It fetches them when it is back, and"
                + " 'lazuli status' then tells if it needs a restart."));
        overridden.forEach((node, keys) -> lines.add("The own file of " + node + " overrides " + String.join(", ", keys) + "."));
        problems.forEach((node, problem) -> lines.add(node + " cannot take the settings: " + problem));
        return lines;
    }
}
