package io.lazuli.cli.doctor;

import com.typesafe.config.Config;
import io.lazuli.cli.local.NodeCommandLine;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the nodes of this machine, also those whose configuration is broken or lost, and tells which of them run. */
final class NodeSites {

    private static final String CONF = "node.conf";

    private NodeSites() {}

    /** The configuration files in the directory of a cloud, or of one node. */
    static List<Path> confFilesIn(Path directory) {
        Path root = directory.toAbsolutePath().normalize();
        if (Files.exists(root.resolve(CONF))) {
            return List.of(root.resolve(CONF));
        }
        try {
            return DurableFiles.listIfPresent(root).stream()
                    .filter(path -> path.getFileName().toString().matches("node-[1-9][0-9]?"))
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
            inUse = processes.flatMap(process -> NodeCommandLine.confFileOf(process).stream()).toList();
        }
        return confFiles.stream().map(file -> NodeSite.of(
                ConfFile.read(file, defaults, environment),
                inUse.stream().anyMatch(used -> NodeCommandLine.isSameConfFile(used, file)))).toList();
    }
}
