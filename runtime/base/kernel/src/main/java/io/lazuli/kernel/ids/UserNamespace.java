package io.lazuli.kernel.ids;

import io.lazuli.kernel.files.DurableFiles;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A user namespace whose root is the user of this process. A descriptor holds it, so it needs no process. Blocks. */
public final class UserNamespace implements Closeable {

    /** Where the launcher leaves one. A node hands it on to its next version, so the number must never change. */
    public static final int INHERITED_DESCRIPTOR = 8;

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration REMOVE_TIMEOUT = Duration.ofHours(1);
    private static final Path OWN_PROCESS = Path.of("/proc", Long.toString(ProcessHandle.current().pid()));

    private final Closeable holder;
    private final List<String> enter;
    private final IdMap users;
    private final IdMap groups;

    private UserNamespace(Path descriptor, Closeable holder) throws IOException {
        this.holder = holder;
        this.enter = List.of(SystemTool.require("nsenter", "util-linux"), "--preserve-credentials", "--user=" + descriptor);
        this.users = IdMap.parse(run(TIMEOUT, "cat", "/proc/self/uid_map"));
        this.groups = IdMap.parse(run(TIMEOUT, "cat", "/proc/self/gid_map"));
    }

    public static boolean isInherited() throws IOException {
        return targetOf(OWN_PROCESS.resolve("fd/" + INHERITED_DESCRIPTOR)).startsWith("user:");
    }

    /** The launcher's, or a new one. It fails with the cause and its remedy. */
    public static UserNamespace withSubordinateIds() throws IOException {
        if (isInherited()) {
            return new UserNamespace(OWN_PROCESS.resolve("fd/" + INHERITED_DESCRIPTOR), () -> { });
        }
        IdRights rights = new IdRights(System.getProperty("user.name"), status("Uid"), status("Gid"),
                SubordinateIds.read(SubordinateIds.OF_USERS), SubordinateIds.read(SubordinateIds.OF_GROUPS),
                SystemTool.find("newuidmap").isPresent(), status("NoNewPrivs") != 0);
        Optional<String> problem = rights.problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        try (SystemTool first = startFirstProcess("--user")) {
            map(first.process().pid(), "uid", rights.users());
            map(first.process().pid(), "gid", rights.groups());
            return hold(first);
        }
    }

    /** It has no id but that of this process. */
    public static UserNamespace withOwnId() throws IOException {
        try (SystemTool first = startFirstProcess("--map-root-user")) {
            return hold(first);
        }
    }

    /** Whether this process runs as root. */
    public static boolean isRoot() throws IOException {
        return status("Uid") == 0;
    }

    private static SystemTool startFirstProcess(String option) throws IOException {
        SystemTool first = new SystemTool(
                List.of(SystemTool.require("unshare", "util-linux"), option, "/bin/sh", "-c", "echo; read end"), TIMEOUT);
        if (first.process().getInputStream().read() < 0) {
            try (first) {
                first.finish();
            } catch (IOException e) {
                throw new IOException("no user namespace can be made (" + e.getMessage() + "); allow them as for sandboxes", e);
            }
        }
        return first;
    }

    private static void map(long pid, String kind, IdMap map) throws IOException {
        try {
            if (isRoot()) {
                Files.writeString(Path.of("/proc/" + pid + "/" + kind + "_map"), map.text());
            } else {
                SystemTool.run(Stream.concat(Stream.of(SystemTool.require("new" + kind + "map", "uidmap"), Long.toString(pid)),
                        Stream.of(map.text().split("\\s"))).toList(), TIMEOUT);
            }
        } catch (IOException e) {
            throw new IOException("the ids " + map.subordinate() + " cannot be mapped (" + e.getMessage() + "); in a container,"
                    + " allow SETUID and SETGID, and name ids in /etc/sub" + kind + " that the container has", e);
        }
    }

    /** The JDK does not tell the number of a descriptor, so it is searched for. */
    private static UserNamespace hold(SystemTool first) throws IOException {
        Path file = Path.of("/proc/" + first.process().pid() + "/ns/user");
        String name = Files.readSymbolicLink(file).toString();
        FileInputStream holder = new FileInputStream(file.toFile());
        try {
            for (Path descriptor : DurableFiles.list(OWN_PROCESS.resolve("fd"))) {
                if (targetOf(descriptor).equals(name)) {
                    return new UserNamespace(descriptor, holder);
                }
            }
            throw new IOException("/proc does not show the descriptors of this process");
        } catch (IOException e) {
            holder.close();
            throw e;
        }
    }

    private static String targetOf(Path descriptor) throws IOException {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (NoSuchFileException closed) {
            return "";
        }
    }

    private static long status(String field) throws IOException {
        Path file = OWN_PROCESS.resolve("status");
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return text.lines().filter(line -> line.startsWith(field + ":")).map(line -> Long.parseLong(line.split("\\s+", -1)[1]))
                .findFirst().orElseThrow(() -> new IOException("user namespaces need Linux"));
    }

    public IdMap users() {
        return users;
    }

    public IdMap groups() {
        return groups;
    }

    /** The words that run the command after them as its root. @param options further ones of {@code nsenter} */
    public List<String> enter(String... options) {
        return Stream.of(enter, List.of(options), List.of("--")).flatMap(List::stream).toList();
    }

    /** Runs a command as its root, as {@link SystemTool#run}. */
    public String run(Duration timeout, String... command) throws IOException {
        return SystemTool.run(Stream.concat(enter().stream(), Stream.of(command)).toList(), timeout);
    }

    /** Deletes a tree of any depth and modes, if it exists. It follows no link, not even one that is swapped in meanwhile. */
    public void deleteTree(Path top) throws IOException {
        run(REMOVE_TIMEOUT, "rm", "-rf", "--one-file-system", top.toAbsolutePath().toString());
    }

    @Override
    public void close() throws IOException {
        holder.close();
    }
}
