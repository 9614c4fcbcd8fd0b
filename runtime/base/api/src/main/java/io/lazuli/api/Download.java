package io.lazuli.api;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;

/**
 * The reply of an {@link Endpoint.Transport#DOWNLOAD}: a whole file. The server closes it when it is sent or its client has gone.
 *
 * @param name under which a browser saves it
 * @param cutOff one line that says why it lacks something; empty if it is complete. It travels as {@link #CUT_OFF_HEADER}
 * @param release closes the content, and gives back what it holds
 */
public record Download(String name, String mediaType, FileChannel content, long sizeBytes, String cutOff, Closeable release)
        implements Closeable {

    public static final String CUT_OFF_HEADER = "Lazuli-Cut-Off";

    /** Writes all of it, and leaves the stream open. It can be repeated. */
    public void writeTo(OutputStream out) throws IOException {
        WritableByteChannel target = Channels.newChannel(out);
        for (long done = 0; done < sizeBytes; ) {
            done += content.transferTo(done, sizeBytes - done, target);
        }
    }

    @Override
    public void close() throws IOException {
        release.close();
    }
}
