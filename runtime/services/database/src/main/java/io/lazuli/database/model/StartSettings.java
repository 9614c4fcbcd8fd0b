package io.lazuli.database.model;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The part of {@link DatabaseOptions} that a server takes only at its start.
 *
 * @param values by the keys of {@link ServerSetting}. For the others the node's settings apply
 */
public record StartSettings(Map<String, String> values, long restarts) {

    public static final StartSettings NONE = new StartSettings(Map.of(), 0);

    public static StartSettings of(DatabaseOptions options) {
        return new StartSettings(options.settings().entrySet().stream()
                .filter(setting -> ServerSetting.of(setting.getKey()).needsRestart())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)), options.restarts());
    }
}
