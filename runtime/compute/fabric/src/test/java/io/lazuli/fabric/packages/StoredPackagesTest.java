package io.lazuli.fabric.packages;

import static io.lazuli.fabric.packages.StorageCalls.await;
import static io.lazuli.security.ConfiguredAccounts.DEVELOPMENT_ACCOUNT;
import static io.lazuli.security.ConfiguredAccounts.DEVELOPMENT_KEY;
import static io.lazuli.storage.partition.StorageStack.CONFIG;
import static io.lazuli.storage.partition.StorageStack.HOST;
import static io.lazuli.testsupport.HostileText.repeat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.HostSettings;
import io.lazuli.host.agent.NodeAgent;
import io.lazuli.host.link.NodeServices;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.net.listen.Listeners;
import io.lazuli.packing.Packer;
import io.lazuli.security.AccountName;
import io.lazuli.security.AccountSas;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.SharedKeyScheme;
import io.lazuli.security.SharedKeySigner;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.InstanceStatus;
import io.lazuli.spec.instance.RoleNetwork;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.packages.PackageSource.Stored;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.blob.SystemBlobs;
import io.lazuli.storage.protocol.blob.BlobFrontEnd;
import io.lazuli.storage.protocol.blob.CopySourceSettings;
import io.lazuli.storage.protocol.blob.RemoteSources;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import io.lazuli.testsupport.Area;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Packages on the real store, chunk store and blob service, with a storage node and a mere compute node. */
@Tag(Area.ROLES)
class StoredPackagesTest {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String CONF = "roles.worker { kind = worker, isolation = node, settings.greeting = \"grüß\" }";
    private static final SkippingClock CLOCK = new SkippingClock();

    @TempDir
    static Path cloud;
    private static StorageStack storage;
    private static StorageStack compute;

    @TempDir
    Path directory;
    private StoredPackages packages;

    @BeforeAll
    static void start() throws IOException {
        storage = new StorageStack(cloud.resolve("storage"), CLOCK, Optional.empty());
        compute = new StorageStack(cloud.resolve("compute"), CLOCK, Optional.of(storage));
    }

    @BeforeEach
    void open() {
        packages = packages(compute, directory, FormatLevel.UPDATES);
    }

    @AfterEach
    void deleteAll() throws IOException {
        for (Stored stored : await(packages.list())) {
            await(packages.delete(stored));
        }
        assertEquals(List.of(), await(packages.list()));
        assertEquals(List.of(), files(packages.scratch()));
    }

    @AfterAll
    static void stop() throws Exception {
        compute.close();
        storage.close();
    }

    @Test
    void afterGarbageWasCollectedAnInstanceStartsOnANodeThatNeverHadItsPackage() throws IOException {
        store(FormatLevel.UPDATES, jar(CONF, 100_000));
        deleteAll();
        long garbageChunks = chunks();
        assertTrue(garbageChunks > 0);
        String digest = store(FormatLevel.UPDATES, jar(CONF, ChunkRun.CHUNK_BYTES));
        long neededChunks = chunks() - garbageChunks;

        CLOCK.skipped.advanceMillis(Duration.ofDays(2).toMillis());
        eventually(() -> assertEquals(neededChunks, chunks()));

        // Not a temporary directory: the instance's log may be written after the test has ended.
        Path node = Files.createTempDirectory(Files.createDirectories(Path.of("target/node-agents")), "node").toAbsolutePath();
        Path cache = Files.createDirectories(node.resolve("host/packages"));
        Files.writeString(cache.resolve("0".repeat(64) + ".jar"), "left by a crash");
        ActorRef<NodeAgentProtocol.Command> agent = agent(node);
        TestProbe<NodeReport> reports = compute.kit.createTestProbe();
        InstanceSpec spec = new InstanceSpec(InstanceKey.parse("idle/worker/0"), 1, digest, RoleKind.WORKER,
                IdleWorker.class.getName(), Isolation.NODE, Map.of(), 1_000, 128);
        eventually(() -> {
            agent.tell(new NodeAgentProtocol.Assign(1, List.of(spec), List.of(), reports.ref()));
            InstanceStatus status = reports.receiveMessage().instances().getFirst();
            assertEquals(InstanceState.READY, status.state(), status.lastError());
            assertEquals(List.of(digest + ".jar", digest + ".lib"), files(cache));
        });
        agent.tell(new NodeAgentProtocol.Assign(1, List.of(), List.of(), reports.ref()));
        eventually(() -> assertEquals(List.of(), files(cache)));
        compute.kit.stop(agent);
    }

    @ParameterizedTest
    @CsvSource({"4, 1200000", "5, 1200000", "5, 0"})
    void aPackageIsStoredOnceInTheFormOfItsLevelAndReadByOtherNodes(int level, int paddingBytes) throws Exception {
        Path jar = jar(CONF, paddingBytes);
        String digest = store(level, jar);
        long chunks = chunks();
        assertEquals(digest, await(packages.store(jar)));
        assertEquals(chunks, chunks());
        assertEquals(List.of(level < FormatLevel.UPDATES), await(packages.list()).stream().map(PackageRows::hasListed).toList());
        assertEquals(RolePackage.read(jar), await(packages.manifest(digest)));
        assertEquals(-1, Files.mismatch(jar, await(packages.fetch(digest))));
    }

    @ParameterizedTest
    @ValueSource(ints = {FormatLevel.WEB_ROLES, FormatLevel.UPDATES})
    void aPackageThatWasKeptAfterItWasListedIsNotDeleted(int level) throws IOException {
        String digest = store(level, jar(CONF, 0));
        Stored listed = await(packages.list()).getFirst();
        assertTrue(await(packages.keep(digest)));
        await(packages.delete(listed));
        assertTrue(await(packages.keep(digest)));
        deleteAll();
        assertFalse(await(packages.keep(digest)));
        assertInstanceOf(NoSuchFileException.class, failureOf(packages.fetch(digest)));
    }

    @Test
    void rowsOfAFormerVersionAreReadOnceWholeAndCollectedOnlyAfterTheUpgrade() throws Exception {
        Path jar = jar(CONF, 0);
        String digest = FileDigest.of(jar);
        putRow(digest, new byte[] {'c', 0, 0, 0, 0}, Files.readAllBytes(jar));
        assertFalse(await(packages.keep(digest)));
        assertEquals(digest, await(packages.list()).getFirst().digest());
        assertEquals(List.of(), await(packages(compute, directory, FormatLevel.WEB_ROLES).list()));
        putRow(digest, new byte[] {'e'}, ByteBuffer.allocate(13).put((byte) 1).putLong(Files.size(jar)).putInt(1).array());
        assertEquals(RolePackage.read(jar), await(packages.manifest(digest)));
        assertEquals(-1, Files.mismatch(jar, await(packages.fetch(digest))));
    }

    @Test
    void aPackageBeyondTheLimitsLoadsIfItIsStoredOrRestoredButCannotBeUploaded() throws Exception {
        StoredPackages current = packages(compute, directory, FormatLevel.SHARES);
        for (String excess : List.of("roles.worker.required-settings += A\n".repeat(300),
                repeat("roles.worker.settings.K<n>=1\n", 8_000) + "roles.worker.settings = null\nroles.worker.settings {}",
                "build = " + "x".repeat(100_000) + "\nbuild = " + "${build}".repeat(80))) {
            Path jar = jar(CONF + "\n" + excess, 0);
            String digest = FileDigest.of(jar);
            assertTrue(failureOf(current.store(jar)).getMessage().contains("more than"));

            new PackageBlobs(compute.blobs).write(digest, jar, RolePackage.describe(jar));
            PackageManifest manifest = await(current.manifest(digest));
            assertEquals("worker", manifest.roles().getFirst().name());
            assertEquals(manifest, await(current.manifest(digest, Map.of("worker", Map.of("stop-timeout", "30 s")))));
            deleteAll();

            assertEquals(digest, await(current.restore(jar)));
            assertEquals(manifest, await(current.manifest(digest)));
            deleteAll();
            assertTrue(failureOf(current.store(jar)).getMessage().contains("more than"));
        }
    }

    @Test
    void aStoredListOfAKeyHasTheLimitsOfAFile() throws IOException {
        String digest = store(FormatLevel.SHARES, jar(CONF + "\nroles.other { kind = worker, isolation = node }", 0));
        Map<String, Map<String, String>> keys = Map.of("worker", Map.of("depends-on", "[" + "other,".repeat(3_000) + "]"));
        assertThrows(InvalidPackageException.class, () -> RoleKeys.checkNew(keys, Map.of()));
        assertDoesNotThrow(() -> RoleKeys.checkNew(keys, keys));
        assertEquals(await(packages.manifest(digest, Map.of("worker", Map.of("depends-on", "other")))),
                await(packages.manifest(digest, keys)));
        String doubling = "[x]\nk0 = xxxxxxxxxxxxxxxx\n" + repeat("k<n> = ${k<p>}${k<p>}\n", 40);
        assertTrue(failureOf(packages.manifest(digest, Map.of("worker", Map.of("depends-on", doubling)))).getMessage()
                .contains("expands to more than"));
    }

    @Test
    void nothingIsStoredOfAnInvalidPackage() throws IOException {
        Throwable failure = failureOf(packages.store(jar("roles.worker { kind = worker, class = Missing }", 0)));
        assertEquals(InvalidPackageException.Code.UNKNOWN_CLASS, assertInstanceOf(InvalidPackageException.class, failure).code());
        assertEquals(List.of(), await(packages.list()));
    }

    @Test
    void aStartRemovesWhatWasInTransit() throws IOException {
        Path left = Files.createFile(packages.scratch().resolve("upload.jar"));
        open();
        assertFalse(Files.exists(left));
    }

    @Test
    void noClientOfTheBlobServiceReachesAPackage() throws Exception {
        assertFalse(AccountName.isValid(SystemBlobs.ACCOUNT));
        String digest = store(FormatLevel.UPDATES, jar(CONF, 0));
        Vertx vertx = Listeners.vertx();
        RemoteSources remote = new RemoteSources(vertx, CopySourceSettings.of(CONFIG), CLOCK);
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            String root = "http://" + HOST + ":" + await(BlobFrontEnd.start(vertx, HttpEdgeSettings.of(CONFIG), HOST, 0,
                    storage.blobs, ConfiguredAccounts.of(CONFIG), Optional.empty(), remote, CLOCK)).port() + "/";
            String container = root + SystemBlobs.ACCOUNT + "/packages";
            String blob = container + "/" + digest + "?timeout=30";
            String own = root + DEVELOPMENT_ACCOUNT + "/own";
            assertEquals(201, status(http, "PUT", own + "?restype=container" + sas(DEVELOPMENT_ACCOUNT), Map.of()));
            for (String url : List.of(blob, container + "?restype=container&comp=list")) {
                assertEquals(404, status(http, "GET", url, Map.of("x-ms-version", "2019-02-02")));
                for (String account : List.of(DEVELOPMENT_ACCOUNT, SystemBlobs.ACCOUNT)) {
                    assertEquals(403, status(http, "GET", url + sas(account), Map.of()));
                    assertEquals(403, status(http, "GET", url, sharedKey(account, url)));
                }
            }
            String copy = own + "/copy?timeout=30" + sas(DEVELOPMENT_ACCOUNT);
            assertEquals(404, status(http, "PUT", copy, Map.of("x-ms-copy-source", blob)));
            assertEquals(403, status(http, "PUT", copy, Map.of("x-ms-copy-source", blob + sas(SystemBlobs.ACCOUNT))));
        } finally {
            remote.close();
            await(vertx.close().toCompletionStage());
        }
    }

    @Test
    void aFolderWaitsForTheUpgradeAndIsFetchedWithTheTimeOfItsStoring() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("app"));
        Files.writeString(folder.resolve("Procfile"), "web: ./serve");
        Path file = Packer.pack(folder, directory).file();
        assertTrue(failureOf(packages.store(file)).getMessage().contains("finish the upgrade first"));
        assertEquals(List.of(), await(packages.list()));

        AtomicInteger rising = new AtomicInteger(FormatLevel.APPLICATIONS - 2);
        String digest = await(storage.own(new StoredPackages(
                storage.stores.rowStore(), storage.blobs, directory.resolve("host"), rising::getAndIncrement, PATIENCE))
                .store(file));
        FileTime first = Files.getLastModifiedTime(await(packages.fetch(digest)));
        assertTrue(await(packages.keep(digest)));
        assertEquals(first, Files.getLastModifiedTime(await(packages.fetch(digest))));
    }

    @Test
    void aPackageWithASignInWaitsUntilEveryGatewayKnowsOfThem() throws Exception {
        Path jar = jar("roles.web { kind = web, command = [serve], sign-in = required }", 0);
        String refusal = failureOf(packages(storage, directory, FormatLevel.IDENTITIES - 1).store(jar)).getMessage();
        assertTrue(refusal.contains("the keys identity and sign-in (format level 15)"), refusal);
        assertTrue(await(packages.keep(store(FormatLevel.IDENTITIES, jar))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"compression = off", "response-headers.Server = shop", "routes = [\"*.example.org\"]"})
    void aPackageWithGatewayKeysWaitsUntilEveryNodeCanReadIt(String key) throws Exception {
        Path jar = jar("roles.web { kind = web, command = [serve], " + key + " }", 0);
        String refusal = failureOf(packages(storage, directory, FormatLevel.GATEWAY - 1).store(jar)).getMessage();
        assertTrue(refusal.contains("(format level 28)"), refusal);
        assertTrue(await(packages.keep(store(FormatLevel.GATEWAY, jar))));
    }

    @Test
    void aPackageThatNamesHoldOnExceptionWaitsUntilEveryNodeCanReadIt() throws Exception {
        Path jar = jar("roles.flow { kind = workflow, hold-on-exception = false }", 0, IdleFlow.class);
        String refusal = failureOf(packages(storage, directory, FormatLevel.REWIND - 1).store(jar)).getMessage();
        assertTrue(refusal.contains("the key hold-on-exception (format level 21)"), refusal);
        assertTrue(await(packages.keep(store(FormatLevel.REWIND, jar))));
    }

    private static String sas(String account) {
        return "&" + AccountSas.until("2999-01-01T00:00:00Z", "b", "sco", "rwlc")
                .token(account, SigningKey.ofBase64(DEVELOPMENT_KEY));
    }

    private static Map<String, String> sharedKey(String account, String url) {
        return new SharedKeySigner(account, SigningKey.ofBase64(DEVELOPMENT_KEY), SharedKeyScheme.SHARED_KEY, CLOCK)
                .sign(StorageService.BLOB, "GET", URI.create(url), Map.of("x-ms-version", "2021-12-02"));
    }

    private static int status(HttpClient http, String method, String url, Map<String, String> headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).method(method, HttpRequest.BodyPublishers.noBody());
        headers.forEach(request::header);
        return http.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static ActorRef<NodeAgentProtocol.Command> agent(Path node) {
        URI unused = URI.create("http://" + HOST + ":1");
        return compute.kit.spawn(NodeAgent.create(
                HostSettings.of(CONFIG), new NodeId("compute"), "rack", node, packages(compute, node, FormatLevel.UPDATES),
                new StorageAccess("", List.of(unused), DEVELOPMENT_ACCOUNT, DEVELOPMENT_KEY), new RoleNetwork(HOST, unused),
                NodeServices.NONE));
    }

    private static String store(int formatLevel, Path jar) throws IOException {
        return await(packages(storage, cloud.resolve("storage"), formatLevel).store(jar));
    }

    private static void putRow(String digest, byte[] key, byte[] value) throws IOException {
        PartitionId partition = PartitionId.parse("0.p." + digest);
        RowStore store = storage.stores.rowStore();
        await(store.commit(new RowBatch(partition, await(store.claim(partition)).epoch(), List.of(new RowOp.Put(key, value)))));
    }

    private static long chunks() {
        return storage.chunks.upkeep().status().toCompletableFuture().join()
                .firstEntry().getValue().orElseThrow().local().chunksByGroup().getOrDefault(0, 0L);
    }

    private Path jar(String conf, int paddingBytes) throws IOException {
        return jar(conf, paddingBytes, IdleWorker.class);
    }

    private Path jar(String conf, int paddingBytes, Class<?> role) throws IOException {
        Path jar = Files.createTempFile(directory, "package", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
                InputStream code = role.getResourceAsStream(role.getSimpleName() + ".class")) {
            out.setLevel(Deflater.NO_COMPRESSION);
            out.putNextEntry(new ZipEntry("padding"));
            out.write(new byte[paddingBytes]);
            out.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            out.write(conf.getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry("META-INF/services/io.lazuli.role.Role"));
            out.write(role.getName().getBytes(StandardCharsets.UTF_8));
            out.putNextEntry(new ZipEntry(role.getName().replace('.', '/') + ".class"));
            code.transferTo(out);
        }
        return jar;
    }

    private static List<String> files(Path parent) {
        return Stream.of(parent.toFile().list()).sorted().toList();
    }

    private static Throwable failureOf(CompletionStage<?> call) {
        return assertThrows(CompletionException.class, () -> await(call)).getCause();
    }

    private static void eventually(Runnable assertion) {
        compute.kit.createTestProbe().awaitAssert(PATIENCE, () -> {
            assertion.run();
            return null;
        });
    }

    /** The machine's clock, with a date that the test can move on. */
    private static final class SkippingClock implements Clock {

        private final ManualClock skipped = new ManualClock(0);

        @Override
        public long epochMillis() {
            return System.currentTimeMillis() + skipped.epochMillis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    }

    private static StoredPackages packages(StorageStack stack, Path dataDirectory, int formatLevel) {
        return stack.own(new StoredPackages(stack.stores.rowStore(), stack.blobs, dataDirectory.resolve("host"),
                () -> formatLevel));
    }
}
