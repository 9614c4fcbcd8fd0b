package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.secret.SecretApi;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which variables of a compose file are sent as settings, and which of an earlier deploy are taken back.
 *
 * @param deployment its name
 * @param live the settings that apply now
 * @param sentBefore by role, the {@code required-settings} of the live package; for a compose file those are what it has sent
 */
record ComposeSettings(String deployment, List<ConfigApi.Setting> live, Map<String, List<String>> sentBefore) {

    static final ComposeSettings NONE = new ComposeSettings("", List.of(), Map.of());

    /** The command's own values, secrets, and values of the whole deployment go before those of the file. */
    void addTo(Overrides given, Map<String, Map<String, String>> wanted) {
        Set<String> byHand = Stream.concat(given.settings().stream(), given.secrets().stream())
                .map(assignment -> assignment.split("=", 2)[0]).collect(Collectors.toCollection(HashSet::new));
        live.stream().filter(setting -> setting.secret() != null || owner(setting).equals(Overrides.ALL_ROLES))
                .filter(setting -> !given.unset().contains(slot(setting)) && !isOfTemplate(setting))
                .forEach(setting -> byHand.add(owner(setting) + "." + setting.key()));
        Set<String> staying = new HashSet<>(byHand);
        wanted.forEach((role, values) -> values.forEach((key, value) -> {
            if (!byHand.contains(Overrides.ALL_ROLES + "." + key) && staying.add(role + "." + key)) {
                given.settings().add(role + "." + key + "=" + value);
            }
        }));
        live.stream().filter(setting -> setting.source().equals("role") && wanted.containsKey(setting.role()))
                .filter(setting -> sentBefore.getOrDefault(setting.role(), List.of()).contains(setting.key()))
                .filter(setting -> !staying.contains(setting.role() + "." + setting.key()))
                .forEach(setting -> given.unset().add(slot(setting)));
    }

    /** Each deploy names these secrets anew. A person may give one of them to another key. */
    private boolean isOfTemplate(ConfigApi.Setting setting) {
        return TemplateSecrets.isOwn(setting, deployment) && setting.key().endsWith(
                setting.secret().name().substring(SecretApi.prefixOfTemplate(deployment).length()));
    }

    private static String owner(ConfigApi.Setting setting) {
        return setting.source().equals("deployment") ? Overrides.ALL_ROLES : setting.role();
    }

    static String slot(ConfigApi.Setting setting) {
        return owner(setting) + ".settings." + setting.key();
    }
}
