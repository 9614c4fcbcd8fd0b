package io.lazuli.image.store;

import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.fabric.api.Requester;
import io.lazuli.packing.image.Blob;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The cloud's images as those see them who send or pull one. A sender <em>has</em> a blob that it has sent lately, or that a
 * deployment uses which it may operate. Any other blob looks absent.
 *
 * <p>Methods block. A refusal is an {@link io.lazuli.api.ApiException}, with the status 503 if a repetition may succeed.
 */
public interface ImageStore {

    /**
     * Who sends or pulls.
     *
     * @param project whose limit of undeployed bytes applies
     * @param withinQuota whether the blobs must fit into the project's quota of images
     */
    record Sender(Caller caller, String project, boolean withinQuota) {

        public Sender(Caller caller, String project) {
            this(caller, project, true);
        }

        /** For toolchains and base images. They count for the quota only as part of an image that the build makes. */
        public Sender ofBuildInputs() {
            return new Sender(caller, project, false);
        }

        public static Sender of(Call call) {
            return of(Requester.of(call));
        }

        /** An operator of the cloud need not name the deployment's project. Then only the deploy knows which quota applies. */
        static Sender of(Requester requester) {
            return new Sender(requester.caller(), requester.admittedIn().orElse(requester.project()),
                    requester.admittedIn().or(requester::named).isPresent());
        }
    }

    /** Those of the compute nodes, as OCI names them. */
    Set<String> architectures();

    /** Of the blobs of one platform. */
    long maxImageBytes();

    /** The blobs that the sender must send. The others stay for the grace time. */
    List<Blob> missing(Sender sender, List<Blob> blobs);

    /**
     * Verifies and stores a layer or a configuration. The caller closes the stream.
     *
     * @throws IOException if the stream fails, or does not have the blob's digest and size
     */
    void put(Sender sender, Blob blob, InputStream bytes) throws IOException;

    /** Stores the manifest of one platform. The sender must have all its blobs. */
    Blob putManifest(Sender sender, byte[] manifest);

    /** A manifest or configuration that the sender has. */
    Optional<byte[]> read(Sender sender, String digest);
}
