package io.lazuli.database.engine;

import io.lazuli.kernel.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the processes of one copy, whoever has started them. It never reads {@code postmaster.pid}: in a copied directory that
 * file names the original's server. A process is known by its working directory, or by a tag in its title.
 */
final class CopyProcesses {

    private static final Logger LOG = LoggerFactory.getLogger(CopyProcesses.class);
    private static final Path PROC = Path.of("/proc");
    private static final Pattern PROGRAM = Pattern.compile("\\b(postgres|initdb|pg_basebackup|pg_rewind|pg_amcheck)\\b");
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private final CopyFiles files;
    private final String tag;

    CopyProcesses(NodeId node, CopyFiles files) {
        this.files = files;
        UUID hash = UUID.nameUUIDFromBytes((node + " " + files.directory).getBytes(StandardCharsets.UTF_8));
        tag = "lazuli-" + HexFormat.of().toHexDigits(hash.getLeastSignificantBits());
    }

    /** It finds a process whose working directory is deleted or hidden, as it is from root in a container. */
    String tag() {
        return tag;
    }

    void killAll() throws IOException, InterruptedException {
        Deadline deadline = new Deadline(EXIT_TIMEOUT);
        for (List<ProcessHandle> found = find(); !found.isEmpty(); found = find()) {
            found.forEach(ProcessHandle::destroyForcibly);
            do {
                deadline.pauseOrFail("the processes " + found + " of " + files.directory + " have not ended");
            } while (found.stream().anyMatch(CopyProcesses::holdsResources));
        }
    }

    private List<ProcessHandle> find() throws IOException, InterruptedException {
        if (Files.exists(PROC.resolve("self/comm"))) {
            return ProcessHandle.allProcesses().filter(this::belongsHere).toList();
        }
        List<ProcessHandle> found = Collections.synchronizedList(new ArrayList<>());
        Child.run(List.of("ps", "-axww", "-o", "pid=", "-o", "command="), line -> {
            if (line.contains(tag) && PROGRAM.matcher(line).find()) {
                ProcessHandle.of(Long.parseLong(line.strip().split(" ", 2)[0])).ifPresent(found::add);
            }
        });
        return List.copyOf(found);
    }

    private boolean belongsHere(ProcessHandle process) {
        if (!PROGRAM.matcher(read(process, "comm").strip()).matches()) {
            return false;
        }
        Path workingDirectory = PROC.resolve(process.pid() + "/cwd");
        try {
            return read(process, "cmdline").contains(tag) || Files.isSameFile(workingDirectory, files.directory)
                    || Files.isSameFile(workingDirectory, files.data);
        } catch (IOException goneOrHidden) {
            LOG.trace("cannot compare {}", workingDirectory, goneOrHidden);
            return false;
        }
    }

    /** A zombie has given up its port and shared memory. Its parent may never collect it. */
    private static boolean holdsResources(ProcessHandle process) {
        return process.isAlive() && !read(process, "stat").contains(") Z ");
    }

    private static String read(ProcessHandle process, String name) {
        try {
            return Files.readString(PROC.resolve(process.pid() + "/" + name), StandardCharsets.ISO_8859_1);
        } catch (IOException goneOrHidden) {
            LOG.trace("cannot read the {} of process {}", name, process.pid(), goneOrHidden);
            return "";
        }
    }
}
