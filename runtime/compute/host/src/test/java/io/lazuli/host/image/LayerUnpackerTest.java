package io.lazuli.host.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.luben.zstd.Zstd;
import io.lazuli.host.ids.TestIdSpaces;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestTar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Area.CONTAINERS)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.USER_NAMESPACES})
class LayerUnpackerTest extends LayerFixture {

    private static final String FILES = "find . ! -type d | sort | xargs";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void filesKeepTheirOwnersModesAndLinks(boolean oneId) throws IOException {
        ids = oneId ? TestIdSpaces.withOwnId() : ids;
        byte[] layer = new TestTar().owner(101, 65_535).directory(".", 0700).directory("a/closed", 0)
                .file("a/closed/su", 06750, new byte[3]).hardLink("same", "./a/closed/su").symlink("link", "/a")
                .owner(70_000, 0).directory("tmp", 01777).gzip();
        assertEquals("""
                755 %1$d:%1$d 0
                0 %2$d:%3$d 0
                6750 %2$d:%3$d 0
                777 %2$d:%3$d 0
                1777 %4$d:%1$d 0
                2""".formatted(ids.inside(0), ids.inside(101), ids.inside(65_535), ids.inside(65_534)),
                inOverlay("stat -c '%a %u:%g %Y' a a/closed same link tmp; stat -c %h same", layer));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whiteoutsHideOnlyLowerLayers(boolean oneId) throws IOException {
        ids = oneId ? TestIdSpaces.withOwnId() : ids;
        String opaque = "é".repeat(100);
        byte[] lower = files("gone", "kept", "again", "tree/old", opaque + "/old", "remade/old", "o/old");
        byte[] upper = files(".wh.gone", "again", ".wh.again", ".wh.tree", opaque + "/.wh..wh..opq", ".wh.remade", "remade/new",
                "o/new", "o/.wh..wh..opq");
        assertEquals("./again ./kept ./o/new ./remade/new", inOverlay(FILES, lower, Zstd.compress(upper)));
    }

    @Test
    void anImageMayRepeatHideOrLackLayers() throws IOException {
        assertEquals("./a", inOverlay(FILES, files("a"), files(".wh.a"), files("a"), files(), new byte[0]));
        assertEquals("./b", inOverlay(FILES, files("a"), files("b", ".wh..wh..opq")));
        assertEquals("", inOverlay(FILES));
    }

    @Test
    void aLayerMayEndWithoutPadding() throws IOException {
        assertEquals("abc", inOverlay("cat a", Arrays.copyOf(new TestTar().file("a", "abc").bytes(), 515)));
        assertRefused("no valid tar", new byte[] {'{', '}'});
    }

    @Test
    void namesAndLinksThatLeadOutStayInTheLayer() throws IOException {
        Path outside = Files.createDirectory(data.resolve("outside"));
        byte[] layer = new TestTar().file("../../../../../outside/a", "a").file(outside + "/b", "b")
                .symlink("out", outside.toString()).file("out/c", "c").symlink("d", outside + "/d").file("d", "d")
                .symlink("e", outside.toString()).directory("e", 0755).file("e/e", "e").bytes();
        assertEquals("abcde", inOverlay("cat outside/a ." + outside + "/* d e/e", layer));
        assertEquals(List.of(), DurableFiles.list(outside));
        assertRefused("leads to no file", new TestTar().hardLink("x", Files.createFile(outside.resolve("x")).toString()).bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"gnu", "posix"})
    void oddNamesSparseFilesAndTimesSurvive(String format) throws IOException {
        String listing = "find . -mindepth 1 -printf '%p %y %m %l %Ts\\n' -type f -exec cksum {} + | sort | cat -v";
        String expected = shell("""
                mkdir in; cd in; long=$(printf '\\377\\n%0200d' 1); mkdir "$long"; echo x > "$long/$long"; ln -s "/$long" link
                ln "$long/$long" 'C:\\hard'; mkfifo pipe; truncate -s 1M "$long.holes"; echo end >> "$long.holes"
                touch -h -d @1000000 *; tar --sparse -cf ../layer . --format=""" + format + "; " + listing);
        assertEquals(expected, inOverlay(listing, Files.readAllBytes(data.resolve("layer"))));
    }

    @Test
    void devicesAndAttributesOfOverlaysAreDropped() throws IOException {
        TarArchiveEntry forged = new TarArchiveEntry("d/");
        forged.addPaxHeader("SCHILY.xattr.user.overlay.opaque", "y");
        assertEquals("./d/a", inOverlay(FILES, files("d/a"), tarOf(forged, new TarArchiveEntry("d/a", TarConstants.LF_CHR))));
    }

    @Test
    void aLayerBeyondALimitIsRefusedAndLeavesNothing() throws IOException {
        shell("truncate -s 1G large; tar -Scf large.tar large; truncate -s 60G huge; tar -c huge | head -c 1024 > huge.tar");
        assertRefused("too little free space", Files.readAllBytes(data.resolve("large.tar")));
        assertRefused("more than 48 GiB", Files.readAllBytes(data.resolve("huge.tar")));
        assertRefused("headers of more than", files("n".repeat(300_000)));
        assertRefused("too long", files("n".repeat(256)));
        assertRefused("too many links", new TestTar().symlink("a", "a").file("a/b", "").bytes());
        assertRefused("Truncated", Arrays.copyOf(new TestTar().file("a", "x".repeat(900)).bytes(), 700));
        assertEquals("", shell("find host/layers -mindepth 1 ! -name '*.image' ! -name tmp"));
    }

    private void assertRefused(String reason, byte[] layer) {
        String message = assertThrows(IOException.class, () -> startNode().acquire(PROJECT, image(layer))).getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static byte[] files(String... names) {
        TestTar tar = new TestTar();
        List.of(names).forEach(name -> tar.file(name, ""));
        return tar.bytes();
    }

    private static byte[] tarOf(TarArchiveEntry... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
            for (TarArchiveEntry entry : entries) {
                out.putArchiveEntry(entry);
                out.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }
}
