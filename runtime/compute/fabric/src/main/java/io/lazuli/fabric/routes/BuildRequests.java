package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.api.fabric.ConfigApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.api.secret.SecretApi;
import io.lazuli.fabric.api.BuildInputs;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.fabric.api.FabricService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Translates between the API and what deployments keep about builds. Wrong input is {@link ApiException} 400. */
public final class BuildRequests {

    /** A build is a script, and a shell passes on no other names. */
    private static final Pattern KEY = Pattern.compile("(?!LAZULI_)[A-Za-z_]\\w{0,127}");

    private BuildRequests() {}

    /**
     * Checks the caller's rights, and tells what a build gets.
     *
     * @param settings that the deploy of its result will have; may be null
     * @param unset the keys that this deploy will take back
     */
    public static CompletionStage<BuildInputs> open(
            FabricService fabric, Call call, String deployment, ConfigApi.Settings settings, List<String> unset) {
        UpdateApi.Change query =
                new UpdateApi.Change(null, List.of(), List.of(), List.of(), List.of(), 0, null, null, unset, false);
        return fabric.on(call).updates().openBuild(
                deployment, UpdateRoutes.read(query, Objects.requireNonNullElse(settings, ConfigApi.Settings.NONE), call));
    }

    /** @param sent null if nothing changes */
    static BuildOptions.Edit edit(BuildConfigChange sent) {
        if (sent == null) {
            return BuildOptions.Edit.NONE;
        }
        Map<String, Variable> variables = new HashMap<>();
        for (String setting : ChangeParameters.bounded(sent.settings())) {
            String[] parts = withoutNul(setting).split("=", 2);
            variables.put(key(parts[0]), parts.length == 1 ? Variable.OF_ROLES : new Variable(Source.VALUE, parts[1]));
        }
        for (String secret : ChangeParameters.bounded(sent.secrets())) {
            String[] parts = secret.split("=", 2);
            if (parts.length == 1) {
                throw ApiException.invalid("a secret for builds is given as KEY=NAME, with the name of a secret of the project");
            }
            variables.put(key(parts[0]), new Variable(Source.SECRET, SecretApi.checkedName(parts[1])));
        }
        BuildOptions.Edit edit = new BuildOptions.Edit(Optional.ofNullable(sent.build()),
                Optional.ofNullable(sent.command()).map(line -> withoutNul(line).strip()), Optional.ofNullable(sent.heroku()),
                variables, ChangeParameters.bounded(sent.unset()).stream().map(BuildRequests::key).toList(),
                Optional.ofNullable(sent.dockerfile()));
        if (edit.namesDockerfile() && (edit.namesCommand() || !BuildConfig.staysInFolder(sent.dockerfile()))) {
            throw ApiException.invalid(edit.namesCommand() ? "builds have either a command or a Dockerfile"
                    : "a Dockerfile is named by its path from the folder, without '.' and '..', as in docker/Dockerfile.prod");
        }
        return edit;
    }

    private static String key(String key) {
        if (!KEY.matcher(key).matches()) {
            throw ApiException.invalid("the name of a setting for builds has 1 to 128 of A-Z a-z 0-9 _ and names no role;"
                    + " it begins neither with a digit nor with LAZULI_: '" + key + "'");
        }
        return key;
    }

    private static String withoutNul(String text) {
        if (text.contains("\0")) {
            throw ApiException.invalid("the command and the settings of builds cannot contain the character NUL");
        }
        return text;
    }

    /** Null if nothing is remembered. */
    static BuildConfig config(BuildOptions options, boolean masked) {
        return options.equals(BuildOptions.NONE) ? null : new BuildConfig(
                options.build(), options.command().isEmpty() ? null : options.command(), options.heroku(),
                options.variables().keySet().stream().sorted().map(key -> setting(key, options.variables().get(key), masked))
                        .toList(), options.dockerfile().isEmpty() ? null : options.dockerfile());
    }

    private static BuildConfig.BuildSetting setting(String key, Variable variable, boolean masked) {
        boolean hidden = masked && Masking.hides(key, variable.text());
        return switch (variable.source()) {
            case VALUE -> new BuildConfig.BuildSetting(key, "build", hidden ? null : variable.text(), hidden, null);
            case SECRET -> new BuildConfig.BuildSetting(key, "build", null, false, variable.text());
            case ROLES -> new BuildConfig.BuildSetting(key, "deployment", null, false, null);
        };
    }
}
