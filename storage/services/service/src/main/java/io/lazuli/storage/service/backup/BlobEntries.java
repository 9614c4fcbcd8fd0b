package io.lazuli.storage.service.backup;

import static io.lazuli.storage.service.backup.BlobFields.bytes;
import static io.lazuli.storage.service.backup.BlobFields.flag;
import static io.lazuli.storage.service.backup.BlobFields.list;
import static io.lazuli.storage.service.backup.BlobFields.millisOrZero;
import static io.lazuli.storage.service.backup.BlobFields.nameOf;
import static io.lazuli.storage.service.backup.BlobFields.number;
import static io.lazuli.storage.service.backup.BlobFields.putBytes;
import static io.lazuli.storage.service.backup.BlobFields.putFlag;
import static io.lazuli.storage.service.backup.BlobFields.putMillis;
import static io.lazuli.storage.service.backup.BlobFields.smallNumber;
import static io.lazuli.storage.service.backup.BlobFields.text;
import static io.lazuli.storage.service.backup.BlobFields.ticks;
import static io.lazuli.storage.service.backup.BlobFields.ticksText;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.storage.partition.blob.BlobPart;
import io.lazuli.storage.partition.blob.BlobPart.Role;
import io.lazuli.storage.partition.blob.PageWindow;
import io.lazuli.storage.partition.blob.UncommittedBlocks;

/** Turns each part of a blob into one entry and back. The JSON is part of the backup format. */
final class BlobEntries {

    private BlobEntries() {}

    static Entry entryOf(BlobPart part) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        RunContents runs = new RunContents();
        switch (part) {
            case BlobPart.State state -> BlobStateJson.write(json.put("type", nameOf(state.role())), state.state(), runs);
            case BlobPart.Segment segment -> {
                json.put("type", "blocks").put("body", ticksText(segment.contentId())).put("offset", segment.offset());
                BlobStateJson.putBlocks(json, segment.blocks(), runs);
            }
            case BlobPart.Window window -> putWindow(json.put("type", "pages"), window, runs);
            case BlobPart.Uncommitted(String blob, UncommittedBlocks blocks) -> {
                json.put("type", "uncommitted").put("session", ticksText(blocks.session())).put("puts", blocks.puts())
                        .put("idBytes", blocks.idBytes());
                putMillis(json, "lastPut", blocks.lastPutMillis());
            }
            case BlobPart.UncommittedBlock block -> BlobStateJson.putBlock(
                    json.put("type", "uncommitted-block").put("session", ticksText(block.session())), block.block(), runs);
            case BlobPart.InlineBytes inline ->
                    putBytes(json.put("type", "inline").put("body", ticksText(inline.contentId())), "bytes", inline.bytes());
        }
        return new Entry(part.blob(), json, runs.contents());
    }

    /** @throws BackupException if the entry is not as {@link #entryOf} makes them */
    static BlobPart partOf(Entry entry) {
        try {
            return partOf(entry.key(), entry.value(), RunContents.of(entry.contents()));
        } catch (IllegalArgumentException e) {
            throw new BackupException(BackupException.Reason.FAILED,
                    "an entry of the blob \"" + entry.key() + "\" cannot be read: " + e.getMessage(), e);
        }
    }

    private static BlobPart partOf(String blob, JsonNode json, RunContents runs) {
        if (blob.isEmpty() || blob.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("no blob can have this name");
        }
        String type = text(json, "type");
        return switch (type) {
            case "current" -> new BlobPart.State(Role.CURRENT, BlobStateJson.read(blob, json, runs));
            case "snapshot" -> new BlobPart.State(Role.SNAPSHOT, BlobStateJson.read(blob, json, runs));
            case "version" -> new BlobPart.State(Role.VERSION, BlobStateJson.read(blob, json, runs));
            case "blocks" ->
                    new BlobPart.Segment(blob, ticks(json, "body"), number(json, "offset"), BlobStateJson.blocks(json, runs));
            case "pages" -> new BlobPart.Window(blob, ticks(json, "body"), number(json, "offset"), flag(json, "former"),
                    new PageWindow(number(json, "generation"), list(json, "slices", slice -> slice(slice, runs))));
            case "uncommitted" -> new BlobPart.Uncommitted(blob, new UncommittedBlocks(
                    ticks(json, "session"), smallNumber(json, "puts"), smallNumber(json, "idBytes"),
                    millisOrZero(json, "lastPut")));
            case "uncommitted-block" ->
                    new BlobPart.UncommittedBlock(blob, ticks(json, "session"), BlobStateJson.block(json, runs));
            case "inline" -> new BlobPart.InlineBytes(blob, ticks(json, "body"), bytes(json, "bytes"));
            default -> throw BlobFields.unknown("type", type);
        };
    }

    private static void putWindow(ObjectNode json, BlobPart.Window part, RunContents runs) {
        json.put("body", ticksText(part.contentId())).put("offset", part.offset()).put("generation", part.window().generation());
        putFlag(json, "former", part.former());
        ArrayNode slices = json.putArray("slices");
        for (PageWindow.Slice slice : part.window().slices()) {
            ObjectNode one = slices.addObject().put("offset", slice.offset()).put("length", slice.lengthBytes());
            runs.put(one, slice.run());
            one.put("contentOffset", slice.runOffset());
        }
    }

    private static PageWindow.Slice slice(JsonNode json, RunContents runs) {
        return new PageWindow.Slice(
                smallNumber(json, "offset"), smallNumber(json, "length"), runs.run(json), number(json, "contentOffset"));
    }
}
