package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.volume.snapshot.linux.Libc;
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
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class TarImportTest extends VolumeFixture {

    private static final long MAX_BYTES = 1 << 30;
    private static final String ACCESS_ACL = "SCHILY.acl.access";
    private static final String ACL_TEXT = "user::rwx\nuser:4242:r--\ngroup::---\ngroup:0:r-x\nmask::r-x\nother::--x\n";

    private FormatLevel level = FormatLevel.at(FormatLevel.ATTRIBUTES);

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
        tar(copy, "--no-same-owner", "--xattrs", "--acls", "-xpf", archive.toString());
        Trees.assertSame(Trees.describe(data), copy);

        for (String format : List.of("pax", "gnu")) {
            if (format.equals("gnu")) {
                // That format has no attributes.
                for (Path path : Trees.all(data)) {
                    TestAttributes.removeAll(path);
                }
            }
            tar(data, "--format=" + format, format.equals("pax") ? "--xattrs" : "--no-xattrs", "-cf", archive.toString(), ".");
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
                () -> TarImport.store(packs, base, "d", new ByteArrayInputStream(export("a")), 20_000, false, level, temp,
                        "red"));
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
        TestAttributes.set(data.resolve("second"), "user.a", Trees.bytes(random, 10));
        TestAttributes.set(data.resolve("d"), Acl.DEFAULT_ATTRIBUTE, TestAttributes.acl(random, Libc.userId()));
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
            base = Optional.of(TarImport.store(packs, base, "", new ByteArrayInputStream(tar), MAX_BYTES, true, level, temp,
                    "red"));
        }
        List<String> owners = new ArrayList<>();
        TarReader exported = new TarReader(new ByteArrayInputStream(export("")));
        for (Optional<TarEntry> entry = exported.next(); entry.isPresent(); entry = exported.next()) {
            owners.add(Names.escape(entry.get().path()) + " " + entry.get().uid() + ":" + entry.get().gid());
        }
        assertEquals(List.of("./ 0:0", "db/ 999:5", "db/huge 999:5", "db/new/ 999:5", "db/new/link 999:5", "db/old 33:5",
                "db/root 0:0"), owners);
    }

    @Test
    void theIdsOfAnImageInAclsPassBothFormsOfGnuTar() throws Exception {
        Path archive = temp.resolve("archive");
        TestAttributes.set(writeFile("d/file", 1), Acl.ACCESS_ATTRIBUTE, TestAttributes.acl(random, 4242, 65_000));
        TestAttributes.set(data.resolve("d"), Acl.DEFAULT_ATTRIBUTE, TestAttributes.acl(random, 0, 4242));

        for (String form : List.of("--acls", "--xattrs")) {
            tar(data, form, "-cf", archive.toString(), ".");
            base = Optional.empty();
            store("", Files.readAllBytes(archive), true);
            Path target = Files.createDirectory(temp.resolve(form));
            tar(target, "--no-same-owner", "--acls", "-xpf", Files.write(archive, export("")).toString());
            Trees.assertSame(Trees.describe(data), target);
        }
    }

    @Test
    void anAclOfBsdtarGivesItsNumbersAndItsMask() throws IOException {
        store("", archive(List.of(entryWith("a", TarEntry.FILE,
                Map.of(ACCESS_ACL, "user::rwx,group::---,other::--x,user:ann:r--:4242,group:root:r-x:0,mask::r-x")))), true);

        assertEquals(Map.of(ACCESS_ACL, ACL_TEXT), exportedAttributes("a"));
        assertEquals(0751, reader().find("a").orElseThrow().mode());
    }

    @Test
    void anEntryWithoutAttributesKeepsThoseOfWhatItReplaces() throws IOException {
        Map<String, String> first = Map.of("SCHILY.xattr.user.a", "1");
        Map<String, String> second = Map.of("SCHILY.xattr.user.b", "2");
        store("", archive(List.of(entryWith("./", TarEntry.DIRECTORY, first), entryWith("d/", TarEntry.DIRECTORY, first),
                entryWith("kept", TarEntry.FILE, first), entryWith("changed", TarEntry.FILE, first),
                entryWith("link", TarEntry.FILE, first))));

        store("", archive(List.of(entry("d/", TarEntry.DIRECTORY, ""), entry("kept", TarEntry.FILE, ""),
                entryWith("changed", TarEntry.FILE, second), entry("link", TarEntry.LINK, "a"))));

        assertEquals(List.of(first, first, first, second, Map.of()), List.of(exportedAttributes(""), exportedAttributes("d"),
                exportedAttributes("kept"), exportedAttributes("changed"), exportedAttributes("link")));
    }

    @Test
    void attributesThatAVolumeCannotKeepAreRefusedWithTheirReason() {
        String large = "x".repeat(60_000);
        assertRefused("without its number", TarEntry.FILE, Map.of(ACCESS_ACL, ACL_TEXT.replace("4242", "ann")));
        assertRefused("the id 4242", TarEntry.FILE, Map.of(ACCESS_ACL, ACL_TEXT));
        for (String acl : List.of(ACL_TEXT.replace("mask", "other"), "user::rwx", "user::rwxs", "u:0:r--,".repeat(9000))) {
            assertRefused("not valid", TarEntry.FILE, Map.of(ACCESS_ACL, acl));
        }
        assertRefused("not valid", TarEntry.FILE, Map.of("SCHILY.xattr." + Acl.ACCESS_ATTRIBUTE, "\2\0\0\0cut"));
        assertRefused("its type", TarEntry.FILE, Map.of("SCHILY.acl.default", "u::rwx,g::---,o::---"));
        assertRefused("its type", TarEntry.PIPE, Map.of("SCHILY.xattr.user.a", ""));
        for (String name : List.of("", "a\0b", "n".repeat(251))) {
            assertRefused("does not allow", TarEntry.FILE, Map.of("SCHILY.xattr.user." + name, ""));
        }
        assertRefused("does not allow", TarEntry.FILE, numbered(1, large + large));
        assertRefused("128 KiB", TarEntry.FILE, numbered(3, large));
        assertRefused("at most 1000", TarEntry.FILE, numbered(1001, ""));
        assertRefused("more extended attributes", TarEntry.FILE, numbered(3000, ""));
    }

    @Test
    void belowTheirFormatLevelOnlyArchivesWithoutAttributesAreTaken() throws IOException {
        level = FormatLevel.at(FormatLevel.ATTRIBUTES - 1);
        assertRefused("finish the upgrade", TarEntry.FILE, numbered(1, ""));

        SnapshotRoot root = store("", archive(List.of(entryWith("d/", TarEntry.DIRECTORY, Map.of("SCHILY.acl.default", "",
                ACCESS_ACL, "user::rwx\ngroup::r-x\nother::r-x\n", "SCHILY.xattr.com.apple.provenance", "1",
                "SCHILY.xattr.security.selinux", "label")))));
        assertFalse(SnapshotReader.hasAttributes(root));
    }

    @Test
    void aDirectoryOfEntriesWithLargeAttributesStaysReadable() throws IOException {
        Map<String, String> attributes = numbered(2, "x".repeat(65_000));
        store("", archive(IntStream.range(0, 100).mapToObj(i -> entryWith("f" + i, TarEntry.FILE, attributes)).toList()));

        reader().verify();
        assertEquals(attributes, exportedAttributes("f99"));
    }

    private void assertRefused(String reason, char type, Map<String, String> attributes) {
        byte[] tar = archive(List.of(entryWith("a", type, attributes)));
        String message = assertThrows(IllegalArgumentException.class, () -> store("", tar)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private Map<String, String> exportedAttributes(String path) throws IOException {
        return new TarReader(new ByteArrayInputStream(export(path))).next().orElseThrow().attributes();
    }

    private static Map<String, String> numbered(int count, String value) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(i -> "SCHILY.xattr.user." + i, i -> value));
    }

    private static TarEntry entryWith(String path, char type, Map<String, String> attributes) {
        return new TarEntry(Names.unescape(path), type, 0701, 0, 0, Names.NONE, 0, 0, attributes);
    }

    private static TarEntry ownedBy(int uid, String path) {
        return new TarEntry(Names.unescape(path), TarEntry.FILE, 0700, 0, 0, Names.NONE, uid, 5);
    }

    private SnapshotRoot store(String path, byte[] tar) throws IOException {
        return store(path, tar, false);
    }

    private SnapshotRoot store(String path, byte[] tar, boolean keepsOwners) throws IOException {
        base = Optional.of(
                TarImport.store(packs, base, path, new ByteArrayInputStream(tar), MAX_BYTES, keepsOwners, level, temp, "red"));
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
