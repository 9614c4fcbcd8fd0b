package io.lazuli.backup.remote;

import io.lazuli.api.backup.BackupException;
import java.io.IOException;
import java.io.InputStream;

/** The way to one node. */
public interface Connection {

    /**
     * Blocks until the node has answered.
     *
     * @param body a line of JSON; that of {@link Operation#UPLOAD} is followed by the bytes
     * @return JSON, or the bytes of {@link Operation#READ}
     * @throws IOException if the node does not answer
     * @throws BackupException if it refuses
     */
    byte[] call(Operation operation, InputStream body, long lengthBytes) throws IOException;
}
