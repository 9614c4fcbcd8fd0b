package io.lazuli.host.container;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.session.SessionEntry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Leads beside the shell of a container, where {@code runc exec} starts the command and passes its streams on. */
final class ContainerEntry implements SessionEntry {

    private final ProcessHandle containerShell;
    private final String containerId;
    private final String processJson;
    private final List<String> prefix;
    /** On a tmpfs, so a session also starts when the disk is full. */
    private final String pidFile = ContainerFiles.STAGE + "/" + UUID.randomUUID();
    private final String logFile = pidFile + ".log";

    ContainerEntry(ProcessHandle containerShell, String containerId, String processJson) throws IOException {
        this.containerShell = containerShell;
        this.containerId = containerId;
        this.processJson = processJson;
        this.prefix = Stream.concat(IdSpace.get().enter().stream(), Stream.of("setpriv", "--no-new-privs",
                "nsenter", "--target", Long.toString(containerShell.pid()), "--mount", "--pid", "--net", "setsid")).toList();
    }

    @Override
    public List<String> prefix() {
        return prefix;
    }

    /** The JSON has one line. */
    @Override
    public String script() throws IOException {
        if (!containerShell.isAlive()) {
            throw new IOException("the container has ended");
        }
        return "umask 022; export PATH=$PATH:/usr/sbin:/sbin\nexec " + Container.RUNC + "--log " + logFile
                + " exec --process /proc/self/fd/3 --pid-file " + pidFile + " " + containerId + " 3<<'END'\n" + processJson
                + "\nEND\n";
    }

    @Override
    public boolean hasStarted() {
        return Files.exists(outside(pidFile));
    }

    @Override
    public Optional<ProcessHandle> command(ProcessHandle runc) throws IOException {
        String pid = Files.readString(outside(pidFile)).strip();
        return runc.children().filter(child -> ProcessStatus.of(child).hasOuterPid(pid)).findAny();
    }

    @Override
    public String explain(String errors) throws IOException {
        return SessionEntry.super.explain(Files.exists(outside(logFile))
                ? ContainerErrors.plain(new String(Files.readAllBytes(outside(logFile)), StandardCharsets.UTF_8)) : errors);
    }

    private Path outside(String file) {
        return ContainerShell.outside(containerShell, file);
    }

    @Override
    public void close() throws IOException {
        for (Path file : List.of(outside(pidFile), outside(logFile))) {
            if (Files.exists(file)) {
                Files.deleteIfExists(file);
            }
        }
    }
}
