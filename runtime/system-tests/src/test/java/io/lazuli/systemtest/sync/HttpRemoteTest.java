package io.lazuli.systemtest.sync;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.BlobCalls;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.FileBlobs;
import io.lazuli.storage.client.Retries;
import io.lazuli.storage.client.StorageAnswer;
import io.lazuli.storage.client.StorageClient;
import io.lazuli.storage.client.StorageRequest;
import io.lazuli.sync.Remote;
import io.lazuli.sync.RemoteException;
import io.lazuli.sync.RemoteException.Reason;
import io.lazuli.sync.remote.Access;
import io.lazuli.sync.remote.Connection;
import io.lazuli.sync.remote.HttpRemote;
import io.lazuli.sync.remote.RemoteLocation;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What travels between sync and a real blob service. */
@Timeout(300)
@Tag(Area.STORAGE)
class HttpRemoteTest {

    private static final int MIB = 1 << 20;
    private static final Remote.Attributes PLAIN = new Remote.Attributes(Instant.parse("2020-02-03T04:05:06.123456789Z"), false);
    private static final Remote.Attributes PROGRAM = new Remote.Attributes(Instant.parse("2021-01-01T00:00:00Z"), true);
    private static final Credential KEY = Credential.blobKey(Cloud.ACCOUNT, Cloud.ACCOUNT_KEY);
    private static final Optional<String> NEW = Optional.empty();

    @AutoClose
    private static TestCloud cloud;
    @AutoClose
    private static StorageClient other;
    private static String container;

    private final Line line = new Line();
    /** The first bytes of the target, each time that a download has called them final. */
    private final List<byte[]> reported = new ArrayList<>();
    @AutoClose
    private final Connection connection = connect("", container);
    private final Remote remote = new HttpRemote(connection);

    @TempDir
    Path files;

    /** Counts the bytes of content that are asked for or sent. It can break, and repeat a write as if its answer was lost. */
    private static final class Line implements Credential {

        final AtomicLong bytes = new AtomicLong();
        final AtomicBoolean losesAnswer = new AtomicBoolean();
        volatile boolean flipsBit;
        volatile long breaksAfterBytes = Long.MAX_VALUE;

        @Override
        public Signed sign(String method, URI uri, Map<String, String> headers) {
            if (bytes.get() >= breaksAfterBytes) {
                throw new UncheckedIOException(new IOException("the line is broken"));
            }
            String[] range = headers.getOrDefault("x-ms-range", "bytes=1-0").split("[=-]");
            bytes.addAndGet(Long.parseLong(headers.getOrDefault("Content-Length", "0"))
                    + Long.parseLong(range[2]) - Long.parseLong(range[1]) + 1);
            Map<String, String> sent = new HashMap<>(headers);
            sent.computeIfPresent("x-ms-content-crc64", (name, checksum) -> {
                byte[] bits = Base64.getDecoder().decode(checksum);
                bits[0] ^= (byte) (flipsBit ? 1 : 0);
                return Base64.getEncoder().encodeToString(bits);
            });
            return KEY.sign(method, uri, sent);
        }

        @Override
        public boolean learnsFrom(StorageAnswer answer) {
            return answer.status() > 200 && answer.isOk() && answer.header("ETag").isPresent() && losesAnswer.getAndSet(false);
        }

        long take() {
            breaksAfterBytes = Long.MAX_VALUE;
            return bytes.getAndSet(0);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        container = cloud.blobEndpoint("node-1") + "/" + Cloud.ACCOUNT + "/files";
        other = new StorageClient(List.of(container), KEY, Duration.ofSeconds(30), MIB);
        byOther(BlobCalls.createContainer(""));
    }

    @Test
    void smallFilesTravelWithTheirAttributesAndOnlyOnCondition() throws Exception {
        for (int size : List.of(0, 1, MIB)) {
            String name = "small/ä & +%?#\u0001 " + size + ".txt";
            byte[] bytes = random(size, size);
            Remote.Blob stored = upload(name, NEW, bytes);
            assertEquals(Optional.of(stored), remote.stat(name));
            assertArrayEquals(bytes, download(name, stored.etag(), null));
            assertReason(Reason.CHANGED, () -> upload(name, NEW, new byte[2]));
            String touched = remote.setAttributes(name, stored.etag(), PROGRAM);
            assertEquals(PROGRAM, remote.stat(name).orElseThrow().attributes());
            assertReason(Reason.CHANGED, () -> upload(name, Optional.of(stored.etag()), new byte[2]));
            assertReason(Reason.CHANGED, () -> download(name, stored.etag(), null));
            assertReason(Reason.CHANGED, () -> remote.delete(name, stored.etag()));
            remote.delete(name, touched);
            assertReason(Reason.CHANGED, () -> remote.delete(name, touched));
        }
        assertReason(Reason.REFUSED, () -> upload("n".repeat(1_025), NEW, new byte[1]));
    }

    @Test
    void listingAndChangesShowWhatWritesReturnBelowThePrefix() throws Exception {
        try (Connection below = connect("in/", container)) {
            Remote within = new HttpRemote(below);
            String cursor = within.cursor();
            remote.makeFolder("in/");
            upload("inside", NEW, new byte[1]);
            List<Remote.Item> items = List.of(
                    new Remote.Item("a\r&\u0001+", Remote.Kind.FILE, upload("in/a\r&\u0001+", NEW, new byte[3]).etag(), 3),
                    new Remote.Item("b\r\n", Remote.Kind.FILE, upload("in/b\r\n", NEW, new byte[3]).etag(), 3),
                    new Remote.Item("empty/", Remote.Kind.FOLDER, within.makeFolder("empty/"), 0));
            Remote.Listing listing = within.list(Optional.empty());
            assertEquals(Optional.empty(), listing.next());
            for (List<Remote.Item> shown : List.of(listing.items(), within.changes(cursor, Duration.ZERO).items())) {
                assertEquals(items, shown.stream().map(one -> new Remote.Item(one.name(), one.kind(), one.etag(), one.length()))
                        .toList());
                assertTrue(shown.stream().allMatch(one -> one.created().isAfter(Instant.EPOCH) && one.source().isEmpty()));
            }
            assertReason(Reason.OTHER_HISTORY, () -> within.changes("none", Duration.ZERO));
        }
    }

    @Test
    void onlyChangedBlocksTravelAlsoAfterARename() throws Exception {
        byte[] before = random(1, 8 * MIB);
        byte[] after = ByteBuffer.allocate(8 * MIB + 5).put(before, 0, 4 * MIB).put(new byte[5])
                .put(before, 4 * MIB, 4 * MIB).array();
        Remote.Blob first = upload("film.part", NEW, before);
        line.take();
        Remote.Blob renamed = remote.copy("film.part", first.etag(), "film.mp4", NEW, PROGRAM);
        assertEquals(0, line.take());
        assertEquals(Optional.of(renamed), remote.stat("film.mp4"));
        assertEquals(Optional.of("video/mp4"), byOther(BlobCalls.properties("/film.mp4")).header("Content-Type"));
        Remote.Blob changed = upload("film.mp4", Optional.of(remote.setAttributes("film.mp4", renamed.etag(), PLAIN)), after);
        assertTrue(line.take() < MIB);
        assertArrayEquals(after, download("film.mp4", changed.etag(), before));
        assertTrue(line.take() < MIB);
        assertArrayEquals(after, download("film.mp4", changed.etag(), null));
        assertReason(Reason.CHANGED, () -> remote.copy("film.mp4", renamed.etag(), "stale", NEW, PLAIN));
        assertReason(Reason.CHANGED, () -> remote.copy("film.mp4", changed.etag(), "film.part", NEW, PLAIN));
    }

    @Test
    void aMoveKeepsBlocksAndAttributesAndTheChangesNameItsSource() throws Exception {
        try (Connection below = connect("moves/", container)) {
            Remote within = new HttpRemote(below);
            byte[] bytes = random(11, 2 * MIB);
            String old = "a & +%?#.txt";
            String etag = upload("moves/" + old, NEW, bytes).etag();
            String taken = upload("moves/taken", NEW, new byte[1]).etag();
            assertReason(Reason.CHANGED, () -> within.move(old, etag, "taken"));
            assertEquals(Optional.empty(), within.move(old, taken, "film.mp4"));
            cloud.advance(Duration.ofMinutes(1));
            String cursor = within.cursor();
            Remote.Moved moved = within.move(old, etag, "film.mp4").orElseThrow();
            assertTrue(moved.complete());
            assertEquals(Optional.empty(), within.stat(old));
            assertEquals(Optional.of(moved.blob()), within.stat("film.mp4"));
            assertEquals(PLAIN, moved.blob().attributes());
            assertEquals(Optional.of("video/mp4"), byOther(BlobCalls.properties("/moves/film.mp4")).header("Content-Type"));
            assertEquals(List.of(new Remote.Source(old, Optional.of(etag)), new Remote.Source("film.mp4", Optional.empty())),
                    within.changes(cursor, Duration.ZERO).items().stream().filter(item -> item.name().equals("film.mp4"))
                            .map(item -> item.source().orElseThrow()).distinct().toList());
            line.take();
            assertArrayEquals(bytes, download("moves/film.mp4", moved.blob().etag(), bytes));
            assertTrue(line.take() < MIB);
            line.losesAnswer.set(true);
            assertReason(Reason.CHANGED, () -> within.move("taken", taken, "lost"));
            assertReason(Reason.CHANGED, () -> within.move("taken", taken, "lost"));
            assertEquals(1, within.stat("lost").orElseThrow().length());
        }
    }

    @Test
    void anInterruptedTransferGoesOnWhereItWas() throws Exception {
        byte[] bytes = random(2, 6 * MIB);
        line.breaksAfterBytes = 4 * MIB;
        assertReason(Reason.UNREACHABLE, () -> upload("broken", NEW, bytes));
        line.take();
        assertEquals(Optional.empty(), remote.stat("broken"));
        String etag = upload("broken", NEW, bytes).etag();
        assertTrue(line.take() < 3 * MIB);
        Files.write(files.resolve("target"), ByteBuffer.allocate(7 * MIB).put(bytes, 0, 4 * MIB).array());
        assertArrayEquals(bytes, resume("broken", etag, new byte[2 * MIB]));
        assertTrue(line.take() < 3 * MIB);
    }

    @Test
    void aPageBlobOfAnotherClientComesWholeAndGoesOnAfterABreak() throws Exception {
        byte[] page = random(3, 512);
        byOther(StorageRequest.of("PUT", "/disk").with("x-ms-blob-type", "PageBlob")
                .with("x-ms-blob-content-length", "" + 40 * MIB));
        String etag = byOther(StorageRequest.of("PUT", "/disk?comp=page").with("x-ms-page-write", "update")
                .with("x-ms-range", "bytes=0-511").withBody(page, 512)).header("ETag").orElseThrow();
        line.breaksAfterBytes = 35 * MIB;
        assertReason(Reason.UNREACHABLE, () -> download("disk", etag, null));
        line.take();
        assertArrayEquals(ByteBuffer.allocate(40 * MIB).put(page).array(), resume("disk", etag, null));
        assertTrue(line.take() < 8 * MIB);
        byte[] file = random(4, 2 * MIB);
        assertArrayEquals(file, resume("disk", upload("disk", Optional.of(etag), file).etag(), null));
    }

    @Test
    void aBlockThatDoesNotFitItsChecksumIsRefused() throws Exception {
        line.flipsBit = true;
        String refusal = assertThrows(RemoteException.class, () -> upload("damaged", NEW, random(13, 2 * MIB))).getMessage();
        assertTrue(refusal.contains("Crc64Mismatch"), refusal);
        assertEquals(Optional.empty(), remote.stat("damaged"));
    }

    @Test
    void aLongDownloadReportsOnlyBytesThatHaveArrived() throws Exception {
        byte[] bytes = random(12, 36 * MIB);
        assertArrayEquals(bytes, download("long", upload("long", NEW, bytes).etag(), null));
        assertFalse(reported.isEmpty());
        reported.forEach(first -> assertArrayEquals(Arrays.copyOf(bytes, first.length), first));
    }

    /** Page blobs are always copied in the background. */
    @Test
    void aCopyInTheBackgroundIsAwaitedAndIncompleteUntilThen() throws Exception {
        byte[] page = random(5, 512);
        byOther(StorageRequest.of("PUT", "/pages").with("x-ms-blob-type", "PageBlob").with("x-ms-blob-content-length", "512"));
        String etag = byOther(StorageRequest.of("PUT", "/pages?comp=page").with("x-ms-page-write", "update")
                .with("x-ms-range", "bytes=0-511").withBody(page, 512)).header("ETag").orElseThrow();
        String cursor = remote.cursor();
        Remote.Blob copy = remote.copy("pages", etag, "renamed-pages", NEW, PLAIN);
        assertArrayEquals(page, download("renamed-pages", copy.etag(), null));
        List<Remote.Item> changes = remote.changes(cursor, Duration.ZERO).items();
        assertEquals(List.of(Remote.Kind.INCOMPLETE, Remote.Kind.FILE), changes.stream().map(Remote.Item::kind).toList());
        assertEquals(copy.etag(), changes.getLast().etag());

        cursor = remote.cursor();
        Remote.Moved moved = remote.move("pages", etag, "moved-pages").orElseThrow();
        assertTrue(moved.complete());
        Remote.Item stored = remote.changes(cursor, Duration.ZERO).items().stream()
                .filter(item -> item.etag().equals(moved.blob().etag())).findFirst().orElseThrow();
        assertEquals(Optional.of(new Remote.Source("pages", Optional.of(etag))), stored.source());

        // The cloud answers before so large a copy is made, and deletes the source only at the second request.
        String large = byOther(StorageRequest.of("PUT", "/disk").with("x-ms-blob-type", "PageBlob")
                .with("x-ms-blob-content-length", Integer.toString(32 * MIB))).header("ETag").orElseThrow();
        assertTrue(remote.move("disk", large, "moved-disk").orElseThrow().complete());
        assertEquals(Optional.empty(), remote.stat("disk"));
    }

    @Test
    void aWriteWhoseAnswerWasLostIsNoConflict() throws Exception {
        for (int size : List.of(10, 2 * MIB)) {
            line.losesAnswer.set(true);
            Remote.Blob stored = upload("lost" + size, NEW, random(5, size));
            assertFalse(line.losesAnswer.getAndSet(true));
            assertEquals(stored, upload("lost" + size, NEW, random(5, size)));
            assertReason(Reason.CHANGED, () -> upload("lost" + size, NEW, random(6, size)));
            line.losesAnswer.set(true);
            Remote.Blob copy = remote.copy("lost" + size, stored.etag(), "copy" + size, NEW, PLAIN);
            assertEquals(Optional.of(copy), remote.stat("copy" + size));
        }
    }

    @Test
    void blocksThatOthersHaveLeftDoNotStopAnUpload() throws Exception {
        byte[] bytes = random(7, 2 * MIB);
        for (int idBytes : List.of(4, 48)) {
            putBlock("/left" + idBytes, Base64.getEncoder().encodeToString(new byte[idBytes]), new byte[9]);
            assertArrayEquals(bytes, download("left" + idBytes, upload("left" + idBytes, NEW, bytes).etag(), bytes));
        }
    }

    @Test
    void aFailedCheckPreventsTheWrite() throws Exception {
        putBlock("/checked-whole", "AAAA", new byte[9]);
        for (String name : List.of("checked", "checked-small", "checked-whole")) {
            byte[] bytes = random(8, name.endsWith("small") ? 5 : 2 * MIB);
            assertEquals("it has changed", assertThrows(IOException.class, () -> upload(name, NEW, bytes, () -> {
                throw new IOException("it has changed");
            })).getMessage());
            assertEquals(Optional.empty(), remote.stat(name));
        }
    }

    @Test
    void aCommitOfAnotherClientInBetweenIsAConflict() throws Exception {
        assertReason(Reason.CHANGED, () -> upload("raced", NEW, random(9, 2 * MIB), () -> {
            try {
                byOther(BlobCalls.put("/raced", new byte[1], 1));
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }));
    }

    @Test
    void otherBytesUnderOurBlockIdsAreNotTakenForOurs() throws Exception {
        byte[] ours = random(10, 2 * MIB);
        upload("edited", NEW, ours);
        String list = new String(byOther(StorageRequest.of("GET", "/edited?comp=blocklist")).body(), StandardCharsets.UTF_8);
        List<String> ids = Pattern.compile("<Name>(.*?)<").matcher(list).results().map(found -> found.group(1)).toList();
        byte[] block = new byte[Integer.parseInt(list.split("</?Size>")[1])];
        byte[] theirs = ByteBuffer.wrap(ours.clone()).put(block).array();
        Map<String, String> stale = FileBlobs.metadataOf(byOther(BlobCalls.properties("/edited")));
        cloud.advance(Duration.ofMinutes(1));
        putBlock("/edited", ids.getFirst(), block);
        String etag = byOther(FileBlobs.withMetadata(BlobCalls.commit("/edited", ids, md5(ours)), stale))
                .header("ETag").orElseThrow();
        assertArrayEquals(theirs, download("edited", etag, ours));
        assertArrayEquals(ours, download("edited", upload("edited", Optional.of(etag), ours).etag(), null));
    }

    @Test
    void aDeadNodeIsLeftForAnother() throws Exception {
        try (ServerSocket dead = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Connection two = connect("", "http://127.0.0.1:" + dead.getLocalPort() + "/a/files", container)) {
            Thread.startVirtualThread(() -> hangUp(dead));
            assertEquals(Optional.empty(), new HttpRemote(two).stat("nothing"));
        }
    }

    private static void hangUp(ServerSocket server) {
        try (server) {
            server.accept().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Connection connect(String prefix, String... urls) {
        return new Connection(
                new RemoteLocation(Cloud.ACCOUNT, "files", prefix), new Access(List.of(urls), line, Trust.PUBLIC_ROOTS, ""),
                        Optional::empty);
    }

    private Remote.Blob upload(String name, Optional<String> expected, byte[] bytes) throws Exception {
        return upload(name, expected, bytes, () -> { });
    }

    private Remote.Blob upload(String name, Optional<String> expected, byte[] bytes, Remote.Check check) throws Exception {
        try (FileChannel file = FileChannel.open(Files.write(files.resolve("source"), bytes))) {
            return remote.upload(name, expected, new Remote.Upload(file, bytes.length, PLAIN, check));
        }
    }

    private byte[] download(String name, String etag, byte[] similar) throws Exception {
        Files.deleteIfExists(files.resolve("target"));
        return resume(name, etag, similar);
    }

    private byte[] resume(String name, String etag, byte[] similar) throws Exception {
        try (FileChannel old = similar == null ? null : FileChannel.open(Files.write(files.resolve("similar"), similar));
                FileChannel target = FileChannel.open(files.resolve("target"), CREATE, READ, WRITE)) {
            remote.download(name, etag, Optional.ofNullable(old), target,
                    position -> reported.add(Arrays.copyOf(Files.readAllBytes(files.resolve("target")), (int) position)));
        }
        return Files.readAllBytes(files.resolve("target"));
    }

    private static void putBlock(String path, String id, byte[] bytes) throws Exception {
        byOther(BlobCalls.putBlock(path, id, bytes, md5(bytes)));
    }

    private static StorageAnswer byOther(StorageRequest request) throws IOException, InterruptedException {
        StorageAnswer answer = other.send(request, Duration.ofMinutes(1), Retries.NONE);
        assertTrue(answer.isOk(), answer.cause());
        return answer;
    }

    private static String md5(byte[] bytes) {
        return Base64.getEncoder().encodeToString(BlobCalls.md5().digest(bytes));
    }

    private static byte[] random(long seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static void assertReason(Reason reason, Executable call) {
        RemoteException refusal = assertThrows(RemoteException.class, call);
        assertEquals(reason, refusal.reason(), refusal.getMessage());
    }
}
