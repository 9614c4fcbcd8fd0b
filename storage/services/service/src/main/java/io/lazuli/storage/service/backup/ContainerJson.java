package io.lazuli.storage.service.backup;

import static io.lazuli.storage.service.backup.BlobFields.constant;
import static io.lazuli.storage.service.backup.BlobFields.flag;
import static io.lazuli.storage.service.backup.BlobFields.lease;
import static io.lazuli.storage.service.backup.BlobFields.list;
import static io.lazuli.storage.service.backup.BlobFields.millisOrZero;
import static io.lazuli.storage.service.backup.BlobFields.nameOf;
import static io.lazuli.storage.service.backup.BlobFields.object;
import static io.lazuli.storage.service.backup.BlobFields.putFlag;
import static io.lazuli.storage.service.backup.BlobFields.putLease;
import static io.lazuli.storage.service.backup.BlobFields.putMillis;
import static io.lazuli.storage.service.backup.BlobFields.putText;
import static io.lazuli.storage.service.backup.BlobFields.putTexts;
import static io.lazuli.storage.service.backup.BlobFields.smallNumber;
import static io.lazuli.storage.service.backup.BlobFields.text;
import static io.lazuli.storage.service.backup.BlobFields.textOrNull;
import static io.lazuli.storage.service.backup.BlobFields.texts;
import static io.lazuli.storage.service.backup.BlobFields.ticks;
import static io.lazuli.storage.service.backup.BlobFields.ticksText;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.blob.LifecyclePause;
import io.lazuli.storage.partition.properties.AccessPolicy;

/** Turns a container into an item and back. The JSON is part of the backup format. */
final class ContainerJson {

    private static final char BEFORE_VERSION = '/';
    private static final String KEEPS_VERSIONS = "keepsVersions";

    private ContainerJson() {}

    /** Its location is the container's number. */
    static Item itemOf(String account, ContainerState state, boolean keepsVersions) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("etag", state.etag())
                .put("lastModified", ticksText(state.modifiedTicks())).put("publicAccess", nameOf(state.publicAccess()));
        putTexts(json, "metadata", state.metadata());
        for (AccessPolicy policy : state.policies()) {
            ObjectNode one = json.withArrayProperty("accessPolicies").addObject().put("id", policy.id());
            putText(one, "start", policy.start());
            putText(one, "expiry", policy.expiry());
            putText(one, "permission", policy.permission());
        }
        putLease(json, state.lease());
        putFlag(json, "mayHoldImmutableBlobs", state.immutabilityMark());
        putFlag(json, KEEPS_VERSIONS, keepsVersions);
        if (state.version() != null) {
            putMillis(json.putObject("deleted").put("retentionDays", state.retentionDays()), "since", state.deletedMillis());
        }
        for (LifecyclePause pause : state.pauses()) {
            ObjectNode one = json.withArrayProperty("lifecyclePauses").addObject();
            putMillis(one, "from", pause.fromMillis());
            putMillis(one, "to", pause.toMillis());
        }
        String name = state.version() == null ? state.name() : state.name() + BEFORE_VERSION + state.version();
        return new Item(ItemKind.CONTAINER, account, name, json, JsonNodeFactory.instance.objectNode(),
                Long.toString(state.number()));
    }

    static boolean keepsVersions(Item item) {
        return flag(item.properties(), KEEPS_VERSIONS);
    }

    static String containerOf(Item item) {
        int end = item.name().indexOf(BEFORE_VERSION);
        return end < 0 ? item.name() : item.name().substring(0, end);
    }

    /** Null unless the container is deleted softly. */
    static String versionOf(Item item) {
        int end = item.name().indexOf(BEFORE_VERSION);
        return end < 0 ? null : item.name().substring(end + 1);
    }

    /**
     * With the number 0.
     *
     * @throws BackupException if the item is not as {@link #itemOf} makes them
     */
    static ContainerState stateOf(Item item) {
        JsonNode json = item.properties();
        String version = versionOf(item);
        try {
            JsonNode deleted = version == null ? null : object(json, "deleted");
            return new ContainerState(containerOf(item), 0, ticks(json, "lastModified"), text(json, "etag"),
                    constant(json, "publicAccess", PublicAccess.class), texts(json, "metadata"),
                    list(json, "accessPolicies", ContainerJson::policy), lease(json), flag(json, "mayHoldImmutableBlobs"),
                    deleted == null ? 0 : millisOrZero(deleted, "since"),
                    deleted == null ? 0 : smallNumber(deleted, "retentionDays"), version,
                    list(json, "lifecyclePauses", pause ->
                            new LifecyclePause(millisOrZero(pause, "from"), millisOrZero(pause, "to"))));
        } catch (IllegalArgumentException e) {
            throw new BackupException(BackupException.Reason.FAILED,
                    "the properties of the container " + item.name() + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static AccessPolicy policy(JsonNode json) {
        return new AccessPolicy(text(json, "id"), textOrNull(json, "start"), textOrNull(json, "expiry"),
                textOrNull(json, "permission"));
    }
}
