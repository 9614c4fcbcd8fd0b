package io.lazuli.api.fabric;

import io.lazuli.api.Omittable;
import java.util.List;

/**
 * Changes a {@link BuildConfig}, which restarts nothing. What is absent stays as it is.
 *
 * @param command an empty one takes the earlier one back
 * @param settings each {@code KEY=VALUE}, or {@code KEY} for the setting or secret that the roles have
 * @param secrets each {@code KEY=name of a secret}
 * @param unset keys that builds no longer get
 * @param dockerfile an empty one takes the earlier one back. It and the command replace each other
 */
public record BuildConfigChange(
        @Omittable Boolean build, @Omittable String command, @Omittable Boolean heroku, List<String> settings,
        List<String> secrets, List<String> unset, @Omittable String dockerfile) {

    public static final BuildConfigChange NONE = new BuildConfigChange(null, null, null, List.of(), List.of(), List.of());

    public BuildConfigChange(
            Boolean build, String command, Boolean heroku, List<String> settings, List<String> secrets, List<String> unset) {
        this(build, command, heroku, settings, secrets, unset, null);
    }

    @Override
    public String toString() {
        return settings.size() + " settings and " + secrets.size() + " secrets for builds";
    }
}
