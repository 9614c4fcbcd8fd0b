package io.lazuli.database.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Name;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.TransferJson;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A part of an archive of {@code pg_dump}. The last piece has no bytes, and exists only if the program has succeeded.
 *
 * @param offset of its bytes in the archive
 * @param settings those of {@code ALTER DATABASE SET}, each as {@code name=value}. Only the last piece has them
 * @param logins the ids of the extra logins whose roles the archive may name, by their names. An id is empty if the login has not
 *     got its rights yet. Only the first piece has them
 */
public record Piece(long offset, byte[] bytes, List<String> settings, Map<String, String> logins) {

    static final int MAX_BYTES = 512 << 10;

    /** The pieces of one archive in their order. */
    interface Source {
        Piece next() throws IOException, SQLException, InterruptedException;
    }

    Piece(long offset, byte[] bytes, List<String> settings) {
        this(offset, bytes, settings, Map.of());
    }

    static Piece of(Entry entry) {
        JsonNode value = entry.value();
        long offset = value.required("offset").asLong();
        Map<String, String> logins = new TreeMap<>();
        value.path("logins").properties().forEach(login -> logins.put(ItemOptions.checked(Name.LOGIN, login.getKey()),
                login.getValue().asText().isEmpty() ? "" : ItemOptions.loginId(login.getValue())));
        return value.has("bytes") ? new Piece(offset, Base64.getDecoder().decode(value.get("bytes").asText()), List.of(), logins)
                : new Piece(offset, new byte[0], TransferJson.list(value.required("settings"), JsonNode::asText));
    }

    Entry toEntry() {
        ObjectNode value = TransferJson.object().put("offset", offset);
        if (isLast()) {
            settings.forEach(value.putArray("settings")::add);
        } else {
            value.put("bytes", Base64.getEncoder().encodeToString(bytes));
        }
        new TreeMap<>(logins).forEach((name, id) -> value.withObjectProperty("logins").put(name, id));
        return new Entry(Long.toString(offset), value);
    }

    boolean isLast() {
        return bytes.length == 0;
    }

    long endOffset() {
        return offset + bytes.length;
    }
}
