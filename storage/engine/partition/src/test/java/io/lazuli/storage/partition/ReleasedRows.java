package io.lazuli.storage.partition;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rows that a released version stored, from {@code src/test/resources/released}. Unlike golden files they are only
 * read, so they hold the code to what is on disks when it writes a newer form already.
 */
public final class ReleasedRows {

    private final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);

    /** @param space the partition's kind and name, e.g. {@code qaccount-1} */
    public ReleasedRows(String file, String space) {
        try (InputStream in = ReleasedRows.class.getResourceAsStream("/released/" + file)) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            text.lines().filter(line -> line.startsWith(space + " ")).forEach(line -> {
                String[] parts = line.split(" ");
                rows.put(HexFormat.of().parseHex(parts[1]), HexFormat.of().parseHex(parts[2]));
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All of them, in the order of their keys. */
    public NavigableMap<byte[], byte[]> all() {
        return rows;
    }

    public Optional<byte[]> find(byte[] key) {
        return Optional.ofNullable(rows.get(key));
    }

    public byte[] get(byte[] key) {
        return find(key).orElseThrow(() -> new AssertionError("no row has the key " + HexFormat.of().formatHex(key)));
    }
}
