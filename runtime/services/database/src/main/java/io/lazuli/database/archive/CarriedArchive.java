package io.lazuli.database.archive;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.api.database.ArchiveApi;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * An archive as an item of a backup. Pure.
 *
 * @param database its name, which a restore may have changed
 * @param id that it had in the cloud of the backup
 */
record CarriedArchive(String database, String id, ArchiveManifest head) {

    private static final String HEAD = "head";

    static CarriedArchive of(Item item) {
        return new CarriedArchive(
                item.archivedDatabase(), item.archivedId(),
                ArchiveManifest.of(TransferJson.bytes(item.properties().required(HEAD))));
    }

    Item toItem(String location) {
        ObjectNode properties = TransferJson.object().put(Item.PROJECT, head.project());
        properties.set(HEAD, TransferJson.parse(head.bytes()));
        return new Item(ItemKind.ARCHIVE, "", database + "/" + id, properties, TransferJson.object(), location);
    }

    /** No database has it, so nothing adds to a restored archive. Only the same name and the same blobs get the same one. */
    String restoredId() {
        UUID digest = UUID.nameUUIDFromBytes(
                (database + "/" + id + "/" + head.project() + "/" + head.ranges()).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits(digest.getMostSignificantBits() ^ digest.getLeastSignificantBits());
    }

    /** Whether a later state of the archive has all its times, where people would look for them. */
    boolean isCoveredBy(ArchiveManifest later) {
        return later.name().equals(database) && later.project().equals(head.project())
                && head.ranges().stream().allMatch(range -> later.ranges().stream()
                        .anyMatch(wider -> wider.fromMillis() <= range.fromMillis() && range.toMillis() <= wider.toMillis()));
    }

    /**
     * Blobs are written before a manifest names them, and are deleted after it has dropped them.
     *
     * @param headMillis when its manifest was written. A date after the span comes from a wrong clock, and tells nothing
     * @param later the manifest after that span
     */
    boolean hadAllBlobsDuring(ArchiveApi.Span span, long headMillis, Optional<ArchiveManifest> later) {
        return (headMillis < span.fromMillis() || headMillis > span.toMillis())
                && later.filter(present -> basesOf(present).containsAll(basesOf(head))).isPresent();
    }

    private static List<WalRange.Base> basesOf(ArchiveManifest head) {
        return head.stretches().stream().flatMap(walRange -> walRange.bases().stream()).toList();
    }
}
