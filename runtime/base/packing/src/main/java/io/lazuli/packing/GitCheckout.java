package io.lazuli.packing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the program {@code git} knows of a folder in a repository. Methods block. The repository's configuration may be a
 * stranger's, so git must start no program that it names.
 *
 * @param top of the working tree
 */
record GitCheckout(Path top, Path folder, Map<String, String> environment) {

    static final String DIRECTORY = ".git";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    /** A hook has these for its own repository. */
    private static final List<String> OF_HOOK = List.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR");
    private static final String SUBMODULE_MODE = "160000 ";
    /** A clone can hold a bare repository as tracked files, with a configuration of its own. */
    private static final List<String> COMMAND = List.of("git", "--no-optional-locks", "-c", "core.fsmonitor=",
            "-c", "core.hooksPath=/dev/null", "-c", "safe.bareRepository=explicit");
    /** A partial clone would fetch the objects that it lacks. */
    private static final Map<String, String> OFFLINE = Map.of("GIT_NO_LAZY_FETCH", "1", "GIT_ALLOW_PROTOCOL", "no_protocol");

    /** @param folder a real path */
    static Optional<GitCheckout> around(Path folder, Map<String, String> environment) {
        return Stream.iterate(folder, Objects::nonNull, Path::getParent).filter(above -> Files.exists(above.resolve(DIRECTORY)))
                .findFirst().map(top -> new GitCheckout(top, folder, environment));
    }

    /** Tells for each tracked path below the folder, from the top, whether it is a submodule. Empty if git fails. */
    Optional<NavigableMap<String, Boolean>> tracked() throws IOException {
        return git("ls-files", "-z", "--stage", "--full-name").map(listed -> Stream.of(listed.split("\0"))
                .filter(line -> !line.isEmpty()).collect(Collectors.toMap(line -> line.substring(line.indexOf('\t') + 1),
                        line -> line.startsWith(SUBMODULE_MODE), Boolean::logicalOr, TreeMap::new)));
    }

    /** The files with patterns for the whole repository. A later one goes before an earlier one. */
    List<Path> excludeFiles() throws IOException {
        Optional<String> global = git("config", "--path", "core.excludesFile").map(String::strip)
                .or(() -> variable("XDG_CONFIG_HOME").map(config -> config + "/git/ignore"))
                .or(() -> variable("HOME").map(home -> home + "/.config/git/ignore"));
        Path own = git("rev-parse", "--git-path", "info/exclude").map(path -> folder.resolve(pathOf(path.strip())))
                .orElse(top.resolve(DIRECTORY + "/info/exclude"));
        return Stream.concat(global.map(GitCheckout::pathOf).map(top::resolve).stream(), Stream.of(own)).toList();
    }

    /** Works in every locale. */
    static Path pathOf(String text) {
        return text.chars().allMatch(c -> c <= Byte.MAX_VALUE) ? Path.of(text) : RawNames.toPath(RawNames.ofText(text));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    boolean ignoresCase() throws IOException {
        return git("config", "--bool", "core.ignoreCase").orElse("").strip().equals("true");
    }

    /** Empty if the repository has no commit, or tracks nothing of the folder. */
    Optional<SourceFolder.Commit> commit() throws IOException {
        Optional<String> id = git("rev-parse", "--verify", "HEAD");
        if (id.isEmpty() || tracked().map(Map::isEmpty).orElse(true)) {
            return Optional.empty();
        }
        return Optional.of(new SourceFolder.Commit(id.get().strip(), !isSurelyClean()));
    }

    /** It compares without filters, which are commands, and does not enter submodules, which have filters of their own. */
    private boolean isSurelyClean() throws IOException {
        Optional<List<String>> filterKeys = git("config", "--list", "--name-only", "-z")
                .map(keys -> Stream.of(keys.split("\0")).filter(key -> key.startsWith("filter.")).toList());
        // The option -c cannot name every key.
        if (filterKeys.isEmpty() || !filterKeys.get().stream().allMatch(key -> key.matches("[\\w.-]+"))) {
            return false;
        }
        return git(Stream.concat(filterKeys.get().stream().flatMap(key -> Stream.of("-c", key + "=")),
                Stream.of("status", "--porcelain", "--untracked-files=normal", "--ignore-submodules=dirty", "--", "."))
                .toArray(String[]::new)).filter(String::isEmpty).isPresent();
    }

    /** Returns its output; empty if it is not installed or refuses. */
    private Optional<String> git(String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(COMMAND.stream(), Stream.of(words)).toList())
                .directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().putAll(environment);
        builder.environment().putAll(OFFLINE);
        OF_HOOK.forEach(builder.environment()::remove);
        Process git;
        try {
            git = builder.start();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
        CompletableFuture<Process> ended = git.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        ended.exceptionally(late -> git.destroyForcibly());
        try (InputStream output = git.getInputStream()) {
            git.getOutputStream().close();
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            return ended.join().exitValue() == 0 ? Optional.of(text) : Optional.empty();
        } catch (CompletionException e) {
            throw new IOException("git did not end within " + TIMEOUT.toSeconds() + " s", e);
        }
    }
}
