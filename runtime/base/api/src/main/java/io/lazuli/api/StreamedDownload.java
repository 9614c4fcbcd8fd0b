package io.lazuli.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.OptionalLong;

/**
 * The reply of an {@link Endpoint.Transport#DOWNLOAD} that is made while it is sent. If that fails, the server breaks the
 * connection, so no client takes a part for the whole.
 *
 * @param name under which a browser saves it; any text
 * @param sizeBytes empty if it is not known
 */
public record StreamedDownload(String name, String mediaType, OptionalLong sizeBytes, Content content) {

    /** It is called at most once, on a thread that may block. */
    public interface Content {

        void writeTo(OutputStream out) throws IOException;
    }
}
