package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.ItemTransfer;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.queue.MessageExport;
import io.lazuli.storage.partition.queue.service.QueueExport;
import io.lazuli.storage.partition.queue.service.QueueImport;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Queues and their messages ({@link QueueJson}). An item's location is its partition. */
public final class QueueTransfer implements ItemTransfer {

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]*");
    /** Account, queue, partition, pause. */
    private static final Pattern HANDLE = Pattern.compile("([^/]+)/([^/]+)/([^/]+)/(\\d{1,15})");

    private final QueueImport imports;

    public QueueTransfer(QueueImport imports) {
        this.imports = imports;
    }

    @Override
    public boolean isWhole(FrozenRows rows, String account) {
        QueueExport export = new QueueExport(rows.store(), rows.groups());
        String cursor = "";
        do {
            QueueExport.Page page = export.page(account, cursor);
            Optional<QueueExport.Queue> missing = page.queues().stream().filter(queue -> queue.copy().isEmpty()).findFirst();
            if (missing.isPresent()) {
                // A move that a crash has interrupted goes on when somebody looks the queue up.
                imports.exists(account, missing.get().name());
                return false;
            }
            cursor = page.next();
        } while (!cursor.isEmpty());
        return true;
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        QueueExport.Page page = new QueueExport(rows.store(), rows.groups()).page(account, cursor);
        return new Page<>(page.queues().stream().map(queue -> item(account, queue)).toList(), page.next());
    }

    private static Item item(String account, QueueExport.Queue queue) {
        QueueExport.Copy copy = queue.copy().orElseThrow(() -> new BackupException(
                Reason.GONE, describe(account, queue.name()) + " has moved or was deleted while the checkpoint was taken"));
        return new Item(ItemKind.QUEUE, account, queue.name(),
                QueueJson.properties(queue.metadata(), queue.policies(), copy.clock()),
                JsonNodeFactory.instance.objectNode(), copy.partition().toString());
    }

    @Override
    public Page<Entry> entries(FrozenRows rows, Item item, String cursor) {
        MessageExport.Page page = new MessageExport(rows.store(), PartitionId.parse(item.location())).page(cursor);
        return new Page<>(
                page.messages().stream().map(message -> new Entry(message.messageId(), QueueJson.value(message))).toList(),
                page.next());
    }

    @Override
    public boolean exists(Item item) {
        return imports.exists(item.account(), item.name());
    }

    @Override
    public boolean isMadeBy(String handle, Item item) {
        return imports.hasName(parse(handle));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!NAME.matcher(item.name()).matches()) {
            throw new BackupException(Reason.FAILED, "'" + item.name() + "' is not the name of a queue");
        }
    }

    @Override
    public String begin(Item item, RestoreOptions options) {
        check(item, options);
        QueueImport.Handle handle = imports.begin(item.account(), item.name(), options.backupTime().toEpochMilli());
        return handle.account() + "/" + handle.queue() + "/" + handle.partition() + "/" + handle.pauseMillis();
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        QueueImport.Handle parsed = parse(handle);
        try {
            if (!imports.write(parsed, entries.stream().map(entry -> QueueJson.message(entry.value())).toList())) {
                throw ended(parsed);
            }
        } catch (IllegalArgumentException e) {
            throw unreadable(parsed, e);
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        QueueImport.Handle parsed = parse(handle);
        try {
            if (!imports.finish(parsed, QueueJson.metadata(item.properties()), QueueJson.policies(item.properties()),
                    QueueJson.clock(item.properties()), options.replace())) {
                throw ended(parsed);
            }
        } catch (IllegalArgumentException e) {
            throw unreadable(parsed, e);
        } catch (StorageException e) {
            throw e.error() == StorageErrorCode.QUEUE_ALREADY_EXISTS
                    ? new BackupException(Reason.EXISTS, describe(parsed.account(), parsed.queue()) + " exists")
                    : e;
        }
    }

    @Override
    public void abort(String handle) {
        imports.abort(parse(handle));
    }

    private static QueueImport.Handle parse(String handle) {
        Matcher parts = HANDLE.matcher(handle);
        if (!parts.matches()) {
            throw new BackupException(Reason.FAILED, "'" + handle + "' is not the handle of a queue's restore");
        }
        return new QueueImport.Handle(parts.group(1), parts.group(2),
                PartitionId.parse(parts.group(3)), Long.parseLong(parts.group(4)));
    }

    private static BackupException ended(QueueImport.Handle handle) {
        return new BackupException(
                Reason.GONE, "the restore of " + describe(handle.account(), handle.queue()) + " was given up or begun again");
    }

    private static BackupException unreadable(QueueImport.Handle handle, IllegalArgumentException cause) {
        return new BackupException(
                Reason.FAILED, describe(handle.account(), handle.queue()) + " cannot be restored: " + cause.getMessage(), cause);
    }

    private static String describe(String account, String queue) {
        return "queue '" + queue + "' of account '" + account + "'";
    }
}
