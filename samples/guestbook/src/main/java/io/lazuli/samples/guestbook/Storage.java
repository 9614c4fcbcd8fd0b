package io.lazuli.samples.guestbook;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.json.JSONObject;

/** One table and one blob container. After an {@link IOException} a write may or may not have happened. */
interface Storage {

    /** @return false if the key has a row already, which stays as it is */
    boolean insertRow(String partition, String key, JSONObject row) throws IOException;

    /** Inserts or replaces. */
    void putRow(String partition, String key, JSONObject row) throws IOException;

    Optional<JSONObject> row(String partition, String key) throws IOException;

    /** The first rows whose keys sort behind {@code key}; fewer than {@code count} only if there are no more. */
    List<JSONObject> rowsAfter(String partition, String key, int count) throws IOException;

    void putBlob(String name, String contentType, byte[] content) throws IOException;

    Optional<Blob> openBlob(String name) throws IOException;

    record Blob(String contentType, long sizeBytes, InputStream content) implements Closeable {

        @Override
        public void close() throws IOException {
            content.close();
        }
    }
}
