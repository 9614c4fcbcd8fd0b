package io.lazuli.testkit;

import io.lazuli.role.RoleQueue;
import io.lazuli.role.RoleStorageException;
import io.lazuli.testkit.TestQueue.Operation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A {@link TestQueue} as one instance sees it. */
record MemoryRoleQueue(TestQueue queue, TestContext caller) implements RoleQueue {

    private static final int MAX_COUNT = 32;

    @Override
    public String name() {
        return queue.name;
    }

    @Override
    public void createIfAbsent() {
        queue.call(caller, Operation.CREATE, queue::create);
    }

    @Override
    public void put(String text) {
        queue.call(caller, Operation.PUT, () -> queue.add(text, "", TestQueue.TIME_TO_LIVE));
    }

    @Override
    public List<Message> receive(int count, Duration visibilityTimeout) {
        TestRole.checkRange("the number of messages", count, 1, MAX_COUNT);
        return queue.call(caller, Operation.RECEIVE, () -> queue.take(count, checked(visibilityTimeout)));
    }

    @Override
    public List<Message> receive(int count, Duration visibilityTimeout, Duration maxWait) {
        Instant end = caller.cloud.clock.after(maxWait);
        while (!caller.stopping()) {
            List<Message> messages = receive(count, visibilityTimeout);
            if (!messages.isEmpty() || !end.isAfter(caller.cloud.now())) {
                return messages;
            }
            try {
                caller.parkUntil(() -> queue.nextVisible(end));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new RoleStorageException(0, "", "interrupted while waiting for a message", null);
        }
        return List.of();
    }

    @Override
    public boolean delete(Message message) {
        return queue.call(caller, Operation.DELETE, () -> queue.remove(message));
    }

    @Override
    public Message extend(Message message, Duration visibilityTimeout) {
        return queue.call(caller, Operation.EXTEND, () -> queue.hide(message, checked(visibilityTimeout), 0));
    }

    @Override
    public long approximateMessageCount() {
        return queue.call(caller, Operation.COUNT, queue::texts).size();
    }

    private static Duration checked(Duration visibilityTimeout) {
        long seconds = visibilityTimeout.toSeconds();
        TestRole.checkRange("a visibility timeout in seconds", seconds, 1, TestQueue.TIME_TO_LIVE.toSeconds());
        return Duration.ofSeconds(seconds);
    }
}
