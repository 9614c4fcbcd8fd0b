package io.lazuli.storage.service.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Content;
import io.lazuli.storage.model.ChunkRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The runs that one entry names, as its contents. A content's id is the run's identity: group, date and nonce. */
final class RunContents {

    private static final Pattern ID = Pattern.compile("(\\d{1,9})-(\\d{1,18})-([0-9a-f]{16})");
    private static final String FIELD = "content";

    private final List<ChunkRun> runs = new ArrayList<>();
    private final Map<ChunkRun, Integer> indexes = new HashMap<>();

    /** Of an entry that is read. */
    static RunContents of(List<Content> contents) {
        RunContents read = new RunContents();
        contents.forEach(content -> read.runs.add(runOf(content)));
        return read;
    }

    static Content contentOf(ChunkRun run) {
        return new Content(run.group() + "-" + run.createdMillis() + "-" + HexFormat.of().toHexDigits(run.nonce()),
                run.lengthBytes());
    }

    static ChunkRun runOf(Content content) {
        Matcher id = ID.matcher(content.id());
        if (!id.matches()) {
            throw new IllegalArgumentException("\"" + content.id() + "\" is not the id of a blob's content");
        }
        return new ChunkRun(Integer.parseInt(id.group(1)), Long.parseLong(id.group(2)),
                HexFormat.fromHexDigitsToLong(id.group(3)), content.lengthBytes());
    }

    /** Names the run by its index, and adds it to the contents if it is new. */
    void put(ObjectNode to, ChunkRun run) {
        if (indexes.putIfAbsent(run, runs.size()) == null) {
            runs.add(run);
        }
        to.put(FIELD, indexes.get(run));
    }

    ChunkRun run(JsonNode from) {
        int index = BlobFields.smallNumber(from, FIELD);
        if (index < 0 || index >= runs.size()) {
            throw new IllegalArgumentException("content " + index + " is named, but the entry has " + runs.size());
        }
        return runs.get(index);
    }

    List<Content> contents() {
        return runs.stream().map(RunContents::contentOf).toList();
    }
}
