package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.ProcfileRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options about builds in the cloud and Heroku's rules. The deployment remembers all but {@code --no-cache}. */
public final class BuildFlags {

    @Option(names = "--build", description = "Build the folder in the cloud, now and at later deploys (default: only if it "
            + "lacks its libraries or a build).")
    private boolean build;

    @Option(names = "--no-build", description = "Take the folder as it is, and forget --build.")
    private boolean noBuild;

    @Option(names = "--build-command", paramLabel = "COMMAND",
            description = "Build with this shell command instead of a Dockerfile or a recipe. An empty one takes that back.")
    private String command;

    @Option(names = "--build-set", paramLabel = "KEY[=VALUE]",
            description = "A variable for builds; without a value, the roles' setting or secret of that key; may be repeated.")
    private List<String> settings = List.of();

    @Option(names = "--build-secret", paramLabel = "KEY=NAME",
            description = "Give builds that secret of the project; may be repeated.")
    private List<String> secrets = List.of();

    @Option(names = "--build-unset", paramLabel = "KEY", description = "No longer give builds this key; may be repeated.")
    private List<String> unset = List.of();

    @Option(names = "--no-cache", description = "Build without what earlier builds have cached.")
    private boolean noCache;

    @Option(names = "--heroku", description = "Read the Procfile as Heroku does, now and at later deploys: only web starts by "
            + "itself. A folder that is built gets that anyway.")
    private boolean heroku;

    @Option(names = "--no-heroku", description = "Forget --heroku.")
    private boolean noHeroku;

    /** Refuses options that contradict each other. */
    public void check() {
        if (noBuild && (asksForBuild() || noCache)) {
            throw new CliException("give either --no-build or "
                    + (build ? "--build" : noCache ? "--no-cache" : "--build-command"));
        }
        if (heroku && noHeroku) {
            throw new CliException("give either --heroku or --no-heroku");
        }
        if (!secrets.stream().allMatch(secret -> secret.matches("[^=]+=.+"))) {
            throw new CliException("write --build-secret KEY=NAME, where NAME is one that 'lazuli secret list' shows");
        }
    }

    public boolean asksForBuild() {
        return build || command(BuildConfig.NONE).isPresent();
    }

    public boolean declinesBuild() {
        return noBuild;
    }

    boolean asksForHeroku() {
        return heroku;
    }

    boolean declinesHeroku() {
        return noHeroku;
    }

    boolean noCache() {
        return noCache;
    }

    /** A cloud without builds does what the other options ask for anyway. */
    boolean needsSupport() {
        return asksForBuild() || heroku || !settings.isEmpty() || !secrets.isEmpty();
    }

    Optional<String> command(BuildConfig remembered) {
        return Optional.ofNullable(command == null ? remembered.command() : command).filter(text -> !text.isBlank());
    }

    ProcfileRules rules(BuildConfig remembered) {
        return heroku || (remembered.heroku() && !noHeroku) ? ProcfileRules.HEROKU : ProcfileRules.PLAIN;
    }

    /** A build without a flag is remembered too. Otherwise a local 'npm install' would change what the Procfile means. */
    BuildConfigChange change(boolean buildsFolder) {
        return new BuildConfigChange(buildsFolder || noBuild ? buildsFolder : null, command == null ? null : command.strip(),
                heroku || noHeroku ? heroku : null, settings, secrets, unset);
    }

    /** The same options, for another command. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        Map.of("--build", build, "--no-build", noBuild, "--no-cache", noCache, "--heroku", heroku, "--no-heroku", noHeroku)
                .entrySet().stream().filter(Map.Entry::getValue).forEach(flag -> words.add(flag.getKey()));
        Map.of("--build-command", Stream.ofNullable(command).toList(), "--build-set", settings, "--build-secret", secrets,
                "--build-unset", unset).forEach((flag, values) -> values.forEach(value -> words.add(flag + "=" + value)));
        return words;
    }
}
