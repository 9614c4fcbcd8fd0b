package io.lazuli.builder.toolchain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.api.Caller;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.image.store.ImageStore;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ProcfileRules;
import io.lazuli.packing.ProfileWrapper;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ToolchainImageTest {

    private final TestImage base = new TestImage().layer(new TestTar().file("tool", "text")).user("ada").command("repl")
            .environment("PATH=/opt").set("Volumes", "{\"/cache\":{}}");
    private final Map<String, byte[]> blobs = new HashMap<>(base.blobs());
    private final AtomicBoolean busy = new AtomicBoolean();

    @TempDir
    private Path folder;
    @TempDir
    private Path scratch;

    @Test
    void theRolesKeepTheirCommandsAndCountsAndShareAVolumeBelowApp() throws Exception {
        Packed built = pack(Map.of("Procfile", "web: serve \"${A}\" $(date)\nrelease: migrate\nseed: seed"));
        List<RoleManifest> before = RolePackage.read(built.file()).roles();
        List<RoleManifest> after =
                RolePackage.describe(extend(built).file()).manifest(Map.of("web", Map.of("volumes.data", "on"))).roles();

        for (int i = 0; i < before.size(); i++) {
            assertEquals(before.get(i).options().command(), after.get(i).options().command());
            assertEquals(before.get(i).instances(), after.get(i).instances());
        }
        assertEquals("web", after.getFirst().options().volumes().ownerRole());
        assertEquals("/app/data", after.getLast().options().volumes().mounts().getFirst().path());
    }

    @Test
    void theFilesMoveIntoALayerOfTheImagesUser() throws Exception {
        String longName = "n".repeat(200);
        Files.createSymbolicLink(folder.resolve("link"), Path.of(longName));
        Path result = extend(pack(Map.of("Procfile", "web: serve", longName, ""))).file();

        ImageManifest manifest =
                ImageManifest.parse(blobs.get(RolePackage.read(result).roles().getFirst().options().image().digest()));
        PlatformImage image = manifest.image(blobs.get(manifest.config().digest()));
        assertEquals(List.of("ada", "/app", ProfileWrapper.WORDS, List.of()), List.of(image.config().user(),
                image.config().workingDirectory(), image.config().entrypoint(), image.config().volumes()));
        Path layer = Files.write(scratch.resolve("layer"), blobs.get(image.layers().get(1).digest()));
        Process tar = new ProcessBuilder("tar", "--numeric-owner", "-tvzf", layer.toString()).start();
        String listing = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(listing.contains("app/link -> " + longName), listing);
        assertTrue(listing.lines().allMatch(line -> line.matches(".* 1000[/ ]+50 .*")), listing);
        try (ZipFile zip = new ZipFile(result.toFile())) {
            assertEquals(List.of("service.conf"), zip.stream().map(ZipEntry::getName).toList());
        }
    }

    @Test
    void aSiteStaysOutsideTheImageAlsoBesideAProgram() throws Exception {
        Packed site = pack(Map.of("index.html", "page"));
        assertSame(site, extend(site));

        List<RoleManifest> roles = RolePackage.read(extend(pack(Map.of("www/index.html", "page", "service.conf",
                "roles { api { kind = web, command = [serve] }, web { kind = web, site = www } }"))).file()).roles();
        assertTrue(roles.getFirst().options().hasImage());
        assertFalse(roles.getLast().options().hasImage());
    }

    @Test
    void aNameThatWouldDeleteAFileIsRefused() throws Exception {
        Packed built = pack(Map.of("Procfile", "web: serve", "lib/.wh.tool", ""));
        assertTrue(assertThrows(PackingException.class, () -> extend(built)).getMessage().contains("lib/.wh.tool"));
    }

    @Test
    void aBusyStoreDoesNotFailTheBuild() throws Exception {
        busy.set(true);
        Packed result = extend(pack(Map.of("Procfile", "web: serve")));
        assertTrue(blobs.containsKey(RolePackage.read(result.file()).roles().getFirst().options().image().digest()));
    }

    private Packed pack(Map<String, String> files) throws IOException, PackingException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return Packer.pack(folder, scratch, ProcfileRules.HEROKU);
    }

    private Packed extend(Packed built) throws Exception {
        return new ToolchainImage(new MapStore(blobs, busy), new ImageStore.Sender(Caller.ADMIN, "default"),
                "tools.example/a:1", TestImage.ARCHITECTURE, base.digest())
                .extendWith(built, new ToolchainImage.Traits(1000, 50, Optional.empty()), scratch);
    }

    private record MapStore(Map<String, byte[]> blobs, AtomicBoolean busy) implements ImageStore {
        @Override
        public Set<String> architectures() {
            return Set.of(TestImage.ARCHITECTURE);
        }

        @Override
        public long maxImageBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public List<Blob> missing(Sender sender, List<Blob> wanted) {
            return wanted.stream().filter(blob -> !blobs.containsKey(blob.digest())).toList();
        }

        @Override
        public void put(Sender sender, Blob blob, InputStream bytes) throws IOException {
            if (busy.getAndSet(false)) {
                throw ApiException.busy("too many uploads");
            }
            blobs.put(blob.digest(), Digests.verifying(bytes, blob).readAllBytes());
        }

        @Override
        public Blob putManifest(Sender sender, byte[] manifest) {
            blobs.put(Digests.of(manifest), manifest);
            return Digests.blobOf(manifest);
        }

        @Override
        public Optional<byte[]> read(Sender sender, String digest) {
            return Optional.ofNullable(blobs.get(digest));
        }
    }
}
