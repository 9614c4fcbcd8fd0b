package io.lazuli.testkit;

import io.lazuli.role.BlobChange;
import io.lazuli.role.RoleQueue.Message;
import io.lazuli.role.RoleStorageException;
import io.lazuli.role.delivery.QueueOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A queue in memory, as the test sees it. Roles get the cloud's behavior: it must be created, received messages are hidden, pop
 * receipts change, and messages expire after 7 days. Injected failures hit the roles' calls only.
 */
public final class TestQueue {

    /** What a role, or the cloud for a queue role, does to a queue. */
    public enum Operation { CREATE, PUT, RECEIVE, DELETE, EXTEND, COUNT }

    /** A message in the poison queue, with its text as it was put. */
    public record Poisoned(String text, String error) {}

    static final Duration TIME_TO_LIVE = Duration.ofDays(7);
    private static final int MAX_TEXT_BYTES = 64 << 10;
    private static final Pattern NOT_XML = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\p{Cs}\\x{FFFE}\\x{FFFF}]");

    private enum Fault { REFUSED, ANSWER_LOST }

    private record Stored(Message message, String error, Instant visibleAt, Instant expiresAt) {}

    final String name;
    private final TestCloud cloud;
    /** Guards all below. */
    private final TestClock clock;
    private final Map<String, Stored> messages = new LinkedHashMap<>();
    private final Map<Operation, Deque<Fault>> faults = new EnumMap<>(Operation.class);
    private boolean exists;
    private long lastNumber;

    TestQueue(TestCloud cloud, String name) {
        this.cloud = cloud;
        this.clock = cloud.clock;
        this.name = name;
    }

    /** Creates the queue if it is absent. */
    public TestQueue create() {
        clock.change(() -> exists = true);
        return this;
    }

    /**
     * Creates the queue if it is absent, and adds a message. {@link TestCloud#settle} waits for its handling.
     *
     * @throws IllegalArgumentException if the text has characters that XML cannot carry
     * @throws RoleStorageException if it has more than 64 KiB in UTF-8
     */
    public void put(String text) {
        create().add(text, "", TIME_TO_LIVE);
    }

    /** Adds the message that a role with the key {@code blobs} gets for this change. Here its queue has the role's name. */
    public void putChange(BlobChange change) {
        put(change.toText());
    }

    /** Of all messages, also hidden ones, oldest first. */
    public List<String> texts() {
        return stored().stream().map(stored -> stored.message().text()).toList();
    }

    /** What is in this queue's poison queue, oldest first. */
    public List<Poisoned> poison() {
        return cloud.queue(name + QueueOptions.POISON_SUFFIX).stored().stream()
                .map(stored -> new Poisoned(stored.message().text(), stored.error())).toList();
    }

    /** The next such call has no effect and throws a {@link RoleStorageException} with status 503. Repeat it for more calls. */
    public TestQueue failNext(Operation operation) {
        return inject(operation, Fault.REFUSED);
    }

    /** The next such call takes effect, but throws a {@link RoleStorageException} with status 0. */
    public TestQueue loseNextAnswer(Operation operation) {
        return inject(operation, Fault.ANSWER_LOST);
    }

    /** Makes a call of a role, atomically. */
    <T> T call(TestContext caller, Operation operation, Supplier<T> effect) {
        synchronized (clock) {
            String failed = operation + " on queue '" + name + "' failed: ";
            if (caller.hasCrashed()) {
                throw new RoleStorageException(0, "", failed + "the instance has crashed", null);
            }
            Fault fault = faultsOf(operation).poll();
            if (fault == Fault.REFUSED) {
                throw new RoleStorageException(503, "ServerBusy", failed + "the test made it fail", null);
            }
            if (!exists && operation != Operation.CREATE) {
                throw new RoleStorageException(404, "QueueNotFound", failed + "nobody has created the queue", null);
            }
            T result = effect.get();
            if (fault == Fault.ANSWER_LOST) {
                throw new RoleStorageException(0, "", failed + "the test dropped the answer", null);
            }
            return result;
        }
    }

    Message add(String text, String error, Duration timeToLive) {
        if (NOT_XML.matcher(text).find()) {
            throw new IllegalArgumentException("the message has a character that XML cannot carry; encode it, e.g. in Base64");
        }
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT_BYTES) {
            throw new RoleStorageException(413, "RequestBodyTooLarge", "a message can have at most 64 KiB", null);
        }
        synchronized (clock) {
            Message message = new Message(new UUID(name.hashCode(), ++lastNumber).toString(), "", 0, text);
            return store(new Stored(message, error, clock.instant(), clock.after(timeToLive)));
        }
    }

    List<Message> take(int count, Duration hiddenFor) {
        return stored().stream().filter(stored -> !stored.visibleAt().isAfter(clock.instant()))
                .sorted(Comparator.comparing(Stored::visibleAt)).limit(count)
                .map(stored -> hide(stored.message(), hiddenFor, 1)).toList();
    }

    /** Returns the message with a new pop receipt, and with {@code dequeues} added to its count. */
    Message hide(Message held, Duration duration, int dequeues) {
        synchronized (clock) {
            if (!isHeld(held)) {
                throw messages.containsKey(held.id())
                        ? new RoleStorageException(400, "PopReceiptMismatch", "the message has a newer pop receipt", null)
                        : new RoleStorageException(404, "MessageNotFound", "the message is gone", null);
            }
            Stored old = messages.get(held.id());
            Message next = new Message(held.id(), "r" + ++lastNumber, old.message().dequeueCount() + dequeues, held.text());
            return store(new Stored(next, old.error(), clock.after(duration), old.expiresAt()));
        }
    }

    boolean remove(Message held) {
        return isHeld(held) && messages.remove(held.id()) != null;
    }

    /** When a message is visible, or {@code latest} if none is before then. */
    Instant nextVisible(Instant latest) {
        return stored().stream().map(Stored::visibleAt).filter(latest::isAfter).min(Comparator.naturalOrder()).orElse(latest);
    }

    private boolean isHeld(Message held) {
        Stored stored = messages.get(held.id());
        return stored != null && stored.message().popReceipt().equals(held.popReceipt());
    }

    private Message store(Stored stored) {
        clock.change(() -> messages.put(stored.message().id(), stored));
        return stored.message();
    }

    private List<Stored> stored() {
        synchronized (clock) {
            messages.values().removeIf(stored -> !stored.expiresAt().isAfter(clock.instant()));
            return List.copyOf(messages.values());
        }
    }

    private TestQueue inject(Operation operation, Fault fault) {
        clock.change(() -> faultsOf(operation).add(fault));
        return this;
    }

    private Deque<Fault> faultsOf(Operation operation) {
        return faults.computeIfAbsent(operation, none -> new ArrayDeque<>());
    }
}
