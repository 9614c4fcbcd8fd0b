package io.lazuli.storage.partition.directory.queues;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.partition.writer.Transaction;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What can be asked of an account partition, from any node: the changes. What an account holds is read straight from its
 * rows ({@link Directory}).
 */
public sealed interface AccountRequest extends AccountCommand, WireMessage, Bounceable, DataGrowth, PartitionRequest {

    ActorRef<AccountReply> replyTo();

    @Override
    default void bounce() {
        replyTo().tell(new AccountReply.Refused(StorageErrorCode.SERVER_BUSY, true));
    }

    /** A change of one queue's entry; changes of the same queue happen one after the other. */
    sealed interface OfQueue extends AccountRequest {

        String queue();
    }

    /** Answered with {@link AccountReply.Created}, QueueAlreadyExists or QueueBeingDeleted. */
    record CreateQueue(String entityId, String queue, Map<String, String> metadata, ActorRef<AccountReply> replyTo, long call)
            implements OfQueue {

        public CreateQueue(String entityId, String queue, Map<String, String> metadata, ActorRef<AccountReply> replyTo) {
            this(entityId, queue, metadata, replyTo, 0);
        }


        public CreateQueue {
            metadata = Map.copyOf(metadata);
        }
    }

    /** Answered with {@link AccountReply.Done} or QueueNotFound. */
    record DeleteQueue(String entityId, String queue, ActorRef<AccountReply> replyTo, long call) implements OfQueue {

        public DeleteQueue(String entityId, String queue, ActorRef<AccountReply> replyTo) {
            this(entityId, queue, replyTo, 0);
        }
    }

    /** Answered with {@link AccountReply.Done} or QueueNotFound. */
    record SetMetadata(String entityId, String queue, Map<String, String> metadata, ActorRef<AccountReply> replyTo, long call)
            implements OfQueue {

        public SetMetadata(String entityId, String queue, Map<String, String> metadata, ActorRef<AccountReply> replyTo) {
            this(entityId, queue, metadata, replyTo, 0);
        }


        public SetMetadata {
            metadata = Map.copyOf(metadata);
        }
    }

    /** Answered with {@link AccountReply.Done} or QueueNotFound. */
    record SetAccessPolicies(String entityId, String queue, List<AccessPolicy> policies,
            ActorRef<AccountReply> replyTo, long call) implements OfQueue {

        public SetAccessPolicies(String entityId, String queue, List<AccessPolicy> policies, ActorRef<AccountReply> replyTo) {
            this(entityId, queue, policies, replyTo, 0);
        }


        public SetAccessPolicies {
            policies = List.copyOf(policies);
        }
    }

    /**
     * Answered with {@link AccountReply.Done} when the queue has moved, or with {@link AccountReply.Outdated} if it stays where
     * it is: it is somewhere else than was thought, or cannot move now. Clients notice nothing. From format level 3 on.
     *
     * @param from id of the queue's partition
     * @param group where it is to be
     */
    record MoveQueue(String entityId, String queue, String from, int group, ActorRef<AccountReply> replyTo) implements OfQueue {}

    /** About the {@link ImportRow} of a name, which recognises a repeated request. From format level 7 on. */
    sealed interface OfImport extends OfQueue {}

    /**
     * Answered with {@link AccountReply.Importing}. Ends an unfinished import under this name.
     *
     * @param token random
     */
    record BeginImport(String entityId, String queue, long token, ActorRef<AccountReply> replyTo) implements OfImport {}

    /**
     * Gives the name to the partition, which must be ready to serve. Answered with {@link AccountReply.Done}, QueueAlreadyExists,
     * or {@link AccountReply.Outdated} if that import has ended.
     */
    record FinishImport(String entityId, String queue, String partition, Map<String, String> metadata,
            List<AccessPolicy> policies, boolean replace, ActorRef<AccountReply> replyTo) implements OfImport {

        public FinishImport {
            metadata = Map.copyOf(metadata);
            policies = List.copyOf(policies);
        }
    }

    /**
     * Destroys the partition, unless the import is finished. Answered with {@link AccountReply.Done}.
     *
     * @param forget whether the row of a finished import is removed
     */
    record EndImport(String entityId, String queue, String partition, boolean forget, ActorRef<AccountReply> replyTo)
            implements OfImport {}

    /** Wakes the account, which then finishes what was interrupted. Answered with {@link AccountReply.Done}, before that. */
    record Resume(String entityId, ActorRef<AccountReply> replyTo) implements AccountRequest {}

    /**
     * Answered with {@link AccountReply.Done}, or with {@link AccountReply.Outdated}, and nothing changed, if the properties
     * are not as expected.
     */
    record SetServiceProperties(String entityId, ServiceProperties expected, ServiceProperties properties,
            ActorRef<AccountReply> replyTo, long call) implements AccountRequest {

        public SetServiceProperties(String entityId, ServiceProperties expected, ServiceProperties properties,
                ActorRef<AccountReply> replyTo) {
            this(entityId, expected, properties, replyTo, 0);
        }
    }

    @Override
    default boolean repeatable() {
        return call() != 0 || this instanceof Resume || this instanceof OfImport;
    }

    /** Only where something would be written: workers create their queues, which are there, before they empty them. */
    @Override
    default boolean grows() {
        return switch (this) {
            case CreateQueue create -> true;
            case SetMetadata set -> true;
            case MoveQueue move -> true;
            case BeginImport begin -> true;
            case FinishImport finish -> false;
            case EndImport end -> false;
            case DeleteQueue delete -> false;
            // May take rights away.
            case SetAccessPolicies set -> false;
            case SetServiceProperties set -> false;
            case Resume resume -> false;
        };
    }

    @Override
    default Transaction transaction() {
        return switch (this) {
            case DeleteQueue delete -> Transaction.DELETE;
            case MoveQueue move -> Transaction.NONE;
            case Resume resume -> Transaction.NONE;
            case OfImport ofImport -> Transaction.NONE;
            default -> Transaction.WRITE;
        };
    }
}
