package io.lazuli.storage.partition.directory.queues;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.RowScanner;
import io.lazuli.storage.model.RowWriter;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The entries of an account partition, beside {@link DirectoryRows}: {@code q name} is one queue's {@link DirectoryEntry}. The
 * counter's numbers are those of queues. A work row whose name is a partition's id behind {@value #LEFT} is about what a move
 * or an import ({@link ImportRow}) left there.
 * Durable format: golden-file tests hold it; values begin with a version byte.
 */
public final class AccountRows {

    private static final byte VERSION = 1;
    private static final byte QUEUE = 'q';
    /** No queue's name begins so. */
    private static final String LEFT = "!";

    private AccountRows() {}

    public static byte[] queueKey(String queue) {
        return DirectoryRows.key(QUEUE, queue);
    }

    /** In the place of a queue's name: no entry names this partition, which is to be destroyed. */
    static String leftName(PartitionId target) {
        return LEFT + target;
    }

    /** The partition in a {@link #leftName}, empty if it is a queue's name. */
    static Optional<PartitionId> leftOf(String name) {
        return name.startsWith(LEFT) ? Optional.of(PartitionId.parse(name.substring(LEFT.length()))) : Optional.empty();
    }

    /** The key behind the last queue's. */
    public static byte[] queuesEnd() {
        return new byte[] {QUEUE + 1};
    }

    static byte[] entryValue(DirectoryEntry entry) {
        RowWriter writer = new RowWriter(VERSION).number(entry.state().code()).text(entry.partition().toString());
        Map<String, String> sorted = new TreeMap<>(entry.metadata());
        writer.number(sorted.size());
        sorted.forEach((name, value) -> writer.text(name).text(value));
        ServiceValues.write(writer, entry.policies());
        entry.target().ifPresent(target -> writer.text(target.toString()));
        return writer.bytes();
    }

    public static DirectoryEntry entryOf(byte[] value) {
        RowScanner scanner = new RowScanner(value, VERSION);
        DirectoryEntry.State state = DirectoryEntry.State.ofCode(scanner.number());
        PartitionId partition = PartitionId.parse(scanner.text());
        Map<String, String> metadata = scanner.map(RowScanner::text, RowScanner::text);
        List<AccessPolicy> policies = ServiceValues.policies(scanner);
        Optional<PartitionId> target = state == DirectoryEntry.State.MOVING
                ? Optional.of(PartitionId.parse(scanner.text()))
                : Optional.empty();
        return new DirectoryEntry(state, partition, metadata, policies, target);
    }
}
