package io.lazuli.cli.doctor;

import com.typesafe.config.Config;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DiskProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the nodes of this machine, also those whose configuration is broken or lost, and tells which of them run. */
final class NodeSites {

    private static final String CONF = "node.conf";
    private static final String CONFIG_OPTION = "--config";
    private static final String NODE_CLASS = "io.lazuli.node.Main";

    private NodeSites() {}

    /** The configuration files in the directory of a cloud, or of one node. */
    static List<Path> confFilesIn(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        if (Files.exists(root.resolve(CONF))) {
            return List.of(root.resolve(CONF));
        }
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(root)) {
            return all.filter(path -> path.getFileName().toString().matches("node-[1-9][0-9]?"))
                    .sorted(Comparator.comparing((Path path) -> path.toString().length()).thenComparing(Path::toString))
                    .map(path -> path.resolve(CONF)).toList();
        } catch (IOException e) {
            throw new CliException("cannot read " + root + ": " + DiskProbe.reason(e));
        }
    }

    static List<NodeSite> read(List<Path> confFiles, Map<String, String> environment) {
        if (confFiles.isEmpty()) {
            return List.of();
        }
        Config defaults = ConfFile.defaults();
        List<Path> inUse;
        // The lock of a data directory would tell it too, but trying it could refuse a node that starts just now.
        try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
            inUse = processes.flatMap(process -> confFileOf(process).stream()).toList();
        }
        return confFiles.stream().map(file -> NodeSite.of(
                ConfFile.read(file, defaults, environment), inUse.stream().anyMatch(used -> isSame(used, file)))).toList();
    }

    private static Optional<Path> confFileOf(ProcessHandle process) {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        List<String> arguments;
        try {
            arguments = List.of(Files.readString(proc.resolve("cmdline")).split("\0"));
        } catch (IOException notLinux) {
            arguments = process.info().arguments().map(List::of).orElse(List.of());
        }
        return arguments.stream().dropWhile(argument -> !argument.equals(NODE_CLASS))
                .flatMap(argument -> Stream.of(argument.split("=", argument.startsWith(CONFIG_OPTION) ? 2 : 1)))
                .dropWhile(argument -> !argument.equals(CONFIG_OPTION)).skip(1).findFirst()
                .map(proc.resolve("cwd")::resolve)
                // The directory was moved while the node ran in it.
                .map(file -> Files.exists(file.getParent()) ? file : proc.resolve("cwd").resolve(file.getFileName()));
    }

    /** The file itself may have been deleted. */
    private static boolean isSame(Path one, Path other) {
        try {
            return one.getFileName().equals(other.getFileName()) && Files.isSameFile(one.getParent(), other.getParent());
        } catch (IOException gone) {
            return false;
        }
    }
}
