package io.lazuli.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Changes some files of a jar. Entries keep their order, times and modes, and other files are not compressed again. */
public final class JarPatch {

    private static final int MODE_OF_FILE = 0100644;
    private static final int MODE_OF_FOLDER = 040755;

    private JarPatch() {}

    /**
     * Replaces the jar at once. Entries of folders come and go with their files.
     *
     * @param removed the files that go, unless they are written
     * @param written contents by name. New files come last, with the time of the first entry
     */
    public static void apply(Path jar, Set<String> removed, Map<String, byte[]> written) throws IOException {
        Path patched = jar.resolveSibling(jar.getFileName() + "." + ProcessHandle.current().pid());
        try {
            try (ZipFile in = ZipFile.builder().setPath(jar).get();
                    ZipArchiveOutputStream out = new ZipArchiveOutputStream(patched)) {
                copy(in, out, removed, written);
            }
            Files.move(patched, jar, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(patched);
        }
    }

    private static void copy(ZipFile in, ZipArchiveOutputStream out, Set<String> removed, Map<String, byte[]> written)
            throws IOException {
        List<ZipArchiveEntry> entries = Collections.list(in.getEntries());
        Set<String> mayGo = withFolders(removed.stream());
        Set<String> wanted = withFolders(Stream.concat(written.keySet().stream(),
                entries.stream().map(ZipArchiveEntry::getName).filter(name -> !mayGo.contains(name))));
        for (ZipArchiveEntry entry : entries) {
            boolean stays = wanted.remove(entry.getName());
            if (written.containsKey(entry.getName())) {
                write(out, entry.getName(), entry.getTime(), entry.getUnixMode(), written.get(entry.getName()));
            } else if (stays) {
                out.addRawArchiveEntry(entry, in.getRawInputStream(entry));
            }
        }
        for (String name : wanted) {
            write(out, name, entries.getFirst().getTime(), name.endsWith("/") ? MODE_OF_FOLDER : MODE_OF_FILE,
                    written.getOrDefault(name, new byte[0]));
        }
    }

    private static void write(ZipArchiveOutputStream out, String name, long timeMillis, int mode, byte[] content)
            throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        entry.setMethod(entry.isDirectory() ? ZipEntry.STORED : ZipEntry.DEFLATED);
        entry.setTime(timeMillis);
        entry.setUnixMode(mode);
        entry.setSize(content.length);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }

    private static Set<String> withFolders(Stream<String> names) {
        Set<String> all = new TreeSet<>();
        names.forEach(name -> {
            all.add(name);
            for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                all.add(name.substring(0, slash + 1));
            }
        });
        return all;
    }
}
