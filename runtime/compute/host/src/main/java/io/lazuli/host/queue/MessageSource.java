package io.lazuli.host.queue;

import io.lazuli.role.RoleQueue.Message;
import java.time.Duration;
import java.util.List;

/** What a {@link QueueReceiver} needs of its queue. Calls block and fail as those of a role's queue. Times are whole seconds. */
interface MessageSource {

    void createIfAbsent();

    /** Whether a message is visible. It receives nothing, so a stop can abandon it. False can come early. */
    boolean awaitMessage(Duration maxWait);

    List<Message> receive(int count, Duration visibilityTimeout);

    /** @param deleted those of the finished messages of which that is certain */
    record Turnover(List<Message> deleted, List<Message> received) {}

    /** In one request. @param finished 1 to 32 messages */
    Turnover deleteAndReceive(List<Message> finished, int count, Duration visibilityTimeout);

    /** Returns the message with its new pop receipt. */
    Message hide(Message message, Duration duration);

    /** Gives the message back as if it had not been received. */
    void release(Message message, Duration delay);

    boolean delete(Message message);

    /** Adds a message that never expires to the poison queue. */
    void putPoison(String text, String error);
}
