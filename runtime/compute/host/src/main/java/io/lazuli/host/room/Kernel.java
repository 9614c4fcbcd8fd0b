package io.lazuli.host.room;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Linux' files for processes and cgroups, and its kill. Paths are absolute. Every method blocks. */
interface Kernel {

    Kernel THIS = new Kernel() {
        @Override
        public String read(Path file) throws IOException {
            // A file of /proc/sys answers only the first read, for which Files.readAllBytes asks one byte.
            try (InputStream in = Files.newInputStream(file)) {
                // A process can have any bytes as its name.
                return new String(in.readNBytes(Integer.MAX_VALUE), StandardCharsets.UTF_8);
            }
        }

        @Override
        public void write(Path file, String value) throws IOException {
            Files.writeString(file, value, StandardOpenOption.WRITE);
        }

        @Override
        public boolean exists(Path path) {
            return Files.exists(path);
        }

        @Override
        public List<String> list(Path directory) throws IOException {
            try (Stream<Path> entries = Files.list(directory)) {
                return entries.map(entry -> entry.getFileName().toString()).toList();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }

        @Override
        public void makeGroup(Path directory) throws IOException {
            Files.createDirectory(directory);
        }

        @Override
        public void removeGroup(Path directory) throws IOException {
            Files.deleteIfExists(directory);
        }

        @Override
        public void kill(long pid) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    };

    String read(Path file) throws IOException;

    /** For a file that may be missing, or that of a process which may be gone or hidden. */
    default String readOrEmpty(Path file) {
        try {
            return read(file);
        } catch (IOException missing) {
            return "";
        }
    }

    /** The file must exist. */
    void write(Path file, String value) throws IOException;

    boolean exists(Path path);

    /** The names in a directory. */
    List<String> list(Path directory) throws IOException;

    void makeGroup(Path directory) throws IOException;

    /** Fails while the group has a process or a group in it. */
    void removeGroup(Path directory) throws IOException;

    void kill(long pid);

    /** The number after a line's first word, as in {@code oom_kill 1} and {@code VmRSS: 12 kB}. */
    static OptionalLong number(String lines, String word) {
        for (int at = lines.indexOf(word); at >= 0; at = lines.indexOf(word, at + 1)) {
            int end = lines.indexOf('\n', at);
            String rest = lines.substring(at + word.length(), end < 0 ? lines.length() : end);
            if ((at == 0 || lines.charAt(at - 1) == '\n') && !rest.isEmpty() && Character.isWhitespace(rest.charAt(0))) {
                return parse(rest.strip().split(" ", 2)[0]);
            }
        }
        return OptionalLong.empty();
    }

    /** Empty for anything but a number of 0 or more, such as {@code max} and {@code -1}, which stand for no limit. */
    static OptionalLong parse(String text) {
        try {
            long value = Long.parseLong(text.strip());
            return value < 0 ? OptionalLong.empty() : OptionalLong.of(value);
        } catch (NumberFormatException noNumber) {
            return OptionalLong.empty();
        }
    }
}
