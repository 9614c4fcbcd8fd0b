package io.lazuli.volume.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHistory;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.VolumeCounting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A volume with its newest snapshot as an item of a backup. Pure. */
final class VolumeItems {

    /** Of the packs. */
    private static final int FORMAT = 1;
    /** A cloud that cannot read extended attributes refuses the item before any pack is sent. */
    private static final int FORMAT_WITH_ATTRIBUTES = 2;
    /** The same for a cloud that knows no shared volumes. Such an item may have extended attributes. */
    private static final int FORMAT_SHARED = 3;
    /** The roles that have used a volume that is or was shared. */
    private static final String USERS = "users";
    private static final String EXPIRES_AT = "expiresAt";
    /** A restore gives a volume a new id, which must say the same. Earlier releases ignore it. */
    private static final String COUNTS_BLOCKS = "countsBlocks";

    private VolumeItems() {}

    static Item itemOf(Volume volume, String location, String staleCause) {
        Volume.Owner owner = volume.owner();
        ObjectNode json = TransferJson.object().put("format", FORMAT).put(Item.DEPLOYMENT, volume.instance().deployment())
                .put(Item.PROJECT, owner.project()).put("path", volume.mount().path())
                .put("sizeBytes", volume.mount().sizeBytes())
                .put("createdAt", time(volume.createdAtMillis()))
                .put("deploymentCreatedAt", time(owner.deploymentCreatedAtMillis()))
                .put("sequence", volume.history().sequence()).put(Item.STALE_CAUSE, staleCause);
        if (volume.retention().expiresAtMillis() != 0) {
            json.put(EXPIRES_AT, time(volume.retention().expiresAtMillis()));
        }
        if (VolumeCounting.countsBlocks(volume)) {
            json.put(COUNTS_BLOCKS, true);
        }
        volume.newest().ifPresent(last -> json.put(Item.SNAPSHOT_AT, time(last.atMillis())).put("root", last.root().reference())
                .put("entries", last.root().entries()).put("lengthBytes", last.root().lengthBytes()));
        if (volume.newest().map(Snapshot::root).filter(SnapshotReader::hasAttributes).isPresent()) {
            json.put("format", FORMAT_WITH_ATTRIBUTES);
        }
        if (volume.isShared()) {
            json.put("format", FORMAT_SHARED);
        }
        volume.users().forEach(role -> json.withArray(USERS).add(role));
        return new Item(ItemKind.VOLUME, "", volume.fullName(), json, TransferJson.object(), location);
    }

    static InstanceKey instanceOf(Item item) {
        return InstanceKey.parse(item.name().substring(0, item.name().lastIndexOf('/')));
    }

    static String projectOf(Item item) {
        return item.properties().required(Item.PROJECT).asText();
    }

    static boolean hasKnownFormat(Item item) {
        return item.properties().path("format").asInt() == FORMAT || hasAttributes(item) || isShared(item);
    }

    /** Whether its record needs the format level of shared volumes. */
    static boolean wasShared(Item item) {
        return isShared(item) || !usersOf(item).isEmpty();
    }

    private static boolean isShared(Item item) {
        return item.properties().path("format").asInt() == FORMAT_SHARED;
    }

    private static List<String> usersOf(Item item) {
        return item.properties().path(USERS).valueStream().map(JsonNode::asText).toList();
    }

    /**
     * Whether a role would find both. That includes a volume that is shared in only one of the cloud and the backup. One that no
     * node has had is left out there, because this restore may have brought it, and the present roles have shared it meanwhile.
     */
    static boolean competesWith(Item item, Volume volume) {
        InstanceKey owner = instanceOf(item);
        boolean sameRole = volume.isShared() ? volume.users().contains(owner.role()) && !isJustRestored(volume)
                : owner.isGroup() && usersOf(item).contains(volume.instance().role());
        return hasNameOf(item, volume)
                || (sameRole && !volume.isDeleted() && item.name().endsWith("/" + volume.mount().name()));
    }

    private static boolean isJustRestored(Volume volume) {
        return volume.owner().highestVersion() == 0 && volume.home().directories().isEmpty()
                && volume.sharing().filter(noted -> !noted.formerOwner().isEmpty()).isPresent();
    }

    static boolean hasAttributes(Item item) {
        return item.properties().path("format").asInt() == FORMAT_WITH_ATTRIBUTES;
    }

    static boolean countsBlocks(Item item) {
        return item.properties().path(COUNTS_BLOCKS).asBoolean();
    }

    static boolean hasNameOf(Item item, Volume volume) {
        return !volume.isDeleted() && volume.fullName().equals(item.name());
    }

    /** No node holds it. It goes on with the sequence that its packs are tagged with. */
    static Volume restored(Item item, String id, Instant backupTime, long nowMillis) {
        ObjectNode json = item.properties();
        VolumeMount mount = new VolumeMount(item.name().substring(item.name().lastIndexOf('/') + 1),
                json.required("path").asText(), json.required("sizeBytes").asLong());
        Volume.Owner owner = new Volume.Owner(projectOf(item), millis(json, "deploymentCreatedAt"), 0, 0);
        long expiresAtMillis = json.has(EXPIRES_AT) ? millis(json, EXPIRES_AT) - backupTime.toEpochMilli() + nowMillis : 0;
        Volume empty = new Volume(id, instanceOf(item), mount, millis(json, "createdAt"), owner, VolumeHome.NONE,
                VolumeHistory.NONE.withSequence(json.required("sequence").asLong()), Volume.Usage.NONE, Optional.empty(),
                new Volume.Retention(expiresAtMillis, false))
                .withSharing(new Volume.Sharing(instanceOf(item).isGroup(), usersOf(item), "", false));
        if (!json.has(Item.SNAPSHOT_AT)) {
            return empty;
        }
        SnapshotRoot root = new SnapshotRoot(
                json.required("root").asText(), json.required("entries").asLong(), json.required("lengthBytes").asLong());
        String note = "from a backup, as of " + time(millis(json, Item.SNAPSHOT_AT));
        return empty.fulfil(new VolumeOrder("", nowMillis, Optional.of(root), note), nowMillis);
    }

    /** It keeps all its snapshots under another name. What its node has beyond them becomes a stranded snapshot. */
    static Volume setAside(Volume volume) {
        return volume.withHome(volume.home().abandoned().staying()).withOrder(Optional.empty()).withUsage(Volume.Usage.NONE)
                .setAside();
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }

    private static long millis(ObjectNode json, String field) {
        return Instant.parse(json.required(field).asText()).toEpochMilli();
    }
}
