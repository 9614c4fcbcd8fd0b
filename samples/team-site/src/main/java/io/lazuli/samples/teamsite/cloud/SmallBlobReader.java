package io.lazuli.samples.teamsite.cloud;

import com.azure.storage.common.Utility;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;

/**
 * Reads small blobs with plain requests, which take a fraction of the CPU time of the SDK's. It serves one batch, since it does
 * not renew its token, and it leaves retries to the caller.
 */
public final class SmallBlobReader {

    private static final int TIMEOUT_MILLIS = 10_000;

    private final String containerUrl;
    private final String version;
    private final String token;

    SmallBlobReader(String containerUrl, String version, String token) {
        this.containerUrl = containerUrl;
        this.version = version;
        this.token = token;
    }

    /** Empty if the blob is gone, is archived or has another ETag. */
    public Optional<byte[]> read(String path, String etag) throws IOException {
        HttpURLConnection request = (HttpURLConnection)
                URI.create(containerUrl + "/" + Utility.urlEncode(path)).toURL().openConnection();
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Authorization", "Bearer " + token);
        request.setRequestProperty("x-ms-version", version);
        request.setRequestProperty("If-Match", '"' + etag + '"');
        int status = request.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            request.disconnect();
            return switch (status) {
                case 404, 409, 412 -> Optional.empty();
                default -> throw new IOException("The storage answers " + status);
            };
        }
        try (InputStream in = request.getInputStream()) {
            byte[] content = in.readAllBytes();
            if (content.length != request.getContentLengthLong()) {
                throw new IOException("The storage's answer has ended early");
            }
            return Optional.of(content);
        }
    }
}
