package io.lazuli.api.fabric;

import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a deployment remembers for the next deploy of a folder.
 *
 * @param build whether the cloud builds the folder
 * @param command replaces the recipe
 * @param heroku whether a folder that is not built gets Heroku's rules too
 * @param settings those that builds get, in the order of their keys
 * @param dockerfile replaces the folder's own and the recipe; its path from the folder
 */
public record BuildConfig(
        boolean build, @Omittable String command, boolean heroku, List<BuildSetting> settings, @Omittable String dockerfile) {

    public static final BuildConfig NONE = new BuildConfig(false, null, false, List.of(), null);

    private static final int MAX_PATH_CHARS = 1_024;

    /** The path of a Dockerfile must be such. Otherwise one person could make the next deploy of another send any file. */
    public static boolean staysInFolder(String path) {
        return path.length() <= MAX_PATH_CHARS && Stream.of(path.split("/", -1))
                .allMatch(name -> name.matches("[^\\\\:\\p{Cntrl}]+") && !name.equals(".") && !name.equals(".."));
    }

    /**
     * @param source {@code build} for a value or secret that only builds get, or {@code deployment} for the setting of its roles
     * @param value null if it is masked, or comes from a secret or the roles
     * @param secret the name of one
     */
    public record BuildSetting(String key, String source, @Nullable String value, boolean masked, @Omittable String secret) {}
}
