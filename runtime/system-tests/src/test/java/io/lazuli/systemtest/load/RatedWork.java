package io.lazuli.systemtest.load;

import com.azure.core.credential.AzureNamedKeyCredential;
import com.azure.core.util.Context;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.ListEntitiesOptions;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.azure.storage.queue.models.QueueMessageItem;
import io.lazuli.security.PercentCoding;
import io.lazuli.systemtest.load.ConstantRateClient.Answer;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.testing.process.MachineCloud;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a {@link ConstantRateClient} does with one queue, one table and one container, and what it was told. Every read is of
 * something that was acknowledged before. One client at a time; {@link #broken} after the last one.
 */
public final class RatedWork {

    private static final Duration HOLD = Duration.ofSeconds(20);
    /** Longer than the queue is looked through in the end. */
    private static final Duration LONG_HOLD = Duration.ofHours(1);
    /** Messages that wait from the beginning, so that no receive comes back with nothing. */
    private static final int BACKLOG = 100;
    private static final int RECEIVE_COUNT = 32;
    /** A message that the SDK sends again would look like one that was given to two readers. */
    private static final RequestRetryOptions ONE_TRY = new RequestRetryOptions(RetryPolicyType.FIXED, 1, 30, null, null, null);
    private static final Map<String, String> HEADERS = Map.of(
            "x-ms-version", "2021-12-02", "Content-Type", "application/json", "Accept", "application/json;odata=nometadata",
            "Prefer", "return-no-content", "x-ms-blob-type", "BlockBlob");
    private static final Pattern MESSAGE = Pattern.compile(
            "<MessageId>(.*?)</MessageId>.*<PopReceipt>(.*?)</PopReceipt>.*<MessageText>(.*?)</MessageText>", Pattern.DOTALL);

    private record Held(String text, String messageId, String popReceipt, long receiveBeganNanos) {}

    /** Names that were acknowledged, of which any can be picked. */
    private static final class Acknowledged {
        private final List<String> names = new ArrayList<>();
        private final Set<String> notFound = new TreeSet<>();
    }

    private final MachineCloud cloud;
    private final String name;
    private final String signature;
    private final QueueLedger ledger = new QueueLedger(HOLD.toNanos());
    private final Deque<Held> held = new ArrayDeque<>();
    private final Acknowledged rows = new Acknowledged();
    private final Acknowledged blobs = new Acknowledged();
    private final SplittableRandom random = new SplittableRandom(1);
    private long last;

    /** @param name of the queue, the table and the container: a-z and 0-9; @param signature that allows everything with them */
    public RatedWork(MachineCloud cloud, String name, String signature) {
        this.cloud = cloud;
        this.name = name;
        this.signature = signature;
    }

    /** Makes the queue, the table and the container, and what the first reads need. */
    public void prepare() {
        Traffic.create(attempt -> queues(attempt).getQueueClient(name).createIfNotExists());
        Traffic.create(attempt -> tables(attempt).createTableIfNotExists(name));
        Traffic.create(attempt -> containers(attempt).createBlobContainerIfNotExists(name));
        QueueClient queue = queues(0).getQueueClient(name);
        for (int i = 0; i < BACKLOG; i++) {
            Traffic.create(attempt -> {
                String text = next();
                ledger.putUnknown(text);
                queue.sendMessage(text);
                ledger.putAcknowledged(text);
            });
        }
    }

    private String next() {
        return "n" + ++last;
    }

    /** All that is done at one node. */
    public List<Operation> operationsAt(String node) {
        String queue = cloud.endpoint(node, "queue") + "/" + name + "/messages";
        String table = cloud.endpoint(node, "table") + "/" + name;
        String container = cloud.endpoint(node, "blob") + "/" + name + "/";
        return List.of(
                new Operation("queue", "put", number -> put(queue)),
                new Operation("table", "insert", number -> insert(table)),
                new Operation("blob", "put", number -> upload(container)),
                new Operation("queue", "receive", number -> receive(queue)),
                new Operation("table", "read",
                        number -> read(rows, picked -> table + "(PartitionKey='p',RowKey='" + picked + "')")),
                new Operation("blob", "get", number -> read(blobs, picked -> container + picked)),
                new Operation("queue", "delete", number -> delete(queue)));
    }

    private Call put(String queue) {
        String text = next();
        return new Call(HttpMethod.POST, queue + "?" + signature, HEADERS,
                "<QueueMessage><MessageText>" + text + "</MessageText></QueueMessage>", answer -> {
                    if (answer.succeeded()) {
                        ledger.putAcknowledged(text);
                    } else {
                        ledger.putUnknown(text);
                    }
                });
    }

    private Call receive(String queue) {
        String url = queue + "?numofmessages=1&visibilitytimeout=" + HOLD.toSeconds() + "&" + signature;
        return new Call(HttpMethod.GET, url, HEADERS, "", answer -> {
            Matcher message = MESSAGE.matcher(answer.body());
            if (message.find()) {
                ledger.delivered(message.group(3), answer.sentNanos(), System.nanoTime());
                held.add(new Held(message.group(3), message.group(1), message.group(2), answer.sentNanos()));
            }
        });
    }

    /** Of a message that is surely still held. */
    private Call delete(String queue) {
        while (!held.isEmpty() && System.nanoTime() - held.peek().receiveBeganNanos > HOLD.toNanos() / 2) {
            held.remove();
        }
        Held message = held.poll();
        if (message == null) {
            return null;
        }
        String receipt = PercentCoding.encode(message.popReceipt);
        String url = queue + "/" + message.messageId + "?popreceipt=" + receipt + "&" + signature;
        return new Call(HttpMethod.DELETE, url, HEADERS, "", answer -> deleted(message, answer));
    }

    private void deleted(Held message, Answer answer) {
        if (answer.succeeded()) {
            ledger.deleteAcknowledged(message.text, System.nanoTime());
        } else {
            ledger.deleteUnknown(message.text);
            if (answer.refusal().startsWith("4")) {
                ledger.deleteRefused(message.text, message.receiveBeganNanos, System.nanoTime());
            }
        }
    }

    private Call insert(String table) {
        String row = next();
        return new Call(HttpMethod.POST, table + "?" + signature, HEADERS, "{\"PartitionKey\":\"p\",\"RowKey\":\"" + row + "\"}",
                answer -> note(rows, row, answer));
    }

    private Call upload(String container) {
        String blob = next();
        return new Call(HttpMethod.PUT, container + blob + "?" + signature, HEADERS, blob, answer -> note(blobs, blob, answer));
    }

    private static void note(Acknowledged all, String name, Answer answer) {
        if (answer.succeeded()) {
            all.names.add(name);
        }
    }

    private Call read(Acknowledged all, UnaryOperator<String> url) {
        if (all.names.isEmpty()) {
            return null;
        }
        String picked = all.names.get(random.nextInt(all.names.size()));
        return new Call(HttpMethod.GET, url.apply(picked) + "?" + signature, HEADERS, "", answer -> {
            if (answer.succeeded() ? !answer.body().contains(picked) : answer.refusal().startsWith("404")) {
                all.notFound.add(picked);
            }
        });
    }

    /** Looks for everything that was acknowledged. The cloud must serve. */
    public Broken broken() {
        System.out.printf("%s: %d messages, %d entities, %d blobs acknowledged%n",
                name, ledger.acknowledgedPuts(), rows.names.size(), blobs.names.size());
        return check("queue", this::brokenMessages)
                .and(check("table", () -> missing("table", rows, () -> {
                    Set<String> found = new HashSet<>();
                    ListEntitiesOptions keys = new ListEntitiesOptions().setSelect(List.of("RowKey"));
                    tables(0).getTableClient(name).listEntities(keys, null, null)
                            .forEach(entity -> found.add(entity.getProperty("RowKey").toString()));
                    return found;
                })))
                .and(check("container", () -> missing("container", blobs, () -> {
                    Set<String> found = new HashSet<>();
                    containers(0).getBlobContainerClient(name).listBlobs().forEach(blob -> found.add(blob.getName()));
                    return found;
                })));
    }

    private static Broken check(String what, Supplier<Broken> check) {
        try {
            return check.get();
        } catch (RuntimeException e) {
            return Broken.unchecked(what + ": " + e.getMessage().lines().findFirst().orElse(""));
        }
    }

    private static Broken missing(String where, Acknowledged all, Supplier<Collection<String>> found) {
        Set<String> missing = new TreeSet<>(all.names);
        missing.removeAll(found.get());
        missing.addAll(all.notFound);
        return Broken.lost(where, missing);
    }

    /** Receives until nothing is missing, or until nothing more came for longer than a message can be held. */
    private Broken brokenMessages() {
        QueueClient queue = queues(0).getQueueClient(name);
        held.forEach(message -> deleteHeld(queue, message));
        Set<String> missing = ledger.outstanding();
        long lastNanos = System.nanoTime();
        while (!missing.isEmpty() && System.nanoTime() - lastNanos < HOLD.multipliedBy(2).toNanos()) {
            long beganNanos = System.nanoTime();
            List<QueueMessageItem> messages =
                    queue.receiveMessages(RECEIVE_COUNT, LONG_HOLD, null, Context.NONE).stream().toList();
            for (QueueMessageItem message : messages) {
                ledger.delivered(message.getBody().toString(), beganNanos, System.nanoTime());
                missing.remove(message.getBody().toString());
                lastNanos = System.nanoTime();
            }
        }
        return Broken.of("queue", ledger, missing);
    }

    /** Shows that the message is there without waiting until the hold on it ends. If that fails, it is waited for. */
    private void deleteHeld(QueueClient queue, Held message) {
        try {
            queue.deleteMessage(message.messageId, message.popReceipt);
            ledger.deleteAcknowledged(message.text, System.nanoTime());
        } catch (RuntimeException e) {
            System.out.println(message.text + " could not be deleted at once: " + e.getMessage().lines().findFirst().orElse(""));
        }
    }

    private String endpoint(int attempt, String service) {
        return cloud.endpoint(cloud.ids().get(attempt % cloud.ids().size()), service);
    }

    private QueueServiceClient queues(int attempt) {
        return new QueueServiceClientBuilder().endpoint(endpoint(attempt, "queue"))
                .credential(new StorageSharedKeyCredential(MachineCloud.ACCOUNT, cloud.key()))
                .retryOptions(ONE_TRY).buildClient();
    }

    private TableServiceClient tables(int attempt) {
        return new TableServiceClientBuilder().endpoint(endpoint(attempt, "table"))
                .credential(new AzureNamedKeyCredential(MachineCloud.ACCOUNT, cloud.key())).buildClient();
    }

    private BlobServiceClient containers(int attempt) {
        return new BlobServiceClientBuilder().endpoint(endpoint(attempt, "blob"))
                .credential(new StorageSharedKeyCredential(MachineCloud.ACCOUNT, cloud.key())).buildClient();
    }
}
