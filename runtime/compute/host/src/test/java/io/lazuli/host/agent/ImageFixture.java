package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.ProjectResources;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.host.image.ImageSource;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.packing.Packer;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.PlatformImage;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.ContainerOptions;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node agent that runs one image of BusyBox with runc. A test changes the fields before it starts the role. */
abstract class ImageFixture extends AgentFixture {

    static final String KEY = "shop/main/0";
    static final String SECRET = "it's \"" + UUID.randomUUID() + "\" $x\\n";
    static final String WAIT = "; echo begun; while :; do sleep 0.05; done";

    private Path jar;
    private String digest;
    final FakeVolumes volumes = new FakeVolumes(() -> directory.toAbsolutePath().resolve("odd, 'volumes': $x"));
    final EmptyNetworks networks = new EmptyNetworks();
    volatile CompletableFuture<?> store = CompletableFuture.completedFuture(null);
    TestImage image;
    RoleKind kind = RoleKind.WORKER;
    RoleOptions options = RoleOptions.NONE;
    ImageProcess process = ImageProcess.OF_IMAGE;
    ImageHealth health = ImageHealth.OF_IMAGE;
    Map<String, String> files = Map.of();
    ContainerOptions container = ContainerOptions.NONE;
    Map<String, String> settings = Map.of();
    String architecture = TestImage.ARCHITECTURE;
    private long generation;

    @BeforeEach
    void pack(@TempDir Path shared) throws Exception {
        Path app = Files.createDirectories(shared.resolve("app/conf")).getParent();
        Files.writeString(app.resolve("conf/site"), "packed\n");
        Files.createDirectories(app.resolve("seed/empty"));
        Files.writeString(app.resolve("seed/tool"), "#!/bin/sh\ncat <<'END'\n<$(secret:TOKEN)>\nEND\n");
        Files.setPosixFilePermissions(app.resolve("seed/tool"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createSymbolicLink(app.resolve("seed/link"), Path.of("empty"));
        Files.writeString(app.resolve("Procfile"), "work: sleep 1\n");
        jar = Packer.pack(app, shared).file();
        digest = digestOf(jar);
    }

    @BeforeEach
    void makeImage() throws IOException {
        image = TestImage.busybox("sh").layer(new TestTar().symlink("etc/passwd", "/../../etc/shells")
                .file("etc/shells", "root:x:0:0::/root:/bin/sh\napp:x:101:102::/home/app:/bin/sh\n")
                .file("etc/group", "app:x:102:\nmail:x:8:other,app\n").symlink("data", "/usr/data")
                .owner(7, 8).directory("usr/data", 0770).file("usr/data/seed", "seeded\n"));
    }

    /** The files of subordinate ids would outlast a cleaning of the build's directory. */
    @AfterEach
    void removeFiles() throws IOException {
        stop();
        OwnedFiles.remove(directory.resolve("host/layers"));
        OwnedFiles.remove(volumes.data("any").getParent().getParent());
    }

    static void needSubordinateIds() {
        if (!IdSpace.get().hasSubordinateIds()) {
            Prerequisite.UIDMAP.abort();
        }
    }

    InstanceSpec spec() {
        ImageOptions ofImage = new ImageOptions("test", image.digest(), Map.of(architecture, image.digest()),
                kind == RoleKind.WEB ? 8080 : 0, process, health, files, false, List.of("my_alias"), List.of(), List.of(), "",
                container);
        return new InstanceSpec(InstanceKey.parse(KEY), ++generation, digest, kind, "", Isolation.PROCESS, settings,
                NEVER_MILLIS, 64, options.withImage(ofImage)).withSecrets(Map.of("TOKEN", new SecretRef("token", 1)));
    }

    void start(String script) {
        image.command("sh", "-c", script);
        assign(1, spec());
    }

    /** Returns the pid, when the script has run and the instance is Ready. */
    long run(String script) {
        start(script + WAIT);
        InstanceStatus status = await(KEY, one -> one.state() != InstanceState.STARTING);
        assertEquals(InstanceState.READY, status.state(), status.lastError());
        awaitLog(KEY, log -> log.substring(log.lastIndexOf("stopped") + 1).contains("begun"));
        return status.pid();
    }

    void stop() {
        assign(1);
        awaitGone(KEY);
    }

    void assertLogged(String... parts) {
        TestProbe<NodeAgentProtocol.LogPage> probe = kit.createTestProbe();
        agent.tell(new NodeAgentProtocol.ReadLog(InstanceKey.parse(KEY), 0, 1 << 20, probe.getRef()));
        String log = probe.receiveMessage(PATIENCE).text();
        assertEquals(List.of(), Stream.of(parts).filter(part -> !log.contains(part)).toList(), log);
    }

    void assertFails(String reason) {
        assign(1, spec());
        String error = await(KEY, status -> status.failures() > 0).lastError();
        assertTrue(error.contains(reason), error);
        stop();
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    InstanceVolumes volumes() {
        return volumes;
    }

    @Override
    SandboxNetworks networks() {
        return networks;
    }

    @Override
    Optional<ImageSource> images() {
        return Optional.of(new ImageSource() {
            @Override
            public PlatformImage resolve(String manifest) throws IOException {
                store.join();
                try {
                    return ImageManifest.parse(image.manifest()).image(image.config());
                } catch (ImageException e) {
                    throw new IOException(e);
                }
            }

            @Override
            public void fetch(Blob layer, OutputStream target) throws IOException {
                target.write(image.blobs().get(layer.digest()));
            }
        });
    }

    @Override
    ProjectResources projectResources() {
        return new ProjectResources() {
            @Override
            public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
                return NONE.storage(tenancy);
            }

            @Override
            public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
                return CompletableFuture.completedStage(Optional.of(SECRET));
            }
        };
    }
}
