package io.lazuli.systemtest.identity;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.azure.core.exception.HttpResponseException;
import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.models.TableEntity;
import com.azure.data.tables.models.TableEntityUpdateMode;
import com.azure.data.tables.models.TableServiceProperties;
import com.azure.data.tables.models.TableTransactionAction;
import com.azure.data.tables.models.TableTransactionActionType;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.models.AccessTier;
import com.azure.storage.blob.models.BlobHttpHeaders;
import com.azure.storage.blob.models.BlobImmutabilityPolicy;
import com.azure.storage.blob.models.BlobImmutabilityPolicyMode;
import com.azure.storage.blob.models.BlobListDetails;
import com.azure.storage.blob.models.BlobRequestConditions;
import com.azure.storage.blob.models.BlobServiceProperties;
import com.azure.storage.blob.models.BlockListType;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.models.PageRange;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import com.azure.storage.blob.specialized.BlobLeaseClientBuilder;
import com.azure.storage.blob.specialized.BlockBlobClient;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.models.QueueServiceProperties;
import com.azure.storage.queue.models.SendMessageResult;
import com.microsoft.durabletask.DurableTaskClient;
import io.lazuli.systemtest.workflows.RawHub;
import io.lazuli.testing.Await;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The operations that the rows of {@code data-roles.txt} name. */
final class SdkOperations {

    /** Of the container, the table and the hub that all operations share. */
    private static final String SHARED = "shared";
    private static final String HUB_PATH = TokenCloud.ACCOUNT + "/" + SHARED;
    private static final int PAGE = 512;
    private static final BinaryData DATA = BinaryData.fromString("hello");
    private static final Map<String, String> PAIR = Map.of("a", "b");
    private static final String WHERE = "a = 'b'";

    private static final Consumer<Place> NOTHING = at -> { };
    private static final Consumer<Place> CONTAINER = at -> at.newContainer().create();
    private static final Consumer<Place> BLOB = at -> at.blob().upload(DATA, true);
    private static final Consumer<Place> TAGGED = at -> at.put(new BlockBlobSimpleUploadOptions(DATA).setTags(PAIR));
    private static final Consumer<Place> VERSIONS = at -> {
        at.kept().set(0, at.blocks().upload(DATA).getVersionId());
        BLOB.accept(at);
    };
    private static final Consumer<Place> QUEUE = at -> at.queue().create();
    private static final Consumer<Place> MESSAGE = QUEUE.andThen(at -> {
        SendMessageResult sent = at.queue().sendMessage("hello");
        at.kept().addAll(0, List.of(sent.getMessageId(), sent.getPopReceipt()));
    });
    private static final Consumer<Place> ENTITY = at -> at.table().createEntity(at.entity());
    private static final Consumer<Place> HUB = at -> at.newHub().createTaskHub(false);
    private static final Consumer<Place> WORKFLOW = at -> at.hub().scheduleNewOrchestrationInstance("flow", "", at.name());

    private final Map<String, Operation> operations = new HashMap<>();
    private final AtomicInteger places = new AtomicInteger();
    private final TokenCloud.Sdks almighty;

    private record Operation(Consumer<Place> prepare, Consumer<Place> run) {}

    /** @param almighty has all roles. Its account keeps versions */
    SdkOperations(TokenCloud.Sdks almighty) {
        this.almighty = almighty;
        almighty.blobs().createBlobContainer(SHARED);
        almighty.tables().createTable(SHARED);
        almighty.hubs().apply(HUB_PATH).createTaskHub(false);
        addBlobs();
        addQueues();
        addTables();
        addWorkflows();
    }

    Set<String> names() {
        return operations.keySet();
    }

    /** @param prepared whether what it works on is made first. A refusal must not depend on that, so its tests save the time */
    void run(String name, TokenCloud.Sdks sdks, boolean prepared) {
        Place place = new Place(sdks, "cell" + places.incrementAndGet(), new ArrayList<>(List.of("2020-01-01T00:00:00Z", "AA")));
        if (prepared) {
            operations.get(name).prepare().accept(new Place(almighty, place.name(), place.kept()));
        }
        operations.get(name).run().accept(place);
    }

    private void add(String name, Consumer<Place> prepare, Consumer<Place> run) {
        operations.put(name, new Operation(prepare, run));
    }

    private void addBlobs() {
        add("list containers", NOTHING, at -> at.blobs().listBlobContainers().forEach(SdkOperations::found));
        add("account information", NOTHING, at -> at.blobs().getAccountInfo());
        add("get blob service properties", NOTHING, at -> at.blobs().getProperties());
        add("set blob service properties", NOTHING, at -> at.blobs().setProperties(new BlobServiceProperties()));
        add("blob delegation key", NOTHING, at -> at.blobs().getUserDelegationKey(null, tomorrow()));
        add("create container", NOTHING, at -> at.newContainer().create());
        add("container properties", NOTHING, at -> at.container().getProperties());
        add("set container metadata", NOTHING, at -> at.container().setMetadata(PAIR));
        add("lease container", CONTAINER, at -> new BlobLeaseClientBuilder().containerClient(at.newContainer())
                .buildClient().acquireLease(-1));
        add("delete container", CONTAINER, at -> at.newContainer().delete());
        add("get container ACL", NOTHING, at -> at.container().getAccessPolicy());
        add("set container ACL", NOTHING, at -> at.container().setAccessPolicy(null, List.of()));
        add("list blobs", NOTHING, at -> at.container().listBlobs().forEach(SdkOperations::found));
        add("list blobs with tags", NOTHING, at -> at.container().listBlobs(
                new ListBlobsOptions().setDetails(new BlobListDetails().setRetrieveTags(true)), null)
                .forEach(SdkOperations::found));
        add("list changes", NOTHING, at -> send(at.container(), HttpMethod.GET, "changes"));
        add("keep versions", NOTHING, at -> send(at.container(), HttpMethod.PUT, "keepversions"));
        add("move blob", BLOB, at -> send(at.container(), new HttpRequest(HttpMethod.PUT,
                at.blob().getBlobUrl() + "-moved?comp=move&source=" + at.blob().getBlobName())
                .setHeader(HttpHeaderName.fromString("x-ms-source-if-match"), "*")));
        add("get blob", BLOB, at -> at.blob().downloadContent());
        add("blob properties", BLOB, at -> at.blob().getProperties());
        add("get block list", BLOB, at -> at.blocks().listBlocks(BlockListType.ALL));
        add("put blob", BLOB, at -> at.blob().upload(DATA, true));
        add("put block", NOTHING, at -> at.blocks().stageBlock("AAAA", DATA));
        add("put block list", NOTHING, at -> at.blocks().commitBlockList(List.of()));
        add("append block", at -> at.blob().getAppendBlobClient().create(), at ->
                at.blob().getAppendBlobClient().appendBlock(DATA.toStream(), DATA.getLength()));
        add("put page", at -> at.blob().getPageBlobClient().create(PAGE), at -> at.blob().getPageBlobClient()
                .uploadPages(new PageRange().setStart(0).setEnd(PAGE - 1), new ByteArrayInputStream(new byte[PAGE])));
        add("set blob properties", BLOB, at -> at.blob().setHttpHeaders(new BlobHttpHeaders().setContentType("a/b")));
        add("set blob metadata", BLOB, at -> at.blob().setMetadata(PAIR));
        add("set blob tier", BLOB, at -> at.blob().setAccessTier(AccessTier.COOL));
        add("lease blob", BLOB, at -> new BlobLeaseClientBuilder().blobClient(at.blob()).buildClient().acquireLease(-1));
        add("snapshot blob", BLOB, at -> at.blob().createSnapshot());
        add("copy blob", BLOB, at -> at.other().beginCopy(at.blob().getBlobUrl(), null));
        add("copy blob from URL", BLOB, at -> at.other().copyFromUrl(at.blob().getBlobUrl()));
        add("put block from URL", BLOB, at ->
                at.other().getBlockBlobClient().stageBlockFromUrl("AAAA", at.blob().getBlobUrl(), null));
        add("delete blob", BLOB, at -> at.blob().delete());
        add("undelete blob", BLOB, at -> at.blob().undelete());
        add("set legal hold", BLOB, at -> at.blob().setLegalHold(false));
        add("delete version", VERSIONS, at -> at.blob().getVersionClient(at.kept().get(0)).delete());
        add("get tags", BLOB, at -> at.blob().getTags());
        add("set tags", BLOB, at -> at.blob().setTags(PAIR));
        add("put blob with tags", NOTHING, at -> at.put(new BlockBlobSimpleUploadOptions(DATA).setTags(PAIR)));
        add("put blob if tags", TAGGED, at -> at.put(new BlockBlobSimpleUploadOptions(DATA)
                .setRequestConditions(new BlobRequestConditions().setTagsConditions(WHERE))));
        add("find by tags", NOTHING, at -> at.blobs().findBlobsByTags(WHERE).forEach(SdkOperations::found));
        add("find by tags in container", NOTHING, at -> at.container().findBlobsByTags(WHERE).forEach(SdkOperations::found));
        add("set immutability policy", BLOB, at -> at.blob().setImmutabilityPolicy(immutable()));
        add("delete immutability policy", BLOB, at -> at.blob().deleteImmutabilityPolicy());
        add("put immutable blob", NOTHING,
                at -> at.put(new BlockBlobSimpleUploadOptions(DATA).setImmutabilityPolicy(immutable())));
    }

    /** A request that the SDK does not know. */
    private static void send(BlobContainerClient container, HttpMethod method, String comp) {
        send(container, new HttpRequest(method, container.getBlobContainerUrl() + "?restype=container&comp=" + comp));
    }

    private static void send(BlobContainerClient container, HttpRequest request) {
        request.setHeader(HttpHeaderName.fromString("x-ms-version"), container.getServiceVersion().getVersion());
        try (HttpResponse answer = container.getHttpPipeline().sendSync(request, Context.NONE)) {
            if (answer.getStatusCode() / 100 != 2) {
                throw new HttpResponseException(request.getUrl() + " got " + answer.getStatusCode(), answer);
            }
        }
    }

    private void addQueues() {
        add("list queues", NOTHING, at -> at.queues().listQueues().forEach(SdkOperations::found));
        add("get queue service properties", NOTHING, at -> at.queues().getProperties());
        add("set queue service properties", NOTHING, at -> at.queues().setProperties(new QueueServiceProperties()));
        add("queue delegation key", NOTHING, at -> at.queues().getUserDelegationKey(null, tomorrow()));
        add("create queue", NOTHING, at -> at.queue().create());
        add("queue properties", QUEUE, at -> at.queue().getProperties());
        add("set queue metadata", QUEUE, at -> at.queue().setMetadata(PAIR));
        add("delete queue", QUEUE, at -> at.queue().delete());
        add("get queue ACL", QUEUE, at -> at.queue().getAccessPolicy().forEach(SdkOperations::found));
        add("set queue ACL", QUEUE, at -> at.queue().setAccessPolicy(List.of()));
        add("put message", QUEUE, at -> at.queue().sendMessage("hello"));
        add("peek messages", MESSAGE, at -> at.queue().peekMessage());
        add("get messages", MESSAGE, at -> at.queue().receiveMessage());
        add("delete message", MESSAGE, at -> at.queue().deleteMessage(at.kept().get(0), at.kept().get(1)));
        add("update message", MESSAGE,
                at -> at.queue().updateMessage(at.kept().get(0), at.kept().get(1), "new", Duration.ZERO));
        add("clear messages", MESSAGE, at -> at.queue().clearMessages());
    }

    private void addTables() {
        add("list tables", NOTHING, at -> at.tables().listTables().forEach(SdkOperations::found));
        add("get table service properties", NOTHING, at -> at.tables().getProperties());
        add("set table service properties", NOTHING, at -> at.tables().setProperties(new TableServiceProperties()));
        add("create table", NOTHING, at -> at.tables().createTable(at.name()));
        add("delete table", at -> at.tables().createTable(at.name()), at -> at.tables().deleteTable(at.name()));
        add("get table ACL", NOTHING, at -> at.table().getAccessPolicies());
        add("set table ACL", NOTHING, at -> at.table().setAccessPolicies(List.of()));
        add("query entities", ENTITY, at -> at.table().listEntities().forEach(SdkOperations::found));
        add("get entity", ENTITY, at -> at.table().getEntity("p", at.name()));
        add("insert entity", NOTHING, at -> at.table().createEntity(at.entity()));
        add("upsert entity", NOTHING, at -> at.table().upsertEntity(at.entity()));
        add("merge entity", ENTITY, at -> at.table().updateEntity(at.entity(), TableEntityUpdateMode.MERGE));
        add("replace entity", ENTITY, at -> at.table().updateEntity(at.entity(), TableEntityUpdateMode.REPLACE));
        add("delete entity", ENTITY, at -> at.table().deleteEntity("p", at.name()));
        add("transaction", NOTHING, at -> at.table().submitTransaction(
                List.of(new TableTransactionAction(TableTransactionActionType.CREATE, at.entity()))));
    }

    private void addWorkflows() {
        add("create hub", NOTHING, at -> at.newHub().createTaskHub(false));
        add("delete hub", HUB, at -> at.newHub().deleteTaskHub());
        add("start workflow", NOTHING, at -> at.hub().scheduleNewOrchestrationInstance("flow"));
        add("get workflow", WORKFLOW, at -> at.hub().getInstanceMetadata(at.name(), true));
        add("signal workflow", WORKFLOW, at -> at.hub().raiseEvent(at.name(), "go"));
        add("terminate workflow", WORKFLOW, at -> at.hub().terminate(at.name(), "enough"));
        add("purge workflow", NOTHING, at -> at.hub().purgeInstance(at.name()));
        add("get work items", WORKFLOW, SdkOperations::work);
    }

    private static void found(Object listed) {
        assertNotNull(listed);
    }

    /** The SDK's worker hides a refusal and tries again, so this speaks the protocol itself. */
    private static void work(Place at) {
        try (RawHub hub = at.sdks().rawHubs().apply(HUB_PATH); RawHub.Worker worker = hub.work()) {
            Await.until("an item or a refusal", () -> worker.poll(Duration.ZERO).isPresent() || worker.ended.isDone());
            if (worker.ended.isDone()) {
                throw worker.ended.join().asRuntimeException();
            }
        }
    }

    static OffsetDateTime tomorrow() {
        return OffsetDateTime.now(ZoneOffset.UTC).plusDays(1);
    }

    private static BlobImmutabilityPolicy immutable() {
        return new BlobImmutabilityPolicy().setExpiryTime(tomorrow()).setPolicyMode(BlobImmutabilityPolicyMode.UNLOCKED);
    }

    /**
     * Where one cell works.
     *
     * @param name of all that is the cell's own
     * @param kept ids that the preparation has learnt
     */
    private record Place(TokenCloud.Sdks sdks, String name, List<String> kept) {

        BlobServiceClient blobs() {
            return sdks.blobs();
        }

        BlobContainerClient container() {
            return blobs().getBlobContainerClient(SHARED);
        }

        BlobContainerClient newContainer() {
            return blobs().getBlobContainerClient(name);
        }

        BlobClient blob() {
            return container().getBlobClient(name);
        }

        BlobClient other() {
            return container().getBlobClient(name + "-copy");
        }

        BlockBlobClient blocks() {
            return blob().getBlockBlobClient();
        }

        QueueServiceClient queues() {
            return sdks.queues();
        }

        QueueClient queue() {
            return queues().getQueueClient(name);
        }

        TableServiceClient tables() {
            return sdks.tables();
        }

        TableClient table() {
            return tables().getTableClient(SHARED);
        }

        TableEntity entity() {
            return new TableEntity("p", name);
        }

        DurableTaskClient hub() {
            return sdks.hubs().apply(HUB_PATH);
        }

        DurableTaskClient newHub() {
            return sdks.hubs().apply(TokenCloud.ACCOUNT + "/" + name);
        }

        void put(BlockBlobSimpleUploadOptions options) {
            blocks().uploadWithResponse(options, null, Context.NONE);
        }
    }
}
