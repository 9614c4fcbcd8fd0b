package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.dynatrace.hash4j.hashing.Hashing;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Describes and changes directories, without the engine where the JDK can. */
final class Trees {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "%FF%FE", "%C3%A4%20%25%0A", "%E9" + "n".repeat(120));
    private static final int[] LENGTHS = {0, 1, 4095, 4096, 4097, 20_000, 131_072, 140_000};

    private Trees() {}

    /** One line for each entry, with all that a snapshot keeps. */
    static List<String> describe(Path top) throws IOException {
        List<String> lines = new ArrayList<>();
        Map<Object, Integer> firstNames = new HashMap<>();
        for (Path path : all(top)) {
            Map<String, Object> stat = Files.readAttributes(path, "unix:mode,ino,lastModifiedTime", LinkOption.NOFOLLOW_LINKS);
            int mode = (int) stat.get("mode");
            Object content = switch (Modes.type(mode)) {
                case Modes.FILE -> Hashing.komihash5_0().hashBytesToLong(Files.readAllBytes(path));
                case Modes.LINK -> Files.readSymbolicLink(path).hashCode();
                default -> "";
            };
            // The hash code of a path covers its bytes, which its text may lose.
            lines.add(List.of(top.relativize(path), top.relativize(path).hashCode(), Integer.toOctalString(mode), content,
                    stat.get("lastModifiedTime"), firstNames.computeIfAbsent(stat.get("ino"), first -> lines.size()),
                    TestAttributes.describe(path)).toString());
        }
        return lines;
    }

    static void assertSame(List<String> expected, Path top) throws IOException {
        List<String> actual = describe(top);
        assertEquals(expected.stream().filter(line -> !actual.contains(line)).toList(),
                actual.stream().filter(line -> !expected.contains(line)).toList());
    }

    static List<Path> all(Path top) throws IOException {
        try (Stream<Path> paths = Files.walk(top)) {
            return paths.sorted().toList();
        }
    }

    static void changeAtRandom(Path top, Random random, boolean makesHardLinks) throws IOException {
        List<Path> all = all(top);
        Path any = pick(all, random);
        Path name = Path.of(URI.create("file:///" + pick(NAMES, random))).getFileName();
        Path other = pick(all.stream().filter(Trees::isDirectory).toList(), random).resolve(name);
        boolean isFree = !all.contains(other);
        boolean isFile = Files.isRegularFile(any, LinkOption.NOFOLLOW_LINKS);
        int length = LENGTHS[random.nextInt(LENGTHS.length)];
        int choice = random.nextInt(24);
        if (choice < 3 && isFree) {
            Files.write(other, bytes(random, length));
        } else if (choice < 5 && isFree && other.getNameCount() < top.getNameCount() + 5) {
            Files.createDirectory(other);
        } else if (choice == 5 && isFree) {
            Files.createSymbolicLink(other, name);
        } else if (choice == 6 && isFree && !isDirectory(any) && makesHardLinks) {
            Files.createLink(other, any);
        } else if (choice == 7 && isFree) {
            Files.move(createPipe(top.resolve("new")), other);
        } else if (choice < 11 && !other.startsWith(any) && (isFree || (!isDirectory(any) && !isDirectory(other)))) {
            Files.move(any, other, StandardCopyOption.ATOMIC_MOVE);
        } else if (choice < 13 && !any.equals(top) && all.size() > 25) {
            for (Path path : all(any).reversed()) {
                Files.delete(path);
            }
        } else if (choice == 13 && !Files.isSymbolicLink(any)) {
            setMode(any, 0700 | random.nextInt(02000));
        } else if (choice == 14 && isFile) {
            try (FileChannel file = FileChannel.open(any, StandardOpenOption.WRITE)) {
                file.truncate(length);
            }
        } else if (choice >= 20) {
            TestAttributes.changeAtRandom(any, random);
        } else if (isFile) {
            FileTime mtime = Files.getLastModifiedTime(any);
            write(any, random.nextInt(1 << random.nextInt(19)), choice == 15 ? new byte[length] : bytes(random, length));
            Files.setLastModifiedTime(any, mtime);
        }
    }

    static Path createPipe(Path path) throws IOException {
        Descriptor.PATHS.createPipe(Descriptor.nameOf(path));
        setMode(path, 0640);
        return path;
    }

    static void setMode(Path path, int mode) throws IOException {
        Files.setAttribute(path, "unix:mode", mode);
    }

    static int modeOf(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode") & Modes.PERMISSIONS;
    }

    static void write(Path path, long position, byte[] bytes) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.CREATE)) {
            file.write(ByteBuffer.wrap(bytes), position);
        }
    }

    static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(random.nextLong()).nextBytes(bytes);
        return bytes;
    }

    static <T> T pick(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static boolean isDirectory(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }
}
