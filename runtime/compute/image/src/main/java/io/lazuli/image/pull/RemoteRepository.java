package io.lazuli.image.pull;

import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.net.client.FixedAddressCall;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageLimits;
import io.lazuli.packing.image.ImageManifest;
import io.lazuli.packing.image.ImageReference;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The repository of one pull, at its registry or at its mirrors. All that it gives by digest is verified. Blocks. */
final class RemoteRepository {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteRepository.class);
    private static final Map<String, String> ACCEPT = Map.of("Accept", String.join(", ", ImageManifest.MEDIA_TYPES));

    interface Step<A, R> {
        R apply(A argument) throws IOException;
    }

    private final List<RegistrySession> sessions = new ArrayList<>();
    private final Backoff retries;
    /** The mirror that has answered last is asked first. */
    private volatile int preferred;

    RemoteRepository(RegistryHttp http, ImageReference reference, RegistrySecrets secrets) throws ImageException {
        retries = http.limits().retries();
        for (RegistryList.Location location : http.listed().locationsOf(reference)) {
            sessions.add(new RegistrySession(http, location, secrets.find(location)));
        }
    }

    /** Also gives an index. */
    byte[] manifest(String tagOrDigest) throws IOException {
        return fromAny(session -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return manifest(session, tagOrDigest);
                } catch (RegistryException | InterruptedIOException e) {
                    throw e;
                } catch (IOException e) {
                    if (attempt == PullLimits.MAX_ATTEMPTS) {
                        throw RegistryErrors.unreachable(HttpOrigin.of(session.location().base()), e);
                    }
                    LOG.debug("A manifest is asked for again: {}", RegistryErrors.reason(e));
                    PullLimits.pause(retries.delayMillis(attempt));
                }
            }
        });
    }

    private static byte[] manifest(RegistrySession session, String tagOrDigest) throws IOException {
        try (FixedAddressCall call = session.get("manifests", tagOrDigest, ACCEPT)) {
            if (call.header("Content-Type").startsWith("text/html")) {
                throw new RegistryException(session.location().address() + " answers with a web page; name the registry's host");
            }
            byte[] bytes = call.readNBytes(ImageLimits.MAX_DOCUMENT_BYTES + 1);
            // The parser refuses these two by name. The digest of schema 1 leaves out its signatures.
            boolean unusable = bytes.length > ImageLimits.MAX_DOCUMENT_BYTES
                    || call.header("Content-Type").contains("distribution.manifest.v1+");
            String announced = unusable ? "" : call.header("Docker-Content-Digest");
            String expected = Digests.isValid(tagOrDigest) ? tagOrDigest : announced;
            if (Digests.isValid(expected) && !Digests.of(bytes).equals(expected)) {
                throw damaged(session, expected);
            }
            return bytes;
        }
    }

    /** @param reader is called again for the next mirror after a failure */
    <R> R blob(Blob blob, LongConsumer onPosition, Step<InputStream, R> reader) throws IOException {
        return fromAny(session -> {
            try (InputStream in = Digests.verifying(new BlobDownload(session, blob, retries, onPosition), blob)) {
                return reader.apply(in);
            } catch (Digests.MismatchException e) {
                throw damaged(session, blob.digest());
            }
        });
    }

    private static RegistryException damaged(RegistrySession session, String digest) {
        return new RegistryException(session.location().address() + " sends bytes that do not match " + digest
                + "; delete the image there, and push it again");
    }

    private <R> R fromAny(Step<RegistrySession, R> request) throws IOException {
        List<String> failures = new ArrayList<>();
        for (int i = 0; i < sessions.size(); i++) {
            int position = (preferred + i) % sessions.size();
            try {
                R result = request.apply(sessions.get(position));
                preferred = position;
                failures.forEach(failure -> LOG.info("A mirror was passed over: {}", failure));
                return result;
            } catch (RegistryException e) {
                failures.add(e.getMessage());
            }
        }
        throw new RegistryException(sessions.getFirst().location().mirrored()
                .map(registry -> registry + " is asked only through its mirrors: ").orElse("") + String.join("; and ", failures));
    }
}
