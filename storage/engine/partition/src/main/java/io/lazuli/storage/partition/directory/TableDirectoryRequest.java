package io.lazuli.storage.partition.directory;

import io.lazuli.kernel.Bounceable;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.blob.ContainerCommand;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.partition.writer.Transaction;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What can be asked of a table directory: the changes, and how its ranges fare. Tables and routes are read straight from its rows
 * ({@link TableDirectoryReader}).
 */
public sealed interface TableDirectoryRequest extends TableDirectoryMessage, Bounceable, DataGrowth, PartitionRequest {

    /** At most so many ranges in one answer to {@link DescribeRanges}. */
    int MAX_RANGES_DESCRIBED = 2_000;

    ActorRef<TableDirectoryReply> replyTo();

    @Override
    default void bounce() {
        replyTo().tell(new TableDirectoryReply.Refused(StorageErrorCode.SERVER_BUSY, true));
    }

    /**
     * A change of one table's or container's entry; changes of the same one happen one after the other. Names of tables
     * ignore case.
     */
    sealed interface OfTable extends TableDirectoryRequest {

        String table();
    }

    /** Answered with Done, TableAlreadyExists or TableBeingDeleted. */
    record CreateTable(String entityId, String table, ActorRef<TableDirectoryReply> replyTo, long call) implements OfTable {

        public CreateTable(String entityId, String table, ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, table, replyTo, 0);
        }
    }

    /** Answered with Done or TableNotFound. */
    record DeleteTable(String entityId, String table, ActorRef<TableDirectoryReply> replyTo, long call) implements OfTable {

        public DeleteTable(String entityId, String table, ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, table, replyTo, 0);
        }
    }

    /** Answered with Done or TableNotFound. */
    record SetAccessPolicies(String entityId, String table, List<AccessPolicy> policies,
            ActorRef<TableDirectoryReply> replyTo, long call) implements OfTable {

        public SetAccessPolicies(String entityId, String table, List<AccessPolicy> policies,
                ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, table, policies, replyTo, 0);
        }


        public SetAccessPolicies {
            policies = List.copyOf(policies);
        }
    }

    /**
     * Of a container, in whose account's other directory it is. Answered with Container, or with the errors of
     * {@link ContainerCommand}.
     */
    record ChangeContainer(String entityId, String container, ContainerCommand command,
            ActorRef<TableDirectoryReply> replyTo, long call) implements OfTable {

        public ChangeContainer(String entityId, String container, ContainerCommand command,
                ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, container, command, replyTo, 0);
        }


        @Override
        public String table() {
            return container;
        }
    }

    /**
     * Answered with Container; ContainerNotFound if no such one is kept, ContainerAlreadyExists, ContainerBeingDeleted of
     * the new name.
     *
     * @param version tells it from others of the same name
     */
    record RestoreContainer(String entityId, String deletedName, String version, String newName,
            ActorRef<TableDirectoryReply> replyTo, long call) implements OfTable {

        public RestoreContainer(String entityId, String deletedName, String version, String newName,
                ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, deletedName, version, newName, replyTo, 0);
        }


        @Override
        public String table() {
            return newName;
        }
    }

    /**
     * A step of an import, of a table or of a container. It changes nothing the second time, and is answered with Done. From
     * format level 7 on.
     */
    sealed interface OfImport extends OfTable {

        /** A {@link StagedName}. */
        String staged();

        @Override
        default String table() {
            return staged();
        }
    }

    record BeginImport(String entityId, String staged, ActorRef<TableDirectoryReply> replyTo) implements OfImport {}

    record AbortImport(String entityId, String staged, ActorRef<TableDirectoryReply> replyTo) implements OfImport {}

    /**
     * Refused as not found if it is not staged any more, as existing, or with ContainerHoldsImmutableBlobs.
     *
     * @param number of the staged entry
     * @param policies of a table
     * @param container null of a table
     */
    record FinishImport(String entityId, String staged, long number, String name, List<AccessPolicy> policies,
            ContainerState container, boolean replace, ActorRef<TableDirectoryReply> replyTo) implements OfImport {

        @Override
        public String table() {
            return TableEntry.keyOf(name, container == null ? null : container.version());
        }
    }

    /**
     * Begins to end the containers deleted softly whose retention is over by {@code nowMillis}, some hundreds at most.
     * Answered with Done, before that.
     */
    record PurgeDeleted(String entityId, long nowMillis, ActorRef<TableDirectoryReply> replyTo)
            implements TableDirectoryRequest {}

    /** Wakes the directory, which then finishes what was interrupted. Answered with Done, before that. */
    record Resume(String entityId, ActorRef<TableDirectoryReply> replyTo) implements TableDirectoryRequest {}

    /** Answered with Done, or with Outdated, and nothing changed, if the properties are not as expected. */
    record SetServiceProperties(String entityId, ServiceProperties expected, ServiceProperties properties,
            ActorRef<TableDirectoryReply> replyTo, long call) implements TableDirectoryRequest {

        public SetServiceProperties(String entityId, ServiceProperties expected, ServiceProperties properties,
                ActorRef<TableDirectoryReply> replyTo) {
            this(entityId, expected, properties, replyTo, 0);
        }
    }

    /**
     * Answered with Ranges, those from the one that holds {@code from} on.
     *
     * @param number the table's
     */
    record DescribeRanges(String entityId, long number, byte[] from, ActorRef<TableDirectoryReply> replyTo)
            implements TableDirectoryRequest {}

    @Override
    default boolean repeatable() {
        return call() != 0 || this instanceof Resume || this instanceof PurgeDeleted || this instanceof DescribeRanges
                || this instanceof OfImport;
    }

    /** Only where something would be written. */
    @Override
    default boolean grows() {
        return switch (this) {
            case CreateTable create -> true;
            case OfImport step -> step instanceof BeginImport;
            case ChangeContainer change -> change.command().grows();
            case DeleteTable delete -> false;
            case SetAccessPolicies set -> false;
            case RestoreContainer restore -> false;
            case PurgeDeleted purge -> false;
            case Resume resume -> false;
            case SetServiceProperties set -> false;
            case DescribeRanges describe -> false;
        };
    }

    @Override
    default Transaction transaction() {
        return switch (this) {
            case DeleteTable delete -> Transaction.DELETE;
            case ChangeContainer change -> change.command().transaction(change.container());
            case PurgeDeleted purge -> Transaction.NONE;
            case Resume resume -> Transaction.NONE;
            case OfImport step -> Transaction.NONE;
            case DescribeRanges describe -> Transaction.NONE;
            default -> Transaction.WRITE;
        };
    }
}
