package io.lazuli.image.pull;

import io.lazuli.kernel.files.BulkInputStream;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.client.FixedAddressCall;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.ImageException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The unverified bytes of a blob. It connects at the first read, and resumes a body that stalls or breaks off. */
final class BlobDownload extends BulkInputStream {

    private static final Logger LOG = LoggerFactory.getLogger(BlobDownload.class);

    private final RegistrySession session;
    private final Blob blob;
    private final Backoff retries;
    private final LongConsumer onPosition;
    /** Null while there is no connection. */
    private FixedAddressCall call;
    private long positionBytes;
    private int resumptions;

    BlobDownload(RegistrySession session, Blob blob, Backoff retries, LongConsumer onPosition) {
        this.session = session;
        this.blob = blob;
        this.retries = retries;
        this.onPosition = onPosition;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        for (int attempt = 1; positionBytes < blob.sizeBytes(); attempt++) {
            try {
                return readOnce(into, offset, (int) Math.min(length, blob.sizeBytes() - positionBytes));
            } catch (RegistryException | InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                close();
                if (attempt == PullLimits.MAX_ATTEMPTS || ++resumptions > PullLimits.MAX_RESUMPTIONS) {
                    throw new RegistryException("the download of " + blob.digest() + " from " + session.location().address()
                            + " keeps breaking off: " + RegistryErrors.reason(e)
                            + "; deploy again to fetch the remaining layers");
                }
                LOG.debug("The download of {} resumes at {}: {}", blob.digest(), positionBytes, RegistryErrors.reason(e));
                PullLimits.pause(retries.delayMillis(attempt));
            }
        }
        return -1;
    }

    private int readOnce(byte[] into, int offset, int length) throws IOException {
        if (call == null) {
            connect();
        }
        int count = call.read(into, offset, length);
        if (count < 0) {
            throw new EOFException("it ends after " + positionBytes + " of " + blob.sizeBytes() + " bytes");
        }
        positionBytes += count;
        onPosition.accept(positionBytes);
        return count;
    }

    private void connect() throws IOException {
        call = session.get("blobs", blob.digest(),
                positionBytes == 0 ? Map.of() : Map.of("Range", "bytes=" + positionBytes + "-"));
        if (call.status() == 200) {
            String length = call.header("Content-Length");
            if (!length.isEmpty() && !length.equals(Long.toString(blob.sizeBytes()))) {
                throw new RegistryException(session.location().address() + " has " + ImageException.quote(length) + " bytes for "
                        + blob.digest() + ", but the manifest says " + blob.sizeBytes() + "; push the image again");
            }
            // A server may ignore the range.
            call.skipNBytes(positionBytes);
        }
    }

    @Override
    public void close() {
        if (call != null) {
            call.close();
            call = null;
        }
    }
}
