package io.lazuli.api.fabric;

import io.lazuli.api.Omittable;
import io.lazuli.api.Resource;
import java.util.List;
import java.util.stream.Stream;

/**
 * A package with a name and numbers of instances. Only a stopped one has {@code stopped} and {@code missingSettings}.
 *
 * @param project null for the default project
 * @param maintenance null unless it is on
 * @param stagedPercent null unless the staged version has a share of the visitors
 */
public record Deployment(
        String name, String packageDigest, long createdAtMillis, boolean removing, List<Role> roles, @Omittable Boolean stopped,
        @Omittable List<String> missingSettings, @Omittable String project, @Omittable Boolean maintenance,
        @Omittable Integer stagedPercent) implements Deployed {

    public String projectOrDefault() {
        return project == null ? Resource.DEFAULT_PROJECT : project;
    }

    /**
     * @param urls where clients reach it, its default address first; null if it serves no requests, and empty if it is private
     * @param runs {@code site}, {@code war}, {@code program} or {@code image}; null for a class of the role API
     * @param scaling null if it has no scale rule
     * @param blobs null unless it takes the changes of blobs
     * @param privateUrl where its project reaches it; null unless it is private
     * @param ports null if it declares none
     * @param volumes that each of its instances has; null if there are none
     * @param databases the names of those that it gets; null if there are none
     * @param routes of a web role beside its default names, as {@code service.conf} has them; null if there are none
     * @param endpoints the further HTTP ports of its image; null if there are none
     */
    public record Role(
            String name, String kind, int instances, int ready, @Omittable List<String> urls, @Omittable String runs,
            @Omittable ScalingApi.Scaling scaling, @Omittable Blobs blobs, @Omittable String privateUrl,
            @Omittable List<DeclaredPort> ports, @Omittable List<DeclaredVolume> volumes, @Omittable Image image,
            @Omittable List<String> databases, @Omittable List<String> routes, @Omittable List<Endpoint> endpoints) {

        public Role(String name, String kind, int instances, int ready, List<String> urls, String runs,
                ScalingApi.Scaling scaling, Blobs blobs, String privateUrl, List<DeclaredPort> ports,
                List<DeclaredVolume> volumes, Image image, List<String> databases) {
            this(name, kind, instances, ready, urls, runs, scaling, blobs, privateUrl, ports, volumes, image, databases, null,
                    null);
        }

        public Role(String name, String kind, int instances, int ready, List<String> urls, String runs,
                ScalingApi.Scaling scaling, Blobs blobs) {
            this(name, kind, instances, ready, urls, runs, scaling, blobs, null, null, null, null, null);
        }

        public Role(
                String name, String kind, int instances, int ready, List<String> urls, String runs, ScalingApi.Scaling scaling) {
            this(name, kind, instances, ready, urls, runs, scaling, null);
        }

        public Role(String name, String kind, int instances, int ready, List<String> urls) {
            this(name, kind, instances, ready, urls, null, null);
        }

        /** All that may have addresses: the role, and then each endpoint as a role of its name. */
        public Stream<Role> andEndpoints() {
            return Stream.concat(Stream.of(this), Stream.ofNullable(endpoints).flatMap(List::stream)
                    .map(endpoint -> new Role(endpoint.name(), kind, instances, ready, endpoint.urls(), runs, scaling)));
        }
    }

    /**
     * @param port on which the image listens inside
     * @param routes beside its default names, as {@code service.conf} has them; may be empty
     * @param urls where clients reach it, its default address first; empty if its role is private
     */
    public record Endpoint(String name, int port, List<String> routes, List<String> urls) {}

    /**
     * @param privateAddress where the role's project reaches it, such as {@code cache.shop.internal:6379}
     * @param publicPort its number on the edge machines; null unless it is published
     * @param tlsHost null unless the edge ends TLS
     * @param publicHost leads to the cloud's virtual address; null without one, or unless the port is published
     */
    public record DeclaredPort(String name, String privateAddress, @Omittable Integer publicPort, @Omittable String tlsHost,
            @Omittable String publicHost) {}

    /** Its flags are null unless they are true. */
    public record DeclaredVolume(
            String name, String path, long sizeBytes, @Omittable Boolean shared, @Omittable Boolean readOnly) {

        public DeclaredVolume(String name, String path, long sizeBytes) {
            this(name, path, sizeBytes, null, null);
        }
    }

    /**
     * Where a queue role gets the changes of blobs from. Figures that are not known now are null.
     *
     * @param source the value of the key {@code blobs}
     * @param queue that the cloud keeps for the role, in the account of its project
     * @param backlog the messages in that queue
     * @param unread whether more may wait in the containers: the queue is full, blobs are being listed, or the role is stopped
     * @param containers how many are followed
     * @param problem why some changes do not come; null if all do
     */
    public record Blobs(
            String source, String queue, @Omittable Long backlog, @Omittable Boolean unread, @Omittable Integer containers,
            @Omittable String problem) {

        public Blobs(String source, String queue) {
            this(source, queue, null, null, null, null);
        }
    }

    /**
     * @param digest to which the reference was resolved when the version was deployed
     * @param port on which a web role listens inside; null for other kinds, and in a history
     */
    public record Image(String reference, String digest, @Omittable Integer port) {}
}
