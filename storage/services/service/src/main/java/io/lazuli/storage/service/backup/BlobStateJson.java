package io.lazuli.storage.service.backup;

import static io.lazuli.storage.service.backup.BlobFields.bytes;
import static io.lazuli.storage.service.backup.BlobFields.constant;
import static io.lazuli.storage.service.backup.BlobFields.flag;
import static io.lazuli.storage.service.backup.BlobFields.lease;
import static io.lazuli.storage.service.backup.BlobFields.list;
import static io.lazuli.storage.service.backup.BlobFields.millisOrZero;
import static io.lazuli.storage.service.backup.BlobFields.nameOf;
import static io.lazuli.storage.service.backup.BlobFields.number;
import static io.lazuli.storage.service.backup.BlobFields.object;
import static io.lazuli.storage.service.backup.BlobFields.objectOrNull;
import static io.lazuli.storage.service.backup.BlobFields.putBytes;
import static io.lazuli.storage.service.backup.BlobFields.putFlag;
import static io.lazuli.storage.service.backup.BlobFields.putLease;
import static io.lazuli.storage.service.backup.BlobFields.putMillis;
import static io.lazuli.storage.service.backup.BlobFields.putText;
import static io.lazuli.storage.service.backup.BlobFields.putTexts;
import static io.lazuli.storage.service.backup.BlobFields.putTicks;
import static io.lazuli.storage.service.backup.BlobFields.smallNumber;
import static io.lazuli.storage.service.backup.BlobFields.text;
import static io.lazuli.storage.service.backup.BlobFields.textOrNull;
import static io.lazuli.storage.service.backup.BlobFields.texts;
import static io.lazuli.storage.service.backup.BlobFields.ticks;
import static io.lazuli.storage.service.backup.BlobFields.ticksOrZero;
import static io.lazuli.storage.service.backup.BlobFields.ticksText;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.storage.partition.blob.BlobContent;
import io.lazuli.storage.partition.blob.BlobHeaders;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobState.CopyState;
import io.lazuli.storage.partition.blob.BlobState.CopyStatus;
import io.lazuli.storage.partition.blob.BlockRef;
import io.lazuli.storage.partition.blob.ImmutabilityPolicy;
import io.lazuli.storage.partition.blob.MovePeer;
import io.lazuli.storage.partition.blob.Provenance;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.properties.BlobKind;
import java.util.List;

/**
 * The JSON of a blob's current state, snapshot or version. It calls a {@link BlobContent} the body, because a content of a
 * backup is a run. The origin of a pending copy is left out: its address may be a secret.
 */
final class BlobStateJson {

    private BlobStateJson() {}

    static void write(ObjectNode json, BlobState state, RunContents runs) {
        json.put("kind", nameOf(state.kind()));
        putTicks(json, "snapshot", state.snapshotTicks());
        putTicks(json, "versionId", state.versionTicks());
        putFlag(json, "isCurrentVersion", state.isCurrentVersion());
        json.put("etag", state.etag()).put("created", ticksText(state.createdTicks()))
                .put("lastModified", ticksText(state.modifiedTicks()));
        putHeaders(json, state.headers());
        putTexts(json, "metadata", state.metadata());
        putTexts(json, "tags", state.tags());
        putLease(json, state.lease());
        if (state.sequenceNumber() != 0) {
            json.put("sequenceNumber", Long.toString(state.sequenceNumber()));
        }
        putFlag(json, "sealed", state.sealed());
        putText(json, "tier", nameOf(state.tier()));
        putFlag(json, "tierInferred", state.tierInferred());
        putMillis(json, "tierChanged", state.tierChangedMillis());
        putText(json, "rehydratingTo", nameOf(state.rehydrating()));
        if (state.copy() != null) {
            putCopy(json.putObject("copy"), state.copy());
        }
        if (state.immutability() != null) {
            ObjectNode policy = json.putObject("immutability");
            putMillis(policy, "until", state.immutability().untilMillis());
            putFlag(policy, "locked", state.immutability().locked());
        }
        putFlag(json, "legalHold", state.legalHold());
        putRetention(json, "deleted", state.deleted());
        putRetention(json, "kept", state.kept());
        if (state.provenance() != null) {
            putProvenance(json.putObject("provenance"), state.provenance());
        }
        json.put("change", ticksText(state.change())).put("snapshotCount", state.snapshotCount());
        putFlag(json, "hasFormer", state.hasFormer());
        putFlag(json, "bodyShared", state.contentShared());
        putBody(json.putObject("body"), state.content(), runs);
    }

    static BlobState read(String blob, JsonNode json, RunContents runs) {
        return new BlobState(blob, constant(json, "kind", BlobKind.class), ticks(json, "change"),
                ticksOrZero(json, "snapshot"), ticksOrZero(json, "versionId"), flag(json, "isCurrentVersion"),
                ticks(json, "created"), ticks(json, "lastModified"), text(json, "etag"),
                headers(json), texts(json, "metadata"), texts(json, "tags"), lease(json),
                json.has("sequenceNumber") ? Long.parseLong(text(json, "sequenceNumber")) : 0, flag(json, "sealed"),
                tier(json, "tier"), flag(json, "tierInferred"), millisOrZero(json, "tierChanged"), tier(json, "rehydratingTo"),
                objectOrNull(json, "copy", BlobStateJson::copy),
                objectOrNull(json, "immutability", in -> new ImmutabilityPolicy(millisOrZero(in, "until"), flag(in, "locked"))),
                flag(json, "legalHold"),
                objectOrNull(json, "deleted", BlobStateJson::retention),
                smallNumber(json, "snapshotCount"), flag(json, "hasFormer"), flag(json, "bodyShared"),
                body(object(json, "body"), runs), objectOrNull(json, "kept", BlobStateJson::retention),
                objectOrNull(json, "provenance", BlobStateJson::provenance));
    }

    private static void putProvenance(ObjectNode json, Provenance provenance) {
        json.put("fileId", ticksText(provenance.fileId())).put("author", provenance.author());
        putPeer(json, "moveSource", provenance.moveSource());
        if (provenance.deletion() != null) {
            ObjectNode deletion = json.putObject("deletion").put("author", provenance.deletion().author());
            putMillis(deletion, "at", provenance.deletion().dateMillis());
            putPeer(deletion, "moveTarget", provenance.deletion().moveTarget());
        }
    }

    private static Provenance provenance(JsonNode json) {
        return new Provenance(ticks(json, "fileId"), text(json, "author"), objectOrNull(json, "moveSource", BlobStateJson::peer),
                objectOrNull(json, "deletion", in -> new Provenance.Deletion(
                        millisOrZero(in, "at"), text(in, "author"), objectOrNull(in, "moveTarget", BlobStateJson::peer))));
    }

    private static void putPeer(ObjectNode json, String field, MovePeer peer) {
        if (peer != null) {
            json.putObject(field).put("name", peer.name()).put("etag", peer.etag()).put("fileId", ticksText(peer.fileId()));
        }
    }

    private static MovePeer peer(JsonNode json) {
        return new MovePeer(text(json, "name"), text(json, "etag"), ticks(json, "fileId"));
    }

    private static void putRetention(ObjectNode json, String field, BlobState.Deleted retention) {
        if (retention != null) {
            putMillis(json.putObject(field).put("retentionDays", retention.retentionDays()), "since", retention.sinceMillis());
        }
    }

    private static BlobState.Deleted retention(JsonNode json) {
        return new BlobState.Deleted(millisOrZero(json, "since"), smallNumber(json, "retentionDays"));
    }

    static void putBlocks(ObjectNode json, List<BlockRef> blocks, RunContents runs) {
        ArrayNode array = json.putArray("blocks");
        blocks.forEach(block -> putBlock(array.addObject(), block, runs));
    }

    static List<BlockRef> blocks(JsonNode json, RunContents runs) {
        return list(json, "blocks", block -> block(block, runs));
    }

    static void putBlock(ObjectNode json, BlockRef block, RunContents runs) {
        putBytes(json, "id", block.id());
        runs.put(json, block.run());
    }

    static BlockRef block(JsonNode json, RunContents runs) {
        return new BlockRef(bytes(json, "id"), runs.run(json));
    }

    private static AccessTier tier(JsonNode json, String field) {
        return json.has(field) ? constant(json, field, AccessTier.class) : null;
    }

    private static void putHeaders(ObjectNode json, BlobHeaders headers) {
        putText(json, "contentType", headers.contentType());
        putText(json, "contentEncoding", headers.contentEncoding());
        putText(json, "contentLanguage", headers.contentLanguage());
        putText(json, "contentDisposition", headers.contentDisposition());
        putText(json, "cacheControl", headers.cacheControl());
        putBytes(json, "contentMd5", headers.contentMd5());
    }

    private static BlobHeaders headers(JsonNode json) {
        return new BlobHeaders(textOrNull(json, "contentType"), textOrNull(json, "contentEncoding"),
                textOrNull(json, "contentLanguage"), textOrNull(json, "contentDisposition"), textOrNull(json, "cacheControl"),
                json.has("contentMd5") ? bytes(json, "contentMd5") : null);
    }

    private static void putCopy(ObjectNode json, CopyState copy) {
        json.put("id", copy.id()).put("source", copy.source()).put("status", nameOf(copy.status()))
                .put("copiedBytes", copy.copiedBytes()).put("totalBytes", copy.totalBytes());
        putMillis(json, "completed", copy.completedMillis());
        putText(json, "description", copy.description());
    }

    private static CopyState copy(JsonNode json) {
        return new CopyState(text(json, "id"), text(json, "source"), constant(json, "status", CopyStatus.class),
                number(json, "copiedBytes"), number(json, "totalBytes"), millisOrZero(json, "completed"),
                textOrNull(json, "description"));
    }

    private static void putBody(ObjectNode json, BlobContent content, RunContents runs) {
        switch (content) {
            case BlobContent.Absent absent -> json.put("type", "absent");
            case BlobContent.Uncommitted uncommitted -> json.put("type", "uncommitted");
            case BlobContent.Inline inline -> putHead(json, "inline", inline);
            case BlobContent.Blocks blocks -> {
                putHead(json, "blocks", blocks).put("blockCount", blocks.blockCount());
                ArrayNode segments = json.putArray("segments");
                blocks.segments().forEach(offset -> segments.addObject().put("offset", offset));
                putBlocks(json, blocks.blocks(), runs);
            }
            case BlobContent.Pages pages -> {
                ArrayNode cuts = putHead(json, "pages", pages).put("generation", pages.generation()).putArray("cuts");
                pages.cuts().forEach(cut -> cuts.addObject().put("generation", cut.generation()).put("length", cut.sizeBytes()));
            }
        }
    }

    private static ObjectNode putHead(ObjectNode json, String type, BlobContent content) {
        return json.put("type", type).put("id", ticksText(content.contentId())).put("length", content.lengthBytes());
    }

    private static BlobContent body(JsonNode json, RunContents runs) {
        String type = text(json, "type");
        return switch (type) {
            case "absent" -> new BlobContent.Absent();
            case "uncommitted" -> new BlobContent.Uncommitted();
            case "inline" -> new BlobContent.Inline(ticks(json, "id"), number(json, "length"));
            case "blocks" -> new BlobContent.Blocks(ticks(json, "id"), number(json, "length"), smallNumber(json, "blockCount"),
                    blocks(json, runs), list(json, "segments", segment -> number(segment, "offset")));
            case "pages" -> new BlobContent.Pages(ticks(json, "id"), number(json, "length"), number(json, "generation"),
                    list(json, "cuts", cut -> new BlobContent.Cut(number(cut, "generation"), number(cut, "length"))));
            default -> throw BlobFields.unknown("body.type", type);
        };
    }
}
