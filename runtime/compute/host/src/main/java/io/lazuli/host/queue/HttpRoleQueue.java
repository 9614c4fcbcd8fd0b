package io.lazuli.host.queue;

import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.security.PercentCoding;
import io.lazuli.storage.client.StorageAnswer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One queue by the Azure Queue REST protocol ("Queue service REST API" of the Azure Storage reference). */
final class HttpRoleQueue implements RoleQueue, MessageSource {

    private static final byte[] NO_BODY = new byte[0];
    private static final int MAX_COUNT = 32;
    private static final long MAX_VISIBILITY_SECONDS = 7 * 24 * 3600;

    private static final int MAX_WAIT_SECONDS = 10;
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final String name;
    private final QueueClient client;
    private final CompletableFuture<Void> stopped;

    /** @param stopped ends what waits for messages */
    HttpRoleQueue(String name, QueueClient client, CompletableFuture<Void> stopped) {
        this.name = name;
        this.client = client;
        this.stopped = stopped;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void createIfAbsent() {
        StorageAnswer response = client.send("PUT", name, NO_BODY);
        if (!response.isOk() && !response.code().equals("QueueAlreadyExists")) {
            throw refused("create", response);
        }
    }

    @Override
    public void put(String text) {
        post("", QueueXml.message(text));
    }

    @Override
    public void putPoison(String text, String error) {
        HttpRoleQueue poison = new HttpRoleQueue(name + QueueOptions.POISON_SUFFIX, client, stopped);
        poison.createIfAbsent();
        poison.post("?messagettl=-1", QueueXml.message(text, error));
    }

    @Override
    public boolean awaitMessage(Duration maxWait) {
        return client.sendPatiently(name + "/messages?peekonly=true&lazuli-maxwait=" + maxWait.toSeconds(), maxWait, stopped)
                .filter(response -> !received(response).isEmpty()).isPresent();
    }

    private void post(String query, byte[] body) {
        StorageAnswer response = client.send("POST", name + "/messages" + query, body);
        if (!response.isOk()) {
            throw refused("put to", response);
        }
    }

    @Override
    public List<Message> receive(int count, Duration visibilityTimeout) {
        return received(client.send("GET", messages(count, visibilityTimeout), NO_BODY));
    }

    /** A node of an earlier version deletes nothing, and says nothing of it. */
    @Override
    public Turnover deleteAndReceive(List<Message> finished, int count, Duration visibilityTimeout) {
        String list = finished.stream().map(message -> message.id() + ":" + message.popReceipt()).collect(Collectors.joining(","));
        StorageAnswer response =
                client.send("GET", messages(count, visibilityTimeout) + "&lazuli-delete=" + PercentCoding.encode(list), NO_BODY);
        String digits = response.header("x-lazuli-deleted").orElse("");
        return new Turnover(
                IntStream.range(0, finished.size()).filter(i -> digits.startsWith("1", i)).mapToObj(finished::get).toList(),
                received(response));
    }

    /** A wait is made of requests that the service keeps open, short enough to notice that a node is gone. */
    @Override
    public List<Message> receive(int count, Duration visibilityTimeout, Duration maxWait) {
        String resource = messages(count, visibilityTimeout) + "&lazuli-maxwait=";
        if (stopped.isDone()) {
            // A role that asks again and again until it is interrupted must not do so without a pause.
            client.pause(PAUSE, new CompletableFuture<>());
        }
        long startNanos = System.nanoTime();
        while (!stopped.isDone()) {
            long askedNanos = System.nanoTime();
            Duration left = maxWait.minusNanos(askedNanos - startNanos);
            Duration wait = Duration.ofSeconds(Math.clamp(left.toSeconds(), 0, MAX_WAIT_SECONDS));
            List<Message> messages =
                    client.sendPatiently(resource + wait.toSeconds(), wait, stopped).map(this::received).orElse(List.of());
            if (!messages.isEmpty() || !left.isPositive()) {
                return messages;
            }
            if (System.nanoTime() - askedNanos < PAUSE.toNanos()) {
                // Somebody else was quicker, or this node does not wait: too many requests do, it stops, or it is older.
                client.pause(left.compareTo(PAUSE) < 0 ? left : PAUSE, stopped);
            }
        }
        return List.of();
    }

    private String messages(int count, Duration visibilityTimeout) {
        if (count < 1 || count > MAX_COUNT) {
            throw new IllegalArgumentException("1 to " + MAX_COUNT + " messages can be received at once, not " + count);
        }
        return name + "/messages?numofmessages=" + count + "&visibilitytimeout=" + seconds(visibilityTimeout);
    }

    private List<Message> received(StorageAnswer response) {
        if (!response.isOk()) {
            throw refused("receive from", response);
        }
        return QueueXml.messages(response.body());
    }

    @Override
    public boolean delete(Message message) {
        StorageAnswer response = client.send("DELETE", pathOf(message), NO_BODY);
        if (response.isOk()) {
            return true;
        }
        String code = response.code();
        if (code.equals("MessageNotFound") || code.equals("PopReceiptMismatch")) {
            return false;
        }
        throw refused("delete from", response);
    }

    @Override
    public Message extend(Message message, Duration visibilityTimeout) {
        return update(message, "&visibilitytimeout=" + seconds(visibilityTimeout), QueueXml.message(message.text()));
    }

    @Override
    public Message hide(Message message, Duration duration) {
        return update(message, "&visibilitytimeout=" + duration.toSeconds(), NO_BODY);
    }

    @Override
    public void release(Message message, Duration delay) {
        update(message, "&lazuli-release=true&visibilitytimeout=" + delay.toSeconds(), NO_BODY);
    }

    private Message update(Message message, String query, byte[] body) {
        StorageAnswer response = client.send("PUT", pathOf(message) + query, body);
        if (!response.isOk()) {
            throw refused("extend a message of", response);
        }
        String popReceipt = response.header("x-ms-popreceipt")
                .orElseThrow(() -> new RoleStorageException(response.status(), "", "the queue service gave no pop receipt", null));
        return new Message(message.id(), popReceipt, message.dequeueCount(), message.text());
    }

    @Override
    public long approximateMessageCount() {
        StorageAnswer response = client.send("GET", name + "?comp=metadata", NO_BODY);
        if (!response.isOk()) {
            throw refused("count", response);
        }
        return response.header("x-ms-approximate-messages-count").map(Long::parseLong).orElse(0L);
    }

    private String pathOf(Message message) {
        return name + "/messages/" + PercentCoding.encode(message.id()) + "?popreceipt=" + PercentCoding.encode(message.popReceipt());
    }

    private static long seconds(Duration visibilityTimeout) {
        long seconds = visibilityTimeout.toSeconds();
        if (seconds < 1 || seconds > MAX_VISIBILITY_SECONDS) {
            throw new IllegalArgumentException("a visibility timeout is 1 s to 7 days, not " + visibilityTimeout);
        }
        return seconds;
    }

    private RoleStorageException refused(String what, StorageAnswer response) {
        String code = response.code();
        return new RoleStorageException(response.status(), code,
                "cannot " + what + " queue '" + name + "': " + response.status() + (code.isEmpty() ? "" : " " + code), null);
    }
}
