package io.lazuli.database.engine;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a server under bubblewrap. It sees the system's programs and libraries, and its own copy. It keeps the machine's network
 * and process ids, because its clients and {@code pg_ctl} go by those.
 *
 * @param mounts the arguments of bubblewrap that all copies of one installation share
 */
record ServerSandbox(List<String> mounts, Path nodeDirectory) {

    private static final Logger LOG = LoggerFactory.getLogger(ServerSandbox.class);
    private static final List<String> PREFIXES = List.of("/", "/usr", "/usr/local");
    private static final List<String> BELOW_PREFIX = List.of("bin", "sbin", "lib", "lib32", "lib64", "libexec", "share");
    private static final List<String> OF_ETC = List.of("passwd", "group", "nsswitch.conf", "alternatives", "ld.so.cache",
            "hosts", "resolv.conf", "localtime", "locale.alias");

    /** Those of the roles' sandboxes apply. The node's further disks are hidden too. */
    record Settings(String program, List<String> readOnly, List<String> hidden) {

        static Settings read(Config config) {
            SettingsReader keys = new SettingsReader(config).under("lazuli.host.sandbox");
            List<String> disks = new SettingsReader(config).strings("lazuli.node.disks");
            return keys.has("program") ? new Settings(keys.string("program"), keys.strings("read-only"),
                            Stream.concat(keys.strings("hidden").stream(), disks.stream()).toList())
                    : new Settings("bwrap", List.of(), disks);
        }
    }

    /** It tries the sandbox with the installation's own program, and is empty if that does not run in it. */
    static Optional<ServerSandbox> find(Settings settings, ServerUser user, Path postgres, Path nodeDirectory)
            throws IOException, InterruptedException {
        Optional<Path> program = settings.program().contains("/")
                ? Optional.of(Path.of(settings.program())).filter(Files::isExecutable)
                : Installations.systemProgram(settings.program());
        String obstacle = settings.program() + " is not installed";
        if (program.isPresent()) {
            ServerSandbox sandbox =
                    new ServerSandbox(mounts(program.get(), settings, postgres, nodeDirectory), nodeDirectory.toRealPath());
            Child trial = Child.run(sandbox.wrap(user, List.of(), List.of(postgres.toString(), "--version"), "KILL"));
            if (trial.exitCode() == 0) {
                return Optional.of(sandbox);
            }
            obstacle = Programs.quote(trial.tail());
        }
        LOG.warn("the servers of {} run without a sandbox, and can read what their user can: {}", postgres, obstacle);
        return Optional.empty();
    }

    private static List<String> mounts(Path program, Settings settings, Path postgres, Path nodeDirectory) throws IOException {
        List<Path> shown = Stream.of(
                        Stream.concat(PREFIXES.stream().map(Path::of), Stream.of(postgres.getParent().getParent()))
                                .flatMap(prefix -> BELOW_PREFIX.stream().map(prefix::resolve)),
                        OF_ETC.stream().map(Path.of("/etc")::resolve), settings.readOnly().stream().map(Path::of),
                        Stream.of(System.getenv().getOrDefault("LD_LIBRARY_PATH", "").split(":")).map(Path::of))
                .flatMap(paths -> paths).filter(path -> path.isAbsolute() && Files.exists(path)).distinct().toList();
        List<String> arguments = new ArrayList<>(
                List.of(program.toString(), "--unshare-user", "--cap-drop", "ALL", "--die-with-parent", "--dev", "/dev"));
        // The loader finds the libraries of a relocatable installation by this link. /proc itself would show other processes.
        arguments.addAll(List.of("--symlink", postgres.toString(), "/proc/self/exe"));
        shown.forEach(path -> arguments.addAll(List.of("--ro-bind", path.toString(), path.toString())));
        for (Path hidden : Stream.concat(Stream.of(nodeDirectory), settings.hidden().stream().map(Path::of))
                .filter(Files::exists).toList()) {
            Path real = hidden.toRealPath();
            for (Path path : shown) {
                if (real.startsWith(path.toRealPath())) {
                    String inside = path.resolve(path.toRealPath().relativize(real)).toString();
                    arguments.addAll(
                            Files.isDirectory(real) ? List.of("--tmpfs", inside) : List.of("--ro-bind", "/dev/null", inside));
                }
            }
        }
        return List.copyOf(arguments);
    }

    /** The copy's directory is read-only, so a server can change neither its configuration nor what its copy has promised. */
    List<String> mountsOf(CopyFiles files) throws IOException {
        String directory = files.directory.toString();
        List<String> arguments = new ArrayList<>(List.of("--ro-bind", directory, directory, "--chdir", directory));
        for (Path written : List.of(files.data, files.wal)) {
            if (written.equals(files.data) || Files.isSymbolicLink(written)) {
                String path = (Files.isSymbolicLink(written) ? target(written) : written).toString();
                arguments.addAll(List.of("--bind", path, path));
            }
        }
        return arguments;
    }

    /** An operator may keep data on another disk. But a server can make the link of {@code pg_wal} itself. */
    private Path target(Path link) throws IOException {
        Path target = link.toRealPath();
        if (target.startsWith(nodeDirectory) || nodeDirectory.startsWith(target)) {
            throw new IOException(link + " leads to " + target + ", which would show the server other data of its node");
        }
        return target;
    }

    /** Bubblewrap stays as the parent, and passes no signal on. The command gets its death signal when bubblewrap dies. */
    List<String> wrap(ServerUser user, List<String> moreMounts, List<String> command, String deathSignal) {
        return user.wrap(Stream.of(mounts, moreMounts, user.endingWithParent(command, deathSignal)).flatMap(List::stream)
                .toList(), "KILL");
    }
}
