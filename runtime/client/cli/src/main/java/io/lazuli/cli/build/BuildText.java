package io.lazuli.cli.build;

import io.lazuli.api.build.BuildApi;
import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Table;
import io.lazuli.kernel.config.Redactor;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Builds and their options, for people. */
public final class BuildText {

    private BuildText() {}

    /** Keeps the suffix {@code -dirty}. */
    public static String shortCommit(String commit) {
        return Objects.toString(commit, "").replaceFirst("^(\\p{XDigit}{10})\\p{XDigit}+", "$1");
    }

    static String list(List<BuildApi.Build> builds, long nowMillis) {
        Table table = new Table("DEPLOYMENT", "BUILD", "STATE", "RECIPE", "COMMIT", "TIME", "TOOK", "NODE", "BY", "REASON");
        builds.forEach(build -> table.row(build.deployment(), build.number(), build.state(), build.recipe(),
                shortCommit(build.commit()), ServiceCall.time(build.createdAtMillis()), took(build, nowMillis), build.node(),
                build.startedBy(), build.reason()));
        return builds.isEmpty() ? "No builds. 'lazuli deploy FOLDER --build' starts one." : table.toString();
    }

    private static String took(BuildApi.Build build, long nowMillis) {
        return build.startedAtMillis() == null ? ""
                : Age.of(Objects.requireNonNullElse(build.endedAtMillis(), nowMillis) - build.startedAtMillis());
    }

    /** What follows the word "build". */
    static String outcome(BuildApi.Build build) {
        return Console.plain(build.number() + " of " + build.deployment() + switch (build.state()) {
            case "Succeeded" -> " has succeeded in " + took(build, 0);
            case "Failed" -> " has failed";
            default -> (build.hasEnded() ? " was " : " is ") + build.state().toLowerCase(Locale.ROOT);
        } + (build.reason().isEmpty() ? "" : ": " + build.reason()));
    }

    public static String config(BuildConfig config) {
        Table table = new Table("KEPT FOR THE NEXT DEPLOY", "VALUE").row(config.build() ? "--build" : "--no-build");
        if (config.command() != null) {
            table.row("--build-command", config.command());
        }
        if (config.dockerfile() != null) {
            table.row("--dockerfile", config.dockerfile());
        }
        if (config.heroku()) {
            table.row("--heroku");
        }
        config.settings().forEach(setting ->
                table.row((setting.secret() == null ? "--build-set " : "--build-secret ") + setting.key(), value(setting)));
        return table.toString();
    }

    private static String value(BuildConfig.BuildSetting setting) {
        if (setting.secret() != null) {
            return "[secret " + setting.secret() + "]";
        }
        return setting.masked() ? Redactor.HIDDEN : Objects.toString(setting.value(), "[that of the roles]");
    }
}
