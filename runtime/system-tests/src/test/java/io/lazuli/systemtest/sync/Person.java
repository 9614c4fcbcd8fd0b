package io.lazuli.systemtest.sync;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/**
 * Works in the folder of a device, and tells the ledger.
 *
 * @param step names the operation in the ledger
 */
record Person(Device device, String step, SplittableRandom random, ContentLedger ledger) {

    /** Without a locale, the test's JVM cannot name other letters than those of ASCII. */
    private static final String LETTER = "UTF-8".equals(System.getProperty("sun.jnu.encoding")) ? "ñ" : "n";
    /** Few names, so that people often meet. */
    private static final List<String> FILES =
            List.of("a.txt", "b.odt", "c", "d.tar.gz", "e f.txt", LETTER + ".md", "50% #1+.txt");
    private static final List<String> FOLDERS = List.of("one", "two", "my things", "a" + LETTER + "o");
    private static final int MAX_DEPTH = 2;
    private static final int MAX_NAME_BYTES = 255;

    static String anyPath(SplittableRandom random) {
        return (random.nextInt(FOLDERS.size()) == 0 ? "" : anyFolder(random) + "/") + FILES.get(random.nextInt(FILES.size()));
    }

    private static String anyFolder(SplittableRandom random) {
        return String.join("/", random.ints(1 + random.nextInt(MAX_DEPTH), 0, FOLDERS.size()).mapToObj(FOLDERS::get).toList());
    }

    private static Optional<String> oneOf(Collection<String> paths, SplittableRandom random) {
        return paths.isEmpty() ? Optional.empty() : paths.stream().skip(random.nextInt(paths.size())).findFirst();
    }

    /** All that changes the folder is done within this. */
    void does(Device.Work work) throws IOException {
        device.whileStopped(work);
    }

    /** One that exists, if there is any. */
    String anyFile() {
        return oneOf(device.names().files().keySet(), random).orElseGet(() -> anyPath(random));
    }

    String largestFile() {
        return device.names().files().keySet().stream()
                .max(Comparator.comparingLong(path -> device.resolve(path).toFile().length())).orElseGet(this::anyFile);
    }

    /** Writes in place. */
    void write(String path, UnaryOperator<byte[]> change) throws IOException {
        Files.write(device.resolve(path), replace(path, change, "writes"));
    }

    /** Only the ctime tells of this. */
    void writeKeepingTime(String path, UnaryOperator<byte[]> change) throws IOException {
        Path file = device.resolve(path);
        FileTime time = Files.exists(file) ? Files.getLastModifiedTime(file) : FileTime.fromMillis(0);
        write(path, change);
        Files.setLastModifiedTime(file, time);
    }

    void saveByRename(String path, UnaryOperator<byte[]> change) throws IOException {
        byte[] content = replace(path, change, "saves");
        Path file = device.resolve(path);
        String name = file.getFileName() + ".new";
        // The name of a conflict copy of conflict copies can leave no room for a suffix.
        Path draft = file.resolveSibling(name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES ? name : "draft.new");
        Files.move(Files.write(draft, content), file, StandardCopyOption.ATOMIC_MOVE);
    }

    void delete(String path) throws IOException {
        destroy(path, "deletes " + path);
        Files.deleteIfExists(device.resolve(path));
    }

    void rename(String from, String to) throws IOException {
        if (Files.exists(device.resolve(from)) && !from.equals(to)) {
            destroy(to, "renames " + from + " over " + to);
            Files.createDirectories(device.resolve(to).getParent());
            Files.move(device.resolve(from), device.resolve(to), StandardCopyOption.ATOMIC_MOVE);
            tell("renames " + from + " to " + to);
        }
    }

    void makeFolder() throws IOException {
        String path = anyFolder(random);
        Files.createDirectories(device.resolve(path));
        tell("makes " + path);
    }

    void renameFolder() throws IOException {
        Optional<String> from = oneOf(device.names().folders(), random);
        String to = anyFolder(random);
        if (from.isPresent() && !Files.exists(device.resolve(to)) && !to.startsWith(from.get() + "/")) {
            Files.createDirectories(device.resolve(to).getParent());
            Files.move(device.resolve(from.get()), device.resolve(to));
            tell("renames the folder " + from.get() + " to " + to);
        }
    }

    void deleteFolder() throws IOException {
        Tree names = device.names();
        Optional<String> folder = oneOf(names.folders(), random);
        if (folder.isPresent()) {
            for (String path : names.files().keySet()) {
                if (path.startsWith(folder.get() + "/")) {
                    delete(path);
                }
            }
            DurableFiles.deleteTree(device.resolve(folder.get()));
            tell("deletes the folder " + folder.get());
        }
    }

    private byte[] replace(String path, UnaryOperator<byte[]> change, String verb) throws IOException {
        byte[] content = change.apply(destroy(path, "overwrites " + path));
        Files.createDirectories(device.resolve(path).getParent());
        ledger.written(device.name(), ContentLedger.hash(content), tell(verb + " " + path));
        return content;
    }

    /** Returns the content that goes, which is empty if there is no such file. */
    private byte[] destroy(String path, String what) throws IOException {
        if (!Files.exists(device.resolve(path))) {
            return new byte[0];
        }
        byte[] old = Files.readAllBytes(device.resolve(path));
        ledger.destroyed(device.name(), ContentLedger.hash(old), tell(what));
        return old;
    }

    private String tell(String what) {
        return ledger.note(step + " " + device.name() + " " + what);
    }
}
