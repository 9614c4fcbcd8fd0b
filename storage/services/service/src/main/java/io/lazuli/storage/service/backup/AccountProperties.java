package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Item;
import io.lazuli.kernel.Blocking;
import io.lazuli.meter.usage.Limits;
import io.lazuli.meter.usage.StoredQuotas;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.properties.ServiceValues;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowStore;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is set for an account. Its JSON has the names of the records' components, which are also those of messages between nodes
 * and so never change.
 */
record AccountProperties(
        ServiceProperties queueService, ServiceProperties tableService, ServiceProperties blobService, Limits quota) {

    static final AccountProperties INITIAL = new AccountProperties(
            ServiceProperties.initial(), ServiceProperties.initial(), ServiceProperties.initial(), Limits.NONE);

    private static final ObjectMapper JSON = JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

    AccountProperties {
        Stream.of(queueService, tableService, blobService, quota)
                .forEach(part -> Objects.requireNonNull(part, "a part is missing"));
    }

    /** Blocks. */
    static AccountProperties read(RowStore store, String account) {
        return new AccountProperties(
                read(store, new PartitionId(0, PartitionKind.ACCOUNT, account)),
                read(store, DirectoryKind.TABLES.directoryOf(account)),
                read(store, DirectoryKind.CONTAINERS.directoryOf(account)),
                Blocking.await(new StoredQuotas(store).read(account)));
    }

    private static ServiceProperties read(RowStore store, PartitionId directory) {
        return ServiceValues.propertiesOf(
                Blocking.await(store.get(directory, DirectoryRows.propertiesKey(), ReadPoint.latest())));
    }

    static AccountProperties of(Item item) {
        try {
            return JSON.treeToValue(item.properties(), AccountProperties.class);
        } catch (JsonProcessingException e) {
            throw new BackupException(Reason.FAILED,
                    "the properties of account '" + item.name() + "' cannot be read: " + e.getOriginalMessage(), e);
        }
    }

    ObjectNode toJson() {
        return JSON.valueToTree(this);
    }

    /** Whether something that was set here would be lost. */
    boolean conflictsWith(AccountProperties wanted) {
        return Stream.<Function<AccountProperties, Object>>of(AccountProperties::queueService, AccountProperties::tableService,
                        AccountProperties::blobService, AccountProperties::quota)
                .anyMatch(part -> !part.apply(this).equals(part.apply(INITIAL)) && !part.apply(this).equals(part.apply(wanted)));
    }
}
