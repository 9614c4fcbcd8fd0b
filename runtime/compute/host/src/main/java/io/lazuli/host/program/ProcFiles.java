package io.lazuli.host.program;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads processes and sockets from Linux' {@code /proc}, see proc(5). Any process may end while it is read. Blocks. */
final class ProcFiles {

    /** A listening TCP socket. @param name as in {@link #openFilesOf} */
    record Listener(InetAddress address, int port, String name) {}

    static final Path TCP = Path.of("/proc/net/tcp");

    private static final Path PROC = Path.of("/proc");
    private static final String LISTEN_STATE = " 0A ";
    private static final int ADDRESS_COLUMN = 1;
    private static final int INODE_COLUMN = 9;

    private ProcFiles() {}

    static List<Listener> listeners() throws IOException {
        return listenersIn(TCP);
    }

    /** Those in the network of a process; none if it has ended. */
    static List<Listener> listenersAround(long pid) {
        try {
            return listenersIn(PROC.resolve(pid + "/net/tcp"));
        } catch (IOException gone) {
            return List.of();
        }
    }

    private static List<Listener> listenersIn(Path tcp) throws IOException {
        List<Listener> listeners = new ArrayList<>();
        Path tcp6 = tcp.resolveSibling("tcp6");
        for (Path table : Files.exists(tcp6) ? List.of(tcp, tcp6) : List.of(tcp)) {
            try (BufferedReader rows = Files.newBufferedReader(table)) {
                for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                    if (row.contains(LISTEN_STATE)) {
                        listeners.add(listener(row.strip().split(" +", -1)));
                    }
                }
            }
        }
        return listeners;
    }

    /** An address is printed as 32-bit words in the machine's byte order. */
    private static Listener listener(String[] columns) throws IOException {
        String[] local = columns[ADDRESS_COLUMN].split(":", 2);
        ByteBuffer printed = ByteBuffer.wrap(HexFormat.of().parseHex(local[0]));
        ByteBuffer address = ByteBuffer.allocate(printed.remaining()).order(ByteOrder.nativeOrder());
        while (printed.hasRemaining()) {
            address.putInt(printed.getInt());
        }
        return new Listener(
                InetAddress.getByAddress(address.array()), HexFormat.fromHexDigits(local[1]),
                "socket:[" + columns[INODE_COLUMN] + "]");
    }

    /** The pids in a process group, without zombies: in a container perhaps nobody reaps those. */
    static Set<Long> membersOf(long group) throws IOException {
        Set<Long> members = new HashSet<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path process : processes) {
                if (livesIn(process, group)) {
                    members.add(Long.parseLong(process.getFileName().toString()));
                }
            }
        }
        return members;
    }

    private static boolean livesIn(Path process, long group) {
        try {
            // pid (any name) state parent group ...
            String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", 4);
            return fields.length == 4 && !fields[0].equals("Z") && fields[2].equals(Long.toString(group));
        } catch (IOException gone) {
            return false;
        }
    }

    /** Empty if the kernel hides them, as it does for programs with capabilities or another user. */
    static Optional<Set<String>> openFilesOf(long pid) {
        Set<String> names = new HashSet<>();
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(PROC.resolve(pid + "/fd"))) {
            for (Path descriptor : descriptors) {
                target(descriptor).ifPresent(names::add);
            }
            return Optional.of(names);
        } catch (AccessDeniedException hidden) {
            return Optional.empty();
        } catch (IOException | DirectoryIteratorException gone) {
            return Optional.of(names);
        }
    }

    private static Optional<String> target(Path descriptor) throws IOException {
        try {
            return Optional.of(Files.readSymbolicLink(descriptor).toString());
        } catch (NoSuchFileException closed) {
            return Optional.empty();
        }
    }
}
