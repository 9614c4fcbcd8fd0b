package io.lazuli.host.queue;

import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.security.PercentCoding;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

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
        HttpResponse<byte[]> response = client.send("PUT", name, NO_BODY);
        if (!isOk(response) && !codeOf(response).equals("QueueAlreadyExists")) {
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
        HttpResponse<byte[]> response = client.send("POST", name + "/messages" + query, body);
        if (!isOk(response)) {
            throw refused("put to", response);
        }
    }

    @Override
    public List<Message> receive(int count, Duration visibilityTimeout) {
        return received(client.send("GET", messages(count, visibilityTimeout), NO_BODY));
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

    private List<Message> received(HttpResponse<byte[]> response) {
        if (!isOk(response)) {
            throw refused("receive from", response);
        }
        return QueueXml.messages(response.body());
    }

    @Override
    public boolean delete(Message message) {
        HttpResponse<byte[]> response = client.send("DELETE", pathOf(message), NO_BODY);
        if (isOk(response)) {
            return true;
        }
        String code = codeOf(response);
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
        HttpResponse<byte[]> response = client.send("PUT", pathOf(message) + query, body);
        if (!isOk(response)) {
            throw refused("extend a message of", response);
        }
        String popReceipt = response.headers().firstValue("x-ms-popreceipt")
                .orElseThrow(() -> new RoleStorageException(response.statusCode(), "", "the queue service gave no pop receipt", null));
        return new Message(message.id(), popReceipt, message.dequeueCount(), message.text());
    }

    @Override
    public long approximateMessageCount() {
        HttpResponse<byte[]> response = client.send("GET", name + "?comp=metadata", NO_BODY);
        if (!isOk(response)) {
            throw refused("count", response);
        }
        return response.headers().firstValueAsLong("x-ms-approximate-messages-count").orElse(0);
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

    private static boolean isOk(HttpResponse<byte[]> response) {
        return response.statusCode() / 100 == 2;
    }

    private static String codeOf(HttpResponse<byte[]> response) {
        return response.headers().firstValue("x-ms-error-code").orElse("");
    }

    private RoleStorageException refused(String what, HttpResponse<byte[]> response) {
        String code = codeOf(response);
        return new RoleStorageException(response.statusCode(), code,
                "cannot " + what + " queue '" + name + "': " + response.statusCode() + (code.isEmpty() ? "" : " " + code), null);
    }
}
