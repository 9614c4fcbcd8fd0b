package io.lazuli.cli.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Recognises a node by the command line of its process, whoever has started it. */
public final class NodeCommandLine {

    static final String NODE_CLASS = "io.lazuli.node.Main";

    private static final String CONFIG_OPTION = "--config";

    private NodeCommandLine() {}

    /** The configuration file of the node; empty if the process is no node. The path may lead through {@code /proc}. */
    public static Optional<Path> confFileOf(ProcessHandle process) {
        Path workingDirectory = Path.of("/proc", Long.toString(process.pid()), "cwd");
        try {
            return arguments(process).stream().dropWhile(argument -> !argument.equals(NODE_CLASS))
                    .flatMap(argument -> Stream.of(argument.split("=", argument.startsWith(CONFIG_OPTION) ? 2 : 1)))
                    .dropWhile(argument -> !argument.equals(CONFIG_OPTION)).skip(1).findFirst()
                    .map(workingDirectory::resolve)
                    .filter(file -> file.getParent() != null)
                    // The directory was moved while the node ran in it.
                    .map(file -> Files.exists(file.getParent()) ? file : workingDirectory.resolve(file.getFileName()));
        } catch (InvalidPathException ofAnotherCharset) {
            return Optional.empty();
        }
    }

    /** Whether both name the same file, which may have been deleted. */
    public static boolean isSameConfFile(Path one, Path other) {
        try {
            return one.getFileName().equals(other.getFileName()) && Files.isSameFile(one.getParent(), other.getParent());
        } catch (IOException gone) {
            return false;
        }
    }

    /** The JDK gives up on command lines of more than a page. */
    public static List<String> arguments(ProcessHandle process) {
        try {
            return List.of(Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline")).split("\0"));
        } catch (IOException unknown) {
            return process.info().arguments().map(List::of).orElse(List.of());
        }
    }
}
