package io.lazuli.cli.deployment;

import io.lazuli.api.fabric.BuildConfig;
import io.lazuli.api.fabric.BuildConfigChange;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.packing.ProcfileRules;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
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

    @Option(names = "--dockerfile", paramLabel = "PATH",
            description = "Build with this file of the folder, such as docker/Dockerfile.prod. An empty one takes that back.")
    private String dockerfile;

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
                    + (build ? "--build" : noCache ? "--no-cache" : namesDockerfile() ? "--dockerfile" : "--build-command"));
        }
        if (namesCommand() && namesDockerfile()) {
            throw new CliException("give either --build-command or --dockerfile");
        }
        if (heroku && noHeroku) {
            throw new CliException("give either --heroku or --no-heroku");
        }
        if (!secrets.stream().allMatch(secret -> secret.matches("[^=]+=.+"))) {
            throw new CliException("write --build-secret KEY=NAME, where NAME is one that 'lazuli secret list' shows");
        }
    }

    public boolean asksForBuild() {
        return build || namesCommand() || namesDockerfile();
    }

    private boolean namesCommand() {
        return command != null && !command.isBlank();
    }

    boolean namesDockerfile() {
        return dockerfile != null && !dockerfile.isBlank();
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
        return Optional.ofNullable(command == null ? remembered.command() : command)
                .filter(text -> !text.isBlank() && !namesDockerfile());
    }

    /** The path from the folder. It and the {@link #command} replace each other. */
    Optional<String> dockerfile(BuildConfig remembered) {
        return Optional.ofNullable(dockerfile == null ? remembered.dockerfile() : dockerfile)
                .filter(text -> !text.isBlank() && !namesCommand()).map(BuildFlags::inFolder);
    }

    private static String inFolder(String given) {
        String path = Stream.of(given.replace(File.separatorChar, '/').split("/", -1)).filter(name -> !name.equals("."))
                .collect(Collectors.joining("/"));
        if (!BuildConfig.staysInFolder(path)) {
            throw new CliException("--dockerfile takes the path of a file from the folder that you deploy, without '..', such as "
                    + "docker/Dockerfile.prod, not '" + Console.plain(given) + "'");
        }
        return path;
    }

    ProcfileRules rules(BuildConfig remembered) {
        return heroku || (remembered.heroku() && !noHeroku) ? ProcfileRules.HEROKU : ProcfileRules.PLAIN;
    }

    /** A build without a flag is remembered too. Otherwise a local 'npm install' would change what the Procfile means. */
    BuildConfigChange change(boolean buildsFolder) {
        return new BuildConfigChange(buildsFolder || noBuild ? buildsFolder : null, command == null ? null : command.strip(),
                heroku || noHeroku ? heroku : null, settings, secrets, unset,
                dockerfile == null ? null : dockerfile(BuildConfig.NONE).orElse(""));
    }

    /** The same options, for another command. */
    public List<String> arguments() {
        List<String> words = new ArrayList<>();
        Map.of("--build", build, "--no-build", noBuild, "--no-cache", noCache, "--heroku", heroku, "--no-heroku", noHeroku)
                .entrySet().stream().filter(Map.Entry::getValue).forEach(flag -> words.add(flag.getKey()));
        Map.of("--build-command", Stream.ofNullable(command).toList(), "--build-set", settings, "--build-secret", secrets,
                "--build-unset", unset, "--dockerfile", Stream.ofNullable(dockerfile).toList())
                .forEach((flag, values) -> values.forEach(value -> words.add(flag + "=" + value)));
        return words;
    }
}
