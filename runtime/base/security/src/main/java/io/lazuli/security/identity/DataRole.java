package io.lazuli.security.identity;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Azure's roles for the data of a storage account. Their words are stored. */
public enum DataRole {
    BLOB_DATA_READER("container"),
    BLOB_DATA_CONTRIBUTOR("container"),
    BLOB_DATA_OWNER("container"),
    BLOB_DELEGATOR(""),
    QUEUE_DATA_READER("queue"),
    QUEUE_DATA_MESSAGE_SENDER("queue"),
    QUEUE_DATA_MESSAGE_PROCESSOR("queue"),
    QUEUE_DATA_CONTRIBUTOR("queue"),
    QUEUE_DELEGATOR(""),
    TABLE_DATA_READER("table"),
    TABLE_DATA_CONTRIBUTOR("table"),
    WORKFLOW_DATA_READER("hub"),
    WORKFLOW_WORKER("hub"),
    WORKFLOW_DATA_CONTRIBUTOR("hub");

    private final String child;
    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    DataRole(String child) {
        this.child = child;
    }

    /** Takes its word, or Azure's name, such as {@code Storage Blob Data Reader}, in any letter case. */
    public static Optional<DataRole> parse(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT).replaceAll("[\\s_-]+", "-").replaceFirst("^storage-", "")
                .replaceFirst("^durable-task-", "workflow-");
        return Stream.of(values()).filter(role -> role.word.equals(word)).findFirst();
    }

    /** Such as {@code blob-data-reader}. */
    public String word() {
        return word;
    }

    /** The kind of things within an account on which it can be granted. It is empty if only the account will do. */
    public Optional<String> child() {
        return Optional.of(child).filter(kind -> !kind.isEmpty());
    }
}
