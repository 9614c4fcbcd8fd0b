package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.tar.TarEntry;
import io.lazuli.volume.snapshot.tar.TarWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormatTest {

    private static final FormatLevel LEVEL = FormatLevel.at(FormatLevel.ATTRIBUTES);

    private final Random random = new Random(TestSeed.get());
    @TempDir
    private Path temp;

    @Test
    void theSameTreeIsAlwaysStoredAsTheSameBytes() throws IOException {
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        tar.writeBytes(TarWriter.header(new TarEntry(Names.unescape("a/b"), TarEntry.FILE, 0640, -1, 5120, Names.NONE)));
        tar.writeBytes(Names.unescape("x".repeat(5120)));
        tar.writeBytes(TarWriter.header(new TarEntry(Names.unescape("c"), TarEntry.HARD_LINK, 0, 0, 0, Names.unescape("a/b"))));
        tar.writeBytes(TarWriter.header(new TarEntry(Names.unescape("d"), TarEntry.LINK, 0, 1, 0, Names.unescape("c"))));
        tar.writeBytes(new byte[TarWriter.END_BYTES]);
        assertEquals(new SnapshotRoot("0-14fe:189:65:6d6a4d9a574e382ad17d00f738758823", 4, 5120),
                TarImport.store(new MemoryPacks(), Optional.empty(), "", new ByteArrayInputStream(tar.toByteArray()), 5120,
                        false, LEVEL, temp, "red"),
                "stored snapshots must stay readable, so another format needs another version");
    }

    @Test
    void theSameAttributesAreAlwaysStoredAsTheSameBytes() throws IOException {
        String acl = "user::rwx,user:33:r-x,group::---,group:5:-w-,mask::rwx,other::r--";
        ByteArrayOutputStream tar = new ByteArrayOutputStream();
        for (String path : List.of("./", "a/")) {
            tar.writeBytes(TarWriter.header(new TarEntry(Names.unescape(path), TarEntry.DIRECTORY, 0774, 1, 0, Names.NONE, 0, 0,
                    Map.of("SCHILY.xattr.user.b", "\0\u00ff", "SCHILY.xattr.user.a", "", "SCHILY.acl.access", acl,
                            "SCHILY.acl.default", acl))));
        }
        tar.writeBytes(new byte[TarWriter.END_BYTES]);
        MemoryPacks packs = new MemoryPacks();

        SnapshotRoot root =
                TarImport.store(packs, Optional.empty(), "", new ByteArrayInputStream(tar.toByteArray()), 0, true, LEVEL, temp,
                        "red");

        assertEquals(new SnapshotRoot("0-92:56:90:fd703e5cc10222d9c60ee3106697926b:attributes", 1, 0), root,
                "stored snapshots must stay readable, so another format needs another version");
        assertTrue(new SnapshotReader(packs, root).hasOwners(), "an ACL has ids of the image");
    }

    @Test
    void aLinkWithAnEmptySetOfAttributesIsCalledDamaged() {
        Encoder out = new Encoder();
        new StoredEntry(Names.unescape("a"), Modes.LINK | 0777, Owner.NODE, 0, 0, 0, null, Names.unescape("/outside"),
                ExtendedAttributes.ofStoredForm(new byte[2])).encode(out);

        assertThrows(SnapshotDamagedException.class, () -> StoredEntry.decode(new Decoder(out.array())));
    }

    @Test
    void randomAttributesSurviveTheirEncodingAndChangedBytesAreParsedOrCalledDamaged() throws IOException {
        for (int round = 0; round < LongForm.choose(2000, 100_000); round++) {
            SortedMap<String, byte[]> user = new TreeMap<>();
            for (int left = random.nextInt(4); left > 0; left--) {
                user.put("user." + (char) (1 + random.nextInt(255)), Trees.bytes(random, random.nextInt(6)));
            }
            Acl acl = Acl.ofAttribute(TestAttributes.acl(random, 0, Owner.MAX_ID, 4_000_000_000L));
            ExtendedAttributes attributes = ExtendedAttributes.of(new ExtendedAttributes.Content(acl, acl, user));
            Encoder out = new Encoder();
            new StoredEntry(Names.unescape("a"), Modes.DIRECTORY | acl.mode(), Owner.NODE, 0, 0, 0, null, Names.NONE, attributes)
                    .encode(out);

            StoredEntry decoded = StoredEntry.decode(new Decoder(out.array()));
            ExtendedAttributes.Content content = decoded.attributes().parse();
            assertEquals(List.of(acl, acl, user.keySet()),
                    List.of(content.accessAcl().withMode(decoded.mode()), content.defaultAcl(), content.user().keySet()));
            user.forEach((name, value) -> assertArrayEquals(value, content.user().get(name)));
            try {
                StoredEntry changed = StoredEntry.decode(new Decoder(change(out.array(), out.size())));
                assertTrue(changed.attributes().parse().fits(changed.type()));
            } catch (SnapshotDamagedException e) {
                assertTrue(e.getMessage().startsWith("the snapshot is damaged"), e::toString);
            }
        }
    }

    @Test
    void everyNameSurvivesAsText() {
        assertEquals("ä%25%0A%FF", Names.escape(new byte[] {(byte) 0xc3, (byte) 0xa4, '%', '\n', -1}));
        for (int round = 0; round < 2000; round++) {
            byte[] name = Trees.bytes(random, random.nextInt(12));
            assertArrayEquals(name, Names.unescape(Names.escape(name)));
        }
    }

    @Test
    void aListingWithANameThatLeadsOutsideOrComesTwiceIsDamaged() {
        for (String name : List.of("", ".", "..", "a/b", "a%00", "+")) {
            Encoder listing = new Encoder();
            entry("+", Modes.LINK, null).encode(listing);
            entry(name, Modes.DIRECTORY, null).encode(listing);
            assertThrows(SnapshotDamagedException.class, () -> list(Arrays.copyOf(listing.array(), listing.size()), 0));
        }
    }

    @Test
    void changedBytesAreParsedOrCalledDamaged() throws IOException {
        Chunk chunk = new Chunk(0, 1, 0, 4096, 1, 2);
        Encoder listing = new Encoder();
        entry("a", Modes.FILE, chunk).encode(listing);
        entry("b", Modes.LINK, null).encode(listing);
        Encoder map = new Encoder().chunk(chunk).chunk(null).chunk(chunk);
        byte[] manifest = new Manifest(entry("", Modes.DIRECTORY, chunk), Map.of(1, new Pack(1, "p", true, 9, 9, 9)), 0, false,
                false).encode();
        for (int round = 0; round < LongForm.choose(3000, 100_000); round++) {
            try {
                switch (round % 3) {
                    case 0 -> list(change(listing.array(), listing.size()), random.nextInt(2));
                    case 1 -> Manifest.decode(change(manifest, manifest.length), "own");
                    default -> BlockMaps.visit(any -> change(map.array(), map.size()), new Chunk(1, 1, 0, 1, 0, 0), 0, 12_288,
                            (position, block) -> assertTrue(position + block.lengthBytes() <= 12_288));
                }
            } catch (IOException e) {
                assertTrue(e instanceof SnapshotDamagedException || e.getMessage().contains("has format"), e::toString);
            }
        }
    }

    private byte[] change(byte[] bytes, int length) {
        byte[] changed = Arrays.copyOf(bytes, random.nextBoolean() ? length : 1 + random.nextInt(2 * length));
        int from = random.nextInt(changed.length);
        Arrays.fill(changed, from, Math.min(changed.length, from + (1 << random.nextInt(5))), (byte) random.nextInt());
        return changed;
    }

    private static void list(byte[] bytes, int level) throws IOException {
        Listing listing = Listing.of(any -> bytes, entry("", Modes.DIRECTORY, Chunk.of(level, bytes, 0, bytes.length)), 0);
        for (StoredEntry entry = listing.next(); entry != null; entry = listing.next()) {
            assertTrue(Names.isValid(entry.name()));
        }
    }

    private static StoredEntry entry(String name, int type, Chunk content) {
        return new StoredEntry(Names.unescape(name), type | 0700, Owner.NODE, 0, 0, 4096, content, Names.unescape("target"),
                ExtendedAttributes.NONE);
    }
}
