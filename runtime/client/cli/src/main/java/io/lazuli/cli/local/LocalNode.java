package io.lazuli.cli.local;

import com.typesafe.config.ConfigException;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.config.StoreWaits;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.MembersFile;
import io.lazuli.kernel.files.VoterName;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A node of this machine: its directory, its configuration, and the process that runs it, if any. The process is known by
 * {@code node.pid}, which holds the process id and the time at which that process began. It counts only if it works in this
 * very directory: the id may have been given to another process later, and the file may be a copy. Without a sound
 * file, as after {@code lazuli node}, the process is searched for ({@link NodeProcesses#processOf}).
 */
public record LocalNode(Path directory, NodeConf conf) {

    /** The system's own start times are rounded differently from one question to the next. */
    private static final long START_TOLERANCE_MILLIS = 2_000;
    /** As much of the end of a log as is looked at for the reason of a failure. */
    private static final int LOG_TAIL_BYTES = 16 * 1024;

    public String id() {
        return conf.id();
    }

    public Path confFile() {
        return directory.resolve(NodeConf.FILE);
    }

    /** Where the process' standard output and error go; what the node itself logs is in node.log beside it. */
    public Path consoleLog() {
        return directory.resolve("log").resolve("console.log");
    }

    /** Where the node's data are. @throws DataDirectory.MissingDiskException if they are on a disk that is not there */
    Path dataDirectory() throws IOException {
        return DataDirectory.locate(confFile(), conf.dataDirectory());
    }

    Founding.Data data() {
        try {
            return DataDirectory.hasReplicas(dataDirectory()) ? Founding.Data.KEPT : Founding.Data.NONE;
        } catch (DataDirectory.MissingDiskException e) {
            return Founding.Data.MISSING;
        } catch (IOException e) {
            throw new CliException("cannot read the data of " + id() + ": " + e);
        }
    }

    /** Cluster addresses of the members beside itself that this node remembers; none if its disk is not there. */
    List<String> otherMembers() {
        try {
            return MembersFile.read(dataDirectory()).addresses().stream().filter(member -> !member.equals(conf.clusterAddress()))
                    .toList();
        } catch (DataDirectory.MissingDiskException e) {
            return List.of();
        } catch (IOException e) {
            throw new CliException("cannot read the members that " + id() + " remembers: " + e);
        }
    }

    /** What to say if the node is configured with another address than the cloud knows. Empty also if that cannot be told. */
    public Optional<String> moveWarning() {
        String address = conf.endpoints().get("raft");
        try {
            return VoterName.otherThan(MovedAddresses.parse(conf.moved()).nameAt(address), dataDirectory())
                    .map(name -> StoreWaits.moved(id(), List.of(name), address));
        } catch (IOException | ConfigException toldByTheNode) {
            return Optional.empty();
        }
    }

    /** Whether a project had its own network when this node last ran. */
    boolean hasOwnNetworks() {
        try {
            return Files.exists(dataDirectory().resolve(DataDirectory.NETWORKS_FILE));
        } catch (IOException toldByTheNode) {
            return false;
        }
    }

    /** The live process of this node, if there is one. */
    public Optional<ProcessHandle> process() {
        return rememberedProcess().or(() -> NodeProcesses.processOf(this));
    }

    private Optional<ProcessHandle> rememberedProcess() {
        try {
            String[] parts = Files.readString(pidFile()).strip().split(" ");
            long startedAtMillis = Long.parseLong(parts[1]);
            return ProcessHandle.of(Long.parseLong(parts[0]))
                    .filter(Processes::isRunning)
                    .filter(process -> process.info().startInstant()
                            .map(start -> Math.abs(start.toEpochMilli() - startedAtMillis) <= START_TOLERANCE_MILLIS)
                            .orElse(true))
                    .filter(process -> NodeProcesses.worksIn(process, directory));
        } catch (IOException | NumberFormatException | ArrayIndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    void remember(ProcessHandle process) {
        long startedAtMillis = process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        String content = process.pid() + " " + startedAtMillis + "\n";
        try {
            DurableFiles.replace(pidFile(), content);
        } catch (IOException e) {
            if (!overwrite(pidFile(), content)) {
                throw new CliException("cannot write " + pidFile() + ": " + e);
            }
        }
    }

    /** On a disk without any room the file's own block can still be written. */
    private static boolean overwrite(Path file, String content) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.write(StandardCharsets.US_ASCII.encode(content), 0);
            channel.truncate(content.length());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    void forgetProcess() {
        try {
            Files.deleteIfExists(pidFile());
        } catch (IOException e) {
            throw new CliException("cannot delete " + pidFile() + ": " + e);
        }
    }

    /** The last lines that the process wrote since {@code fromOffset} of its console log, at most {@code lines}. */
    List<String> lastLines(long fromOffset, int lines) {
        try (RandomAccessFile log = new RandomAccessFile(consoleLog().toFile(), "r")) {
            long start = Math.max(fromOffset, log.length() - LOG_TAIL_BYTES);
            byte[] bytes = new byte[(int) Math.max(0, log.length() - start)];
            log.seek(start);
            log.readFully(bytes);
            List<String> all = new String(bytes, StandardCharsets.UTF_8).lines().filter(line -> !line.isBlank()).toList();
            return all.subList(Math.max(0, all.size() - lines), all.size());
        } catch (IOException e) {
            return List.of();
        }
    }

    private Path pidFile() {
        return directory.resolve("node.pid");
    }
}
