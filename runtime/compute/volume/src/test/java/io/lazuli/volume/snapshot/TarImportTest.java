package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.volume.snapshot.tar.TarEntry;
import io.lazuli.volume.snapshot.tar.TarReader;
import io.lazuli.volume.snapshot.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class TarImportTest extends VolumeFixture {

    private static final long MAX_BYTES = 1 << 30;

    @Test
    void anExportIsImportedWithoutLoss() throws IOException {
        changeAtRandom(150);
        capture();
        byte[] tar = export("");
        base = Optional.empty();
        trackedCopy.restore(packs, store("", tar));
        Trees.assertSame(Trees.describe(data), copy);
        assertArrayEquals(tar, export(""));
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    void gnuTarReadsExportsAndWritesImports() throws Exception {
        changeAtRandom(200);
        // GNU tar finds no hard links of pipes.
        for (Path path : Trees.all(data)) {
            if ((boolean) Files.getAttribute(path, "isOther", LinkOption.NOFOLLOW_LINKS)) {
                Files.delete(path);
            }
        }
        Trees.createPipe(data.resolve("pipe"));
        Files.createLink(data.resolve("second"), writeFile("f".repeat(200), 10));
        capture();
        Path archive = Files.write(temp.resolve("archive"), export(""));
        tar(copy, "--no-same-owner", "-xpf", archive.toString());
        Trees.assertSame(Trees.describe(data), copy);

        for (String format : List.of("pax", "gnu")) {
            tar(data, "--format=" + format, "-cf", archive.toString(), ".");
            base = Optional.empty();
            trackedCopy.restore(packs, store("", Files.readAllBytes(archive)));
            Trees.assertSame(Trees.describe(data).stream()
                    .map(line -> format.equals("gnu") ? line.replaceAll("\\.\\d+Z", "Z") : line).toList(), copy);
        }
    }

    @Test
    void entriesAreLaidOverTheBaseBelowThePath() throws IOException {
        byte[] content = Files.readAllBytes(writeFile("a/file", 5000));
        writeFile("b/kept", 1);
        writeFile("b/file", 1);
        capture();
        store("b", export("a"));
        assertEquals(15_001, store("c/%FF", export("a/file")).lengthBytes());
        assertArrayEquals(content, stored("b/file"));
        assertArrayEquals(content, stored("c/%FF/file"));
        assertThrows(IllegalArgumentException.class,
                () -> TarImport.store(packs, base, "d", new ByteArrayInputStream(export("a")), 20_000, false));
    }

    @Test
    void aLargeDirectoryIsListedInPagesAndSharesItsUnchangedParts() throws IOException {
        List<String> names = Stream.iterate(10_000, i -> i + 1).limit(10_000).map(Object::toString).toList();
        store("", archive(names.stream().map(name -> entry(name, TarEntry.FILE, "")).toList()));
        assertEquals(names.subList(5001, 5701),
                reader().list("", "15000", 700).stream().map(SnapshotReader.Entry::name).toList());
        assertEquals(Optional.empty(), reader().find("15000x"));

        long before = packs.putBytes.get();
        store("", archive(List.of(entry("15000x", TarEntry.LINK, "10%"))));
        assertTrue(packs.putBytes.get() - before < before / 10);
        assertEquals("10%25", reader().find("15000x").orElseThrow().linkTarget());
    }

    @Test
    void entriesThatLeadOutsideAreRefused() {
        for (TarEntry bad : List.of(entry("../a", TarEntry.FILE, ""), entry("/a", TarEntry.FILE, ""),
                entry("link/a", TarEntry.FILE, ""), entry("a", TarEntry.HARD_LINK, "../b"), entry("a", TarEntry.HARD_LINK, "."),
                entry("a", TarEntry.HARD_LINK, "link/b"), entry(".", TarEntry.LINK, "a"), entry("a", TarEntry.LINK, ""),
                entry("n".repeat(256), TarEntry.FILE, ""), entry("d/".repeat(300), TarEntry.DIRECTORY, ""))) {
            byte[] tar = archive(List.of(entry("link", TarEntry.LINK, ".."), bad));
            assertThrows(IllegalArgumentException.class, () -> store("", tar));
        }
    }

    @Test
    void hugeAndGlobalPathsAreRefused() {
        byte[] huge = archive(List.of(entry("./".repeat(40_000) + "a", TarEntry.FILE, "")));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> store("", huge)).getMessage().contains("longer than"));

        byte[] global = Arrays.copyOf(TarWriter.header(new TarEntry(Names.unescape("g"), 'g', 0, 0, 9, Names.NONE)), 2048);
        System.arraycopy("9 path=a\n".getBytes(StandardCharsets.UTF_8), 0, global, 512, 9);
        assertTrue(assertThrows(IllegalArgumentException.class, () -> store("", global)).getMessage().contains("global"));
    }

    @Test
    void aCutArchiveIsRefusedAndAChangedOneIsRefusedOrSound() throws IOException {
        Files.createLink(data.resolve("second"), writeFile("d/" + "f".repeat(200), 10));
        capture();
        byte[] tar = export("");
        for (int length = 0; length < tar.length; length += 256) {
            byte[] cut = Arrays.copyOf(tar, length);
            assertThrows(IllegalArgumentException.class, () -> store("", cut));
        }
        for (int round = 0; round < LongForm.choose(200, 5000); round++) {
            byte[] changed = tar.clone();
            changed[random.nextInt(tar.length / 512) * 512 + random.nextInt(1 << random.nextInt(9))] = (byte) random.nextInt();
            try {
                base = Optional.empty();
                store("", changed);
                reader().verify();
            } catch (IllegalArgumentException e) {
                assertEquals(IllegalArgumentException.class, e.getClass());
            }
        }
    }

    @Test
    void anImageGetsTheOwnersOfAnArchiveAndFilesWithoutOneTakeThatOfTheirPlace() throws IOException {
        byte[] owned = archive(List.of(entry("./", TarEntry.DIRECTORY, ""), ownedBy(999, "db/"), ownedBy(33, "db/old"),
                entry("db/root", TarEntry.FILE, ""), ownedBy(70_000, "db/huge")));
        byte[] plain = archive(List.of(entry("db/", TarEntry.DIRECTORY, ""), entry("db/old", TarEntry.FILE, ""),
                entry("db/new/link", TarEntry.LINK, "a")));
        store("", owned);
        assertFalse(reader().hasOwners());

        base = Optional.empty();
        for (byte[] tar : List.of(owned, plain)) {
            base = Optional.of(TarImport.store(packs, base, "", new ByteArrayInputStream(tar), MAX_BYTES, true));
        }
        List<String> owners = new ArrayList<>();
        TarReader exported = new TarReader(new ByteArrayInputStream(export("")));
        for (Optional<TarEntry> entry = exported.next(); entry.isPresent(); entry = exported.next()) {
            owners.add(Names.escape(entry.get().path()) + " " + entry.get().uid() + ":" + entry.get().gid());
        }
        assertEquals(List.of("./ 0:0", "db/ 999:5", "db/huge 999:5", "db/new/ 999:5", "db/new/link 999:5", "db/old 33:5",
                "db/root 0:0"), owners);
    }

    private static TarEntry ownedBy(int uid, String path) {
        return new TarEntry(Names.unescape(path), TarEntry.FILE, 0700, 0, 0, Names.NONE, uid, 5);
    }

    private SnapshotRoot store(String path, byte[] tar) throws IOException {
        base = Optional.of(TarImport.store(packs, base, path, new ByteArrayInputStream(tar), MAX_BYTES, false));
        return base.get();
    }

    private byte[] export(String path) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        reader().writeTar(path, out);
        return out.toByteArray();
    }

    private static TarEntry entry(String path, char type, String target) {
        return new TarEntry(Names.unescape(path), type, 0755, 0, 0, Names.unescape(target));
    }

    private static byte[] archive(List<TarEntry> entries) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        entries.forEach(entry -> out.writeBytes(TarWriter.header(entry)));
        out.writeBytes(new byte[TarWriter.END_BYTES]);
        return out.toByteArray();
    }

    private static void tar(Path directory, String... arguments) throws Exception {
        Process tar = new ProcessBuilder(Stream.concat(Stream.of("tar"), Stream.of(arguments)).toList())
                .directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tar.waitFor(), output);
    }
}
