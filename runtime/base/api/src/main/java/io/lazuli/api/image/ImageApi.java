package io.lazuli.api.image;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Target;
import java.util.List;

/**
 * The images that a cloud stores. A client asks which blobs are missing, sends those, and then sends the manifest. The deployment
 * in the path need not exist yet. Every request may be repeated.
 */
public final class ImageApi {

    public static final int MAX_ASKED_BLOBS = 256;

    public static final Endpoint<Empty, Images> LIST = Endpoint.get(
            "/images", Permission.READ, Empty.class, Images.class, "Lists the images that deployments use").on(Target.ANY);
    public static final Endpoint<Empty, Support> SUPPORT = Endpoint.get(
            "/images/support", Permission.OPERATE, Empty.class, Support.class,
            "Tells the limits of images, and the architectures of the compute nodes").on(Target.ANY);
    public static final Endpoint<FindMissing, Blobs> MISSING = Endpoint.post(
            "/deployments/{name}/image-blobs/missing", Permission.OPERATE, FindMissing.class, Blobs.class,
            "Tells which of these blobs the caller must send; the others stay for the grace time")
            .changingNothing().on(Target.DEPLOYMENT.creating());
    public static final Endpoint<PutBlob, BlobRef> PUT_BLOB = Endpoint.put(
            "/deployments/{name}/image-blobs/{digest}", Permission.OPERATE, PutBlob.class, BlobRef.class,
            "Verifies and stores the layer or configuration in the body")
            .answering(201).by(Endpoint.Transport.STREAM).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<PutManifest, BlobRef> PUT_MANIFEST = Endpoint.post(
            "/deployments/{name}/image-manifests", Permission.OPERATE, PutManifest.class, BlobRef.class,
            "Stores the manifest of one platform, whose blobs the caller has")
            .answering(201).on(Target.DEPLOYMENT.creating());

    private ImageApi() {}

    /**
     * @param architectures as OCI names them, sorted
     * @param maxImageBytes of the blobs of one platform, as they are sent
     * @param formatLevel of the cloud, which decides the keys that images can have; null from an earlier release
     */
    public record Support(List<String> architectures, long maxImageBytes, int maxLayers, @Omittable Integer formatLevel) {}

    /** @param digest with {@code sha256:} */
    public record BlobRef(String digest, long sizeBytes) {}

    public record Blobs(List<BlobRef> blobs) {}

    public record FindMissing(@InPath @Named(Name.DEPLOYMENT) String name, @InBody(maxBytes = 64 << 10) Blobs body) {}

    public record PutBlob(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath("sha256: and 64 hexadecimal digits") String digest,
            @InQuery @Range(max = 1L << 40) Long sizeBytes) {}

    public record PutManifest(@InPath @Named(Name.DEPLOYMENT) String name, @InBody(maxBytes = 4 << 20) byte[] manifest) {}

    /** @param sizeBytes of the distinct blobs of these images */
    public record Images(List<Image> images, long sizeBytes) {}

    /**
     * @param digest to which the reference was resolved
     * @param sizeBytes of the distinct blobs of its platforms
     * @param damaged whether a blob of it is known to be lost; the next deploy repairs it
     */
    public record Image(
            String reference, String digest, List<String> architectures, long sizeBytes, boolean damaged, List<Use> uses) {}

    /**
     * @param versions those of the deployment's history that have the image; empty if only a run needs it
     * @param current whether the deployment's current version is among them
     */
    public record Use(String deployment, String project, List<Integer> versions, boolean current) {}
}
