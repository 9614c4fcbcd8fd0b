package io.lazuli.api.build;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InBody;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Reveals;
import io.lazuli.api.Target;
import io.lazuli.api.fabric.ConfigApi;
import java.util.List;
import java.util.Map;

/**
 * Builds of packages and images. A client starts a build, sends its source, reads it until it has ended, and then deploys the
 * result. The deployment in the path need not exist yet. Every request may be repeated, at any node.
 */
public final class BuildApi {

    public static final int MAX_TARGETS = 32;
    public static final int MAX_WAIT_MILLIS = 10_000;

    public static final Endpoint<Empty, Builds> LIST_ALL = Endpoint.get(
            "/builds", Permission.READ, Empty.class, Builds.class, "Lists the latest builds of all deployments").on(Target.ANY);
    public static final Endpoint<OfName, Builds> LIST = Endpoint.get(
            "/deployments/{name}/builds", Permission.READ, OfName.class, Builds.class, "Lists the latest builds of a deployment")
            .on(Target.DEPLOYMENT.creating());
    public static final Endpoint<Start, Build> START = Endpoint.post(
            "/deployments/{name}/builds", Permission.OPERATE, Start.class, Build.class,
            "Starts a build, which waits for its source; earlier builds of the deployment are stopped")
            .answering(201).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<PutSource, Build> PUT_SOURCE = Endpoint.put(
            "/deployments/{name}/builds/{number}/source", Permission.OPERATE, PutSource.class, Build.class,
            "Takes the packed folder in the body; the build is then queued, or has failed because no node can build it")
            .by(Endpoint.Transport.UPLOAD).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<Read, Build> READ = Endpoint.get(
            "/deployments/{name}/builds/{number}", Permission.READ, Read.class, Build.class,
            "Shows a build with a part of its log, and its result").revealing(Reveals.DATA).on(Target.DEPLOYMENT.creating());
    public static final Endpoint<OfBuild, Build> STOP = Endpoint.post(
            "/deployments/{name}/builds/{number}/stop", Permission.OPERATE, OfBuild.class, Build.class,
            "Stops a build; one that has ended stays as it is").on(Target.DEPLOYMENT.creating());

    private BuildApi() {}

    public record OfName(@InPath @Named(Name.DEPLOYMENT) String name) {}

    public record OfBuild(@InPath @Named(Name.DEPLOYMENT) String name, @InPath @Range(min = 1, label = "build") int number) {}

    public record Start(@InPath @Named(Name.DEPLOYMENT) String name, @InBody(optional = true) Order body) {}

    /**
     * What to build. Every text may be empty.
     *
     * @param requestId makes it safe to repeat the request
     * @param commit of the source, for the history
     * @param dockerfiles none if a build command or a recipe builds the source
     * @param registrySecret the project's secret with the credentials for base images
     * @param settings those that the deploy of the result will set; the build gets the marked ones
     * @param unset the keys that this deploy will take back
     */
    public record Order(String requestId, String commit, List<Dockerfile> dockerfiles, boolean noCache, String registrySecret,
            @Omittable ConfigApi.Settings settings, List<String> unset) {}

    /**
     * One image to build. Both paths begin at the top of the source.
     *
     * @param name of its image in the {@link Result}; as that of a role
     * @param context a folder; {@code .} is the top
     * @param stage empty for the last one
     */
    public record Dockerfile(String name, String context, String file, String stage, Map<String, String> args) {}

    public record PutSource(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Range(min = 1, label = "build") int number,
            @InQuery(value = "The SHA-256 of the body, to check it", fallback = "") String digest) {}

    public record Read(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Range(min = 1, label = "build") int number,
            @InQuery(value = "Of the log, in bytes", fallback = "0") @Range Long offset,
            @InQuery(value = "How long to wait for more of the log, or for another state", fallback = "0")
            @Range(max = MAX_WAIT_MILLIS) Integer waitMillis) {}

    /**
     * @param builds the newest first
     * @param supported false while a node of the cloud is too old for builds
     */
    public record Builds(List<Build> builds, boolean supported) {}

    /**
     * @param state {@code Uploading}, {@code Queued} or {@code Running}; then {@code Succeeded}, {@code Failed}, {@code Stopped},
     *     {@code Superseded} or {@code Lost}
     * @param reason why it waits, or why it has not succeeded; otherwise empty
     * @param recipe such as {@code Dockerfile}; empty until the source has come
     * @param log only in the reply of {@link #READ}
     * @param result likewise, if it has succeeded
     */
    public record Build(
            String deployment, String project, int number, String state, String reason, String recipe, String commit,
            String startedBy, @Nullable String node, long createdAtMillis, @Nullable Long startedAtMillis,
            @Nullable Long endedAtMillis, @Omittable Log log, @Omittable Result result) {

        public boolean hasEnded() {
            return endedAtMillis != null;
        }

        public boolean hasSucceeded() {
            return state.equals("Succeeded");
        }
    }

    /**
     * @param skipped whether a part before the text is no longer kept
     * @param more whether further text is there already. If not, the log of a build that has ended is complete
     */
    public record Log(String text, long nextOffset, boolean skipped, boolean more) {}

    /**
     * It is stored for the grace time of an upload, and whoever has started the build may deploy it.
     *
     * @param packageDigest empty if Dockerfiles were built
     * @param notes sentences about what was found and what was left out
     * @param images by the names of the Dockerfiles
     */
    public record Result(String packageDigest, List<String> notes, Map<String, Image> images) {}

    /** @param manifests their digests by architecture */
    public record Image(String digest, Map<String, String> manifests, List<String> volumes, List<Integer> exposedPorts) {}
}
