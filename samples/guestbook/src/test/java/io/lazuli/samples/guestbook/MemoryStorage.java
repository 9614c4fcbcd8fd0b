package io.lazuli.samples.guestbook;

import io.lazuli.role.RoleQueue;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.json.JSONObject;

/** A table, a container and a queue in memory. A test can let something happen between any two writes. */
final class MemoryStorage implements Storage, RoleQueue {

    final Map<String, byte[]> blobs = new HashMap<>();
    private final Map<String, NavigableMap<String, JSONObject>> partitions = new HashMap<>();
    private final List<Message> messages = new ArrayList<>();
    private int writesUntilEvent;
    private Runnable event;

    void afterWrites(int count, Runnable then) {
        writesUntilEvent = count;
        event = then;
    }

    private <T> T written(T result) {
        if (--writesUntilEvent == 0) {
            event.run();
        }
        return result;
    }

    private NavigableMap<String, JSONObject> rows(String partition) {
        return partitions.computeIfAbsent(partition, name -> new TreeMap<>());
    }

    @Override
    public boolean insertRow(String partition, String key, JSONObject row) {
        return written(rows(partition).putIfAbsent(key, row) == null);
    }

    @Override
    public void putRow(String partition, String key, JSONObject row) {
        written(rows(partition).put(key, row));
    }

    @Override
    public Optional<JSONObject> row(String partition, String key) {
        return Optional.ofNullable(rows(partition).get(key));
    }

    @Override
    public List<JSONObject> rowsAfter(String partition, String key, int count) {
        return rows(partition).tailMap(key, false).values().stream().limit(count).toList();
    }

    @Override
    public void putBlob(String name, String contentType, byte[] content) {
        written(blobs.put(name, content));
    }

    @Override
    public Optional<Blob> openBlob(String name) {
        return Optional.ofNullable(blobs.get(name)).map(bytes -> new Blob("", bytes.length, new ByteArrayInputStream(bytes)));
    }

    @Override
    public String name() {
        return "guestbook";
    }

    @Override
    public void createIfAbsent() {}

    @Override
    public void put(String text) {
        written(messages.add(new Message("id", "receipt", 0, text)));
    }

    /** The oldest message, which stays visible. */
    @Override
    public List<Message> receive(int count, Duration visibilityTimeout) {
        Message oldest = messages.getFirst();
        messages.set(0, new Message(oldest.id(), oldest.popReceipt(), oldest.dequeueCount() + 1, oldest.text()));
        return List.of(messages.getFirst());
    }

    @Override
    public boolean delete(Message message) {
        return written(messages.remove(message));
    }

    @Override
    public Message extend(Message message, Duration visibilityTimeout) {
        return message;
    }

    @Override
    public long approximateMessageCount() {
        return messages.size();
    }
}
