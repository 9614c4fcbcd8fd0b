package io.lazuli.api.image;

import io.lazuli.api.Endpoint;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Permission;
import io.lazuli.api.Target;
import java.util.List;
import java.util.Map;

/** Brings images from registries into the cloud. */
public final class PullApi {

    public static final Endpoint<Pull, Progress> PULL = Endpoint.post(
            "/deployments/{name}/image-pulls", Permission.OPERATE, Pull.class, Progress.class,
            "Pulls an image for a deployment; repeat the request with the digest of the reply while it answers 202")
            .answering(200, 202).on(Target.DEPLOYMENT.creating());

    /** After a secret's name, if a client offers it for several registries. The secret must then say for which it is. */
    public static final String FOR_SEVERAL_REGISTRIES = "@*";

    private PullApi() {}

    /** The node waits a while for the end of the pull, so a client repeats the request without a pause. */
    public record Pull(
            @InPath @Named(Name.DEPLOYMENT) String name, @InQuery("The image, such as nginx:1.27") String reference,
            @InQuery(value = "That of the last reply; without one the tag is resolved", fallback = "") String digest,
            @InQuery(value = "The project's secret with the registry's credentials", fallback = "") String secret,
            @InQuery(value = "Only resolves the reference, and stores nothing", fallback = "false") Boolean resolveOnly) {}

    /**
     * @param digest of the index or manifest. It and the next three are empty until the reference is resolved
     * @param manifests their digests by architecture
     * @param volumes of all those platforms, as are the ports
     * @param sizeBytes of all blobs of those platforms
     * @param missingBytes of the blobs that this pull has to fetch. Neither it nor {@code missingLayers} falls meanwhile
     * @param warnings lines for people
     */
    public record Progress(
            boolean done, String digest, Map<String, String> manifests, List<String> volumes, List<Integer> exposedPorts,
            long sizeBytes, long missingBytes, long fetchedBytes, int layers, int missingLayers, List<String> warnings) {}
}
