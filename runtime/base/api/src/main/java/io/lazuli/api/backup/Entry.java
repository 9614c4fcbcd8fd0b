package io.lazuli.api.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * A part of an item's data, such as a message, an entity or a state of a blob. Its JSON has at most
 * {@link TransferLimits#MAX_ENTRY_BYTES}. What has not changed gives the same entry in each backup.
 *
 * @param key the same in each backup, so that unchanged stretches of entries are recognised. Entries that belong together, such
 *     as those of one blob, have the same key and follow each other
 * @param value names its contents by their index in {@code contents}, never by id
 * @param contents at most {@link TransferLimits#MAX_CONTENTS_PER_ENTRY}
 */
public record Entry(String key, ObjectNode value, List<Content> contents) {

    public Entry(String key, ObjectNode value) {
        this(key, value, List.of());
    }
}
