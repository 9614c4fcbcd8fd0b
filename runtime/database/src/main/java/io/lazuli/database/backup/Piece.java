package io.lazuli.database.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.TransferJson;
import java.util.Base64;
import java.util.List;

/**
 * A part of an archive of {@code pg_dump}. The last piece has no bytes, and exists only if the program has succeeded.
 *
 * @param offset of its bytes in the archive
 * @param settings those of {@code ALTER DATABASE SET}, each as {@code name=value}. Only the last piece has them
 */
public record Piece(long offset, byte[] bytes, List<String> settings) {

    static final int MAX_BYTES = 512 << 10;

    static Piece of(Entry entry) {
        JsonNode value = entry.value();
        long offset = value.required("offset").asLong();
        return value.has("bytes") ? new Piece(offset, Base64.getDecoder().decode(value.get("bytes").asText()), List.of())
                : new Piece(offset, new byte[0], TransferJson.list(value.required("settings"), JsonNode::asText));
    }

    Entry toEntry() {
        ObjectNode value = TransferJson.object().put("offset", offset);
        if (isLast()) {
            settings.forEach(value.putArray("settings")::add);
        } else {
            value.put("bytes", Base64.getEncoder().encodeToString(bytes));
        }
        return new Entry(Long.toString(offset), value);
    }

    boolean isLast() {
        return bytes.length == 0;
    }

    long endOffset() {
        return offset + bytes.length;
    }
}
