package io.lazuli.systemtest.webdav;

import static io.lazuli.kernel.Blocking.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobReply;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.BlobQuery;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.CopyOrigin;
import io.lazuli.storage.partition.blob.Provenance;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.webdav.DavServer;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A second server on the node, whose storage fails or is changed at chosen moments. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.STORAGE)
class WebDavFaultsTest {

    private static final BlobDraft PLAIN = new BlobDraft(BlobHeaders.NONE, Map.of(), null, null, null, false);

    private final DriveCloud shared;
    private final DavServer server;
    private final HttpEdge edge;
    private final Dav account;
    /** Runs before each call of the storage, with its name and arguments. What it throws is the call's failure. */
    private volatile BiConsumer<String, List<Object>> before = (call, arguments) -> { };
    /** The answers of calls that do not reach the storage. */
    private final Map<String, Supplier<CompletionStage<?>>> instead = new ConcurrentHashMap<>();

    WebDavFaultsTest(DriveCloud shared) {
        this.shared = shared;
        ServiceContext node = shared.node();
        server = new DavServer(faulty(shared.blobs()), node.rows(), node.require(AccountKeys.class), node.clock());
        edge = await(server.listen(node.require(Vertx.class), HttpEdgeSettings.of(node.config()), "127.0.0.1", 0,
                node.require(DevicePasswords.class), List.of()));
        account = shared.ann.at("http://127.0.0.1:" + edge.port() + "/" + DriveCloud.ACCOUNT + "/");
    }

    private BlobService faulty(BlobService blobs) {
        return (BlobService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlobService.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("attributed")) {
                        return faulty((BlobService) method.invoke(blobs, arguments));
                    }
                    before.accept(method.getName(), arguments == null ? List.of() : Arrays.asList(arguments));
                    return instead.containsKey(method.getName()) ? instead.get(method.getName()).get()
                            : method.invoke(blobs, arguments);
                });
    }

    @AfterEach
    void stop() {
        await(edge.stop());
        server.close();
    }

    private void failing(StorageErrorCode error, BiPredicate<String, List<Object>> calls) {
        before = (call, arguments) -> {
            if (calls.test(call, arguments)) {
                throw new StorageException(error);
            }
        };
    }

    @Test
    void aCopyThatFailsKeepsSourceAndDestination() {
        Dav dav = account.inNew("failing");
        dav.create("new", "n".repeat(100_000));
        dav.create("old", "precious");
        failing(StorageErrorCode.INSUFFICIENT_STORAGE, (call, arguments) -> call.equals("change"));
        dav.transfer(507, "MOVE", "new", "old");
        dav.expect(507, "PUT", "old", "other");
        assertEquals("precious", dav.read("old"));

        before = (call, arguments) -> { };
        dav.transfer(204, "MOVE", "new", "old");
        assertEquals("n".repeat(100_000), dav.read("old"));
    }

    @Test
    void aFolderThatCannotBeCopiedWholeIsNotRemovedAndRemovesNothing() {
        Dav dav = account.inNew("partly");
        Stream.of("from/a", "from/b", "to/other").forEach(name -> shared.put("partly", name, name, Map.of()));
        failing(StorageErrorCode.SERVER_BUSY, (call, arguments) -> call.equals("beginCopy") && arguments.contains("to/b"));

        String report = dav.transfer(207, "MOVE", "from/", "to/").body();
        assertEquals(List.of("/" + DriveCloud.ACCOUNT + "/partly/from/b"), Dav.texts(report, "href"));
        assertEquals(List.of("a", "b"), dav.list("from/"));
        assertEquals(List.of("a", "other"), dav.list("to/"));
    }

    @Test
    void aSourceThatChangesDuringItsMoveStays() {
        Dav dav = account.inNew("changing");
        dav.create("a", "first");
        before = (call, arguments) -> {
            if (call.equals("delete")) {
                shared.put("changing", "a", "second", Map.of());
            }
        };
        dav.transfer(409, "MOVE", "a", "b");
        assertEquals(List.of("second", "first"), List.of(dav.read("a"), dav.read("b")));
        assertEquals(List.of(), await(shared.blobs().list(DriveCloud.ACCOUNT, "changing",
                new BlobQuery("", null, null, null, 10, new BlobService.Include(false, true, false, false)))).items().stream()
                .filter(item -> Provenance.of(item.state()).deletion() != null).toList());
    }

    /** The storage copies page blobs in the background. */
    @Test
    void aCopyInTheBackgroundIsAwaited() {
        Dav dav = account.inNew("pending");
        await(shared.blobs().change(DriveCloud.ACCOUNT, "pending",
                new BlobCommand.PutPageBlob("disk", PLAIN, 32 << 20, 0, BlobConditions.NONE, rules())));
        dav.transfer(201, "MOVE", "disk", "moved");
        assertEquals(BlobState.CopyStatus.SUCCESS, shared.blob("pending", "moved").copy().status());
        assertEquals(List.of("moved"), dav.list(""));
    }

    @Test
    void aCopyThatFailsInTheBackgroundLeavesNothingAndIsNeverReadAsEmpty() {
        Dav dav = account.inNew("aborted");
        dav.create("a", "content");
        instead.put("beginCopy", () -> CompletableFuture.completedStage(abortedCopy("b")));
        dav.transfer(409, "MOVE", "a", "b");
        assertEquals(List.of("a"), dav.list(""));

        abortedCopy("c");
        dav.expect(409, "GET", "c", "");
        dav.transfer(409, "MOVE", "c", "a");
        assertEquals("content", dav.read("a"));
    }

    /** Returns the answer that it was begun with. */
    private BlobReply.Done abortedCopy(String name) {
        CopyOrigin origin = new CopyOrigin.Here(DriveCloud.ACCOUNT, "aborted", new BlobTarget("a"), "\"other\"");
        BlobReply.Done begun = await(shared.blobs().change(DriveCloud.ACCOUNT, "aborted", new BlobCommand.BeginCopy(name, PLAIN,
                BlobKind.BLOCK, new BlobCommand.CopySource("a", 7, origin), BlobConditions.NONE, rules())));
        await(shared.blobs().change(DriveCloud.ACCOUNT, "aborted",
                new BlobCommand.AbortCopy(name, begun.state().copy().id(), BlobConditions.NONE)));
        return begun;
    }

    private AccountRules rules() {
        return await(shared.blobs().rules(DriveCloud.ACCOUNT));
    }

    @Test
    void aWriteThatAnotherOvertakesIsJudgedAgain() {
        Dav dav = account.inNew("overtaken");
        dav.create("a", "first");
        String etag = dav.property("a", "getetag");
        AtomicInteger writes = new AtomicInteger();
        before = (call, arguments) -> {
            if (call.equals("change") && writes.getAndIncrement() < 2) {
                shared.put("overtaken", "a", "between", Map.of());
            }
        };
        dav.expect(412, "PUT", "a", "conditional", "If", "([" + etag + "])");
        dav.expect(204, "PUT", "a", "x".repeat(100_000));
        assertEquals("x".repeat(100_000), dav.read("a"));
    }

    @Test
    void busyStorageAndAnUnfinishedUpgradeAskForAnotherTry() {
        Dav dav = account.inNew("busy");
        failing(StorageErrorCode.SERVER_BUSY, (call, arguments) -> call.equals("find"));
        assertTrue(dav.expect(503, "GET", "a", "").headers().firstValue("Retry-After").isPresent());
        failing(StorageErrorCode.UPGRADE_NOT_FINISHED, (call, arguments) -> call.equals("keepVersions"));
        assertTrue(dav.expect(503, "PUT", "a", "").body().contains("upgraded"));
        assertEquals(List.of(), dav.list(""));
    }

    @Test
    void aStopLetsARequestEnd() {
        Dav dav = account.inNew("stopping");
        before = (call, arguments) -> {
            if (call.equals("change")) {
                edge.stop();
            }
        };
        dav.create("a", "kept");
        assertEquals("kept", shared.ann.read("stopping/a"));
    }

    @Test
    void aFolderBeyondTheLimitIsRefusedWhole() {
        Dav dav = account.inNew("huge");
        IntStream.range(0, 251).forEach(number -> shared.put("huge", "dir/" + number, "", Map.of()));
        // Each page is the first one, so the folder has no end.
        before = (call, arguments) -> {
            if (call.equals("list") && arguments.get(2) instanceof BlobQuery query) {
                arguments.set(2,
                        new BlobQuery(query.prefix(), query.delimiter(), null, null, query.maxResults(), query.include()));
            }
        };
        assertTrue(dav.expect(403, "DELETE", "dir/", "").body().contains("more than 10000"));
        assertEquals(251, shared.ann.list("huge/dir/").size());
    }
}
