package io.lazuli.api.storage;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Queues. The endpoints are for the cloud's own account, and the account of their requests is null. {@link #inAccount} gives
 * each for any account.
 */
public final class QueueApi {

    public static final Endpoint<Empty, OwnAccount> OWN_ACCOUNT = Endpoint.get(
            "/own-account", Permission.READ, Empty.class, OwnAccount.class, "Tells the account that a project's roles get")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<ListQueues, Queues> LIST = Endpoint.get(
            "/queues", Permission.READ, ListQueues.class, Queues.class, "Lists queues in the order of their names")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<OfQueue, Empty> CREATE = Endpoint.put(
            "/queues/{queue}", Permission.OPERATE, OfQueue.class, Empty.class,
            "Creates a queue, unless it exists").answering(201, 200).on(Target.CALLS_PROJECT);
    public static final Endpoint<OfQueue, Empty> DELETE = Endpoint.delete(
            "/queues/{queue}", Permission.OPERATE, OfQueue.class, Empty.class, "Deletes a queue with its messages")
            .on(Target.CALLS_PROJECT);
    public static final Endpoint<Put, MessageId> PUT = Endpoint.post(
            "/queues/{queue}/messages", Permission.OPERATE, Put.class, MessageId.class,
            "Adds a message, which is kept for 7 days").answering(201).on(Target.CALLS_PROJECT);
    public static final Endpoint<Receive, Messages> RECEIVE = Endpoint.post(
            "/queues/{queue}/receive", Permission.OPERATE, Receive.class, Messages.class,
            "Takes the next messages, and hides or deletes them").revealing(Reveals.DATA).on(Target.CALLS_PROJECT);
    public static final Endpoint<Oldest, Messages> PEEK = Endpoint.get(
            "/queues/{queue}/peek", Permission.OPERATE, Oldest.class, Messages.class,
            "Shows the next messages, and leaves them as they are").revealing(Reveals.DATA).on(Target.CALLS_PROJECT);
    public static final Endpoint<Oldest, Requeued> REQUEUE = Endpoint.post(
            "/queues/{queue}/requeue", Permission.OPERATE, Oldest.class, Requeued.class,
            "Moves the oldest messages of a queue's poison queue back").on(Target.CALLS_PROJECT);

    public static final int MAX_MESSAGES = 32;
    public static final int MAX_MESSAGE_BYTES = 64 << 10;

    private QueueApi() {}

    /** The same endpoint below {@code /accounts/{account}}. */
    public static <Q extends Record, R> Endpoint<Q, R> inAccount(Endpoint<Q, R> own) {
        return own.at(Endpoint.BASE + "/accounts/{account}" + own.atRoot().path()).on(Target.ACCOUNT);
    }

    /** A request that may name an account. */
    public interface InAccount {

        /** Null for the cloud's own. */
        String account();
    }

    public record OwnAccount(String name) {}

    public record ListQueues(
            @InPath @Named(Name.ACCOUNT) String account,
            @InQuery(fallback = "1000") @Range(min = 1, max = 5_000) Integer maxResults,
            @InQuery(value = "The nextMarker of the page before", fallback = "") String marker) implements InAccount {}

    public record Queues(List<Queue> queues, @Omittable String nextMarker) {}

    public record Queue(String name, long approximateMessageCount) {}

    public record OfQueue(@InPath @Named(Name.ACCOUNT) String account, @InPath @Named(Name.QUEUE) String queue)
            implements InAccount {}

    public record Put(
            @InPath @Named(Name.ACCOUNT) String account, @InPath @Named(Name.QUEUE) String queue, @InBody NewMessage message)
            implements InAccount {}

    /** @param text at most 64 KiB of UTF-8 */
    public record NewMessage(String text) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static NewMessage read(JsonNode body) {
            if (!(body.path("text").textValue() instanceof String text)) {
                throw ApiException.invalid("the body should be {\"text\": \"the message\"}");
            }
            if (text.getBytes(StandardCharsets.UTF_8).length > MAX_MESSAGE_BYTES) {
                throw new ApiException(
                        400, "MessageTooLarge", "the message is too large: at most " + MAX_MESSAGE_BYTES + " bytes are allowed");
            }
            text.codePoints().filter(c -> !isXmlCharacter(c)).findFirst().ifPresent(c -> {
                throw ApiException.invalid("a message cannot carry the character U+%04X".formatted(c)
                        + ", because clients get it as XML; encode it, e.g. in Base64");
            });
            return new NewMessage(text);
        }

        /** XML 1.0, section 2.2. */
        private static boolean isXmlCharacter(int c) {
            return c == '\t' || c == '\n' || c == '\r' || (c >= 0x20 && c <= 0xD7FF) || (c >= 0xE000 && c <= 0xFFFD)
                    || c >= 0x10000;
        }
    }

    public record MessageId(String id) {}

    public record Receive(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath @Named(Name.QUEUE) String queue,
            @InQuery(fallback = "1") @Range(min = 1, max = MAX_MESSAGES) Integer count,
            @InQuery(fallback = "30") @Range(min = 1, max = 7 * 24 * 3_600) Long visibilityTimeoutSeconds,
            @InQuery(fallback = "false") Boolean delete) implements InAccount {}

    public record Oldest(
            @InPath @Named(Name.ACCOUNT) String account,
            @InPath @Named(Name.QUEUE) String queue,
            @InQuery(fallback = "1") @Range(min = 1, max = MAX_MESSAGES) Integer count) implements InAccount {}

    public record Messages(List<Message> messages) {}

    /**
     * @param popReceipt empty if peeked
     * @param error why a queue role has given the message up
     */
    public record Message(
            String id, String popReceipt, String text, int dequeueCount, long insertedAtMillis, long expiresAtMillis,
            @Omittable String error) {}

    public record Requeued(int requeued) {}
}
