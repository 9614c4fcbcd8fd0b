package io.lazuli.api.fabric;

import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import java.util.List;

/**
 * What a deployment remembers for the next deploy of a folder.
 *
 * @param build whether the cloud builds the folder
 * @param command replaces the recipe
 * @param heroku whether a folder that is not built gets Heroku's rules too
 * @param settings those that builds get, in the order of their keys
 */
public record BuildConfig(boolean build, @Omittable String command, boolean heroku, List<BuildSetting> settings) {

    public static final BuildConfig NONE = new BuildConfig(false, null, false, List.of());

    /**
     * @param source {@code build} for a value or secret that only builds get, or {@code deployment} for the setting of its roles
     * @param value null if it is masked, or comes from a secret or the roles
     * @param secret the name of one
     */
    public record BuildSetting(String key, String source, @Nullable String value, boolean masked, @Omittable String secret) {}
}
