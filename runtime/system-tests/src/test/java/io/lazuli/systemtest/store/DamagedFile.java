package io.lazuli.systemtest.store;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** A file of a node's directory that a test has damaged. It is changed in place, so its hard links are damaged too. */
final class DamagedFile {

    /** What happens to a file. */
    enum Damage { CHANGE, TRUNCATE, ZERO, DELETE }

    /** @param kind a path below the node's directory in which {@code N} stands for numbers */
    record Case(String kind, Damage damage) {

        /** Files of different parts cannot stand in for each other, so one start can try them together. */
        String part() {
            boolean holdsNoData = kind.matches(".*/(LOG|LOCK|OPTIONS|IDENTITY)[^/]*");
            return holdsNoData ? kind : kind.contains("/") ? kind.substring(0, kind.indexOf('/')) : "";
        }

        @Override
        public String toString() {
            return kind + " " + damage.name().toLowerCase(Locale.ROOT);
        }
    }

    private final Case what;
    private final Path file;
    private final Path relative;
    private final byte[] content;
    private final List<Path> hardLinks;

    private DamagedFile(Case what, Path data, Path file, byte[] content) throws IOException {
        this.what = what;
        this.file = file;
        this.relative = data.relativize(file);
        this.content = content;
        this.hardLinks = hardLinks(data, file);
    }

    /** Rows and their snapshot share table files. */
    private static List<Path> hardLinks(Path data, Path file) throws IOException {
        List<Path> links = new ArrayList<>();
        for (Path other : files(data)) {
            try {
                if (other.endsWith(file.getFileName()) && Files.isSameFile(other, file)) {
                    links.add(other);
                }
            } catch (NoSuchFileException e) {
                System.out.println("no hard link, since it is gone: " + e.getFile());
            }
        }
        return links;
    }

    /** Each damage of each kind of file that is in the directory now and matches the pattern. */
    static List<Case> cases(Path data, String pattern) throws IOException {
        return files(data).stream().map(file -> kind(data, file)).distinct().filter(kind -> kind.matches(pattern))
                .flatMap(kind -> Stream.of(Damage.values()).map(damage -> new Case(kind, damage))).toList();
    }

    /** The first case of each part. */
    static List<Case> independent(List<Case> cases) {
        Set<String> parts = new HashSet<>();
        return cases.stream().filter(one -> parts.add(one.part())).toList();
    }

    /** Damages one file for each case. A case is left out if there is no such file now. */
    static List<DamagedFile> inflict(Path data, List<Case> cases, Random random) throws IOException {
        List<DamagedFile> damaged = new ArrayList<>();
        for (Case one : cases) {
            List<Path> files = files(data, one.kind());
            if (!files.isEmpty()) {
                Path file = files.get(random.nextInt(files.size()));
                damaged.add(inflict(data, file, one.damage(), random.nextInt((int) Math.max(1, Files.size(file)))));
            }
        }
        return damaged;
    }

    /** @param at the byte that is changed, or the first one that is cut off; an empty file that is changed gets a byte */
    static DamagedFile inflict(Path data, Path file, Damage damage, long at) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            switch (damage) {
                case CHANGE -> {
                    open.seek(at);
                    int old = open.read();
                    open.seek(at);
                    open.write(old ^ 1);
                }
                case TRUNCATE -> open.setLength(at);
                case ZERO -> {
                    long sizeBytes = open.length();
                    open.setLength(0);
                    open.setLength(sizeBytes);
                }
                case DELETE -> Files.delete(file);
            }
        }
        DamagedFile damaged = new DamagedFile(new Case(kind(data, file), damage), data, file, table(file));
        System.out.println("damaged: " + file + ", " + damage + " at " + at);
        return damaged;
    }

    static List<Path> files(Path data, String kind) throws IOException {
        return files(data).stream().filter(file -> kind(data, file).equals(kind)).toList();
    }

    /** A node that runs may delete files meanwhile. */
    private static List<Path> files(Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                files.addAll(Files.isDirectory(entry) ? files(entry) : List.of(entry));
            }
        } catch (NoSuchFileException e) {
            return List.of();
        }
        return files;
    }

    private static String kind(Path data, Path file) {
        return data.relativize(file).toString().replaceAll("[0-9a-f]{8,}|\\d+", "N");
    }

    /** The bytes of a table of RocksDB; null for other files, and if it is gone. */
    private static byte[] table(Path file) throws IOException {
        try {
            return file.toString().endsWith(".sst") ? Files.readAllBytes(file) : null;
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    Case what() {
        return what;
    }

    /** Whether it is a table that is still damaged. Only the scrubber may find that, some time after the start. */
    boolean lingers() throws IOException {
        return content != null && Arrays.equals(content, table(file));
    }

    /** Of a database, the directory counts too: nobody knows the name of a file that is lost. So does a hard link. */
    boolean isNamedIn(String text) {
        boolean ofDatabase = relative.getNameCount() > 3 || (relative.startsWith("chunks") && relative.getNameCount() > 2);
        return text.contains((ofDatabase ? relative.getParent() : relative).toString())
                || hardLinks.stream().anyMatch(link -> text.contains(link.toString()));
    }

    @Override
    public String toString() {
        return file + " (" + what.damage() + ")";
    }
}
