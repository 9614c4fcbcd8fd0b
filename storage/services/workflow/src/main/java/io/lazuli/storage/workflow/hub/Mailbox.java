package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.workflow.proto.Command;
import io.lazuli.storage.workflow.rows.HubRows;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The first mail of one span of rows. All rows below the horizon are in the window or taken. A refill reads on from there, once
 * all earlier changes are durable, and lays the later ones over what it has read.
 */
final class Mailbox {

    record Mail(byte[] key, Command command) {}

    private static final int MAX_MAILS = 2_048;
    private static final long MAX_BYTES = 8L << 20;
    private static final int PAGE_ROWS = 1_024;

    private final byte tag;
    private final NavigableMap<byte[], Command> window = new TreeMap<>(Arrays::compareUnsigned);
    private final Set<byte[]> taken = new TreeSet<>(Arrays::compareUnsigned);
    /** Null if no row is beyond the window. */
    private byte[] horizon;
    /** Null unless a refill is under way. */
    private NavigableMap<byte[], Optional<Command>> changes;
    private long bytes;

    Mailbox(byte tag) {
        this.tag = tag;
        this.horizon = HubRows.first(tag);
    }

    void add(byte[] key, Command command) {
        if (isInWindow(key)) {
            put(key, command);
            while (changes == null && (window.size() > MAX_MAILS || bytes > MAX_BYTES)) {
                horizon = window.lastKey();
                drop(horizon);
            }
        } else if (changes != null) {
            changes.put(key, Optional.of(command));
        }
    }

    /** It is delivered or cancelled. */
    void remove(byte[] key) {
        drop(key);
        taken.remove(key);
        if (changes != null) {
            changes.put(key, Optional.empty());
        }
    }

    /** Takes the first mail if it is due. Null otherwise. */
    Mail takeDue(long nowMillis) {
        if (window.isEmpty() || HubRows.millisOf(window.firstKey()) > nowMillis) {
            return null;
        }
        Mail mail = new Mail(window.firstKey(), window.firstEntry().getValue());
        drop(mail.key);
        taken.add(mail.key);
        return mail;
    }

    /** When the first mail is due. While that is not read yet, it counts as the earliest timer. */
    long earliestMillis() {
        return !window.isEmpty() ? HubRows.millisOf(window.firstKey()) : horizon == null ? Long.MAX_VALUE : 1;
    }

    /** How many are taken and not yet removed. */
    int inDelivery() {
        return taken.size();
    }

    /** Begins a refill if one is needed, and tells what to read. */
    Optional<RowRange> beginRefill() {
        if (horizon == null || changes != null || window.size() > PAGE_ROWS / 2 || bytes > MAX_BYTES / 2) {
            return Optional.empty();
        }
        changes = new TreeMap<>(Arrays::compareUnsigned);
        return Optional.of(RowRange.ascending(horizon, HubRows.end(tag), PAGE_ROWS));
    }

    void refilled(RowPage page) {
        horizon = page.next();
        for (Row row : page.rows()) {
            if (!changes.containsKey(row.key()) && !taken.contains(row.key())) {
                put(row.key(), HubRows.parse(Command.parser(), row.value()));
            }
        }
        changes.forEach((key, change) -> change.filter(added -> isInWindow(key)).ifPresent(command -> put(key, command)));
        changes = null;
    }

    private boolean isInWindow(byte[] key) {
        return horizon == null || Arrays.compareUnsigned(key, horizon) < 0;
    }

    private void put(byte[] key, Command command) {
        window.put(key, command);
        bytes += command.getSerializedSize();
    }

    private void drop(byte[] key) {
        Command dropped = window.remove(key);
        bytes -= dropped == null ? 0 : dropped.getSerializedSize();
    }
}
