package io.lazuli.api.volume;

import io.lazuli.api.Endpoint;
import io.lazuli.api.Filtered;
import io.lazuli.api.InPath;
import io.lazuli.api.InQuery;
import io.lazuli.api.Name;
import io.lazuli.api.Named;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import io.lazuli.api.Resource;
import io.lazuli.api.Reveals;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.Target;
import io.lazuli.api.View;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Volumes and their snapshots. An order is done when {@link #SHOW} lists a snapshot with its request id. */
public final class VolumeApi {

    /** Stands for the role in the address of a shared volume, whose index is 0. No role can have this name. */
    public static final String SHARED_ROLE = "_shared";

    private static final String VOLUME = "/deployments/{name}/volumes/{role}/{index}/{volume}";
    private static final String SNAPSHOT = VOLUME + "/snapshots/{number}";
    private static final String UPLOAD = VOLUME + "/uploads/{requestId}";

    public static final Endpoint<ListVolumes, Volumes> LIST = Endpoint.get(
            "/volumes", Permission.READ, ListVolumes.class, Volumes.class,
            "Lists volumes").on(Target.DEPLOYMENT.in("deployment").orAny());
    public static final Endpoint<OfVolume, Detail> SHOW = Endpoint.get(
            VOLUME, Permission.READ, OfVolume.class, Detail.class, "Shows a volume with its snapshots").on(Target.DEPLOYMENT);
    public static final Endpoint<DeleteVolume, Summary> DELETE = Endpoint.delete(
            VOLUME, Permission.OWN, DeleteVolume.class, Summary.class,
            "Deletes a volume with all its snapshots").on(Target.DEPLOYMENT);
    public static final Endpoint<PlaceOrder, Detail> ORDER = Endpoint.put(
            VOLUME + "/orders/{requestId}", Permission.OPERATE, PlaceOrder.class, Detail.class,
            "Orders a snapshot or a restore; it is done when a snapshot has the request id").on(Target.DEPLOYMENT);
    public static final Endpoint<OfOrder, Detail> CANCEL = Endpoint.delete(
            VOLUME + "/orders/{requestId}", Permission.OPERATE, OfOrder.class, Detail.class,
            "Cancels an order that still waits").on(Target.DEPLOYMENT);
    public static final Endpoint<FailOver, Volumes> FAIL_OVER = Endpoint.post(
            VOLUME + "/failover", Permission.OPERATE, FailOver.class, Volumes.class,
            "Lets the instance's volumes on a lost node go on from their newest snapshots").on(Target.DEPLOYMENT);
    public static final Endpoint<OfSnapshot, Detail> DELETE_SNAPSHOT = Endpoint.delete(
            SNAPSHOT, Permission.OWN, OfSnapshot.class, Detail.class, "Deletes a snapshot").on(Target.DEPLOYMENT);
    public static final Endpoint<Browse, Listing> BROWSE = Endpoint.get(
            SNAPSHOT + "/files", Permission.OPERATE, Browse.class, Listing.class,
            "Lists a directory of a snapshot").revealing(Reveals.DATA).disclosing().on(Target.DEPLOYMENT);
    public static final Endpoint<Fetch, StreamedDownload> DOWNLOAD = Endpoint.get(
            SNAPSHOT + "/content", Permission.OPERATE, Fetch.class, StreamedDownload.class,
            "Downloads a file of a snapshot, or a directory as a tar")
            .revealing(Reveals.DATA).disclosing().by(Endpoint.Transport.DOWNLOAD).on(Target.DEPLOYMENT);
    public static final Endpoint<Upload, Detail> PREPARE_PUT = Endpoint.post(
            UPLOAD, Permission.OPERATE, Upload.class, Detail.class,
            "Checks an upload, and orders the snapshot that it needs first").on(Target.DEPLOYMENT);
    public static final Endpoint<Upload, Detail> PUT = Endpoint.put(
            UPLOAD, Permission.OPERATE, Upload.class, Detail.class,
            "Lays a tar over the content of a volume, and orders the restore of the result")
            .by(Endpoint.Transport.STREAM).on(Target.DEPLOYMENT);

    private VolumeApi() {}

    /** A request on one volume. */
    public interface Address {

        /** Of the deployment. */
        String name();

        String role();

        Integer index();

        String volume();
    }

    public record ListVolumes(
            @InQuery("Only of this deployment, with the volumes that it declares and has not used yet")
            @Named(Name.DEPLOYMENT) String deployment) {}

    public record OfVolume(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume) implements Address {}

    public record DeleteVolume(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InQuery("Only if the volume has this id") String id)
            implements Address {}

    public record PlaceOrder(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath @Named(Name.REQUEST) String requestId,
            @InQuery("The snapshot to restore; without it a snapshot is taken") @Range(min = 1) Long restore,
            @InQuery(value = "One line that is kept with the snapshot", fallback = "") String note,
            @InQuery(value = "Leave out the other volumes of its group", fallback = "false") Boolean alone) implements Address {}

    public record OfOrder(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath String requestId) implements Address {}

    public record FailOver(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InQuery(value = "The node that holds the volume; it must be given", fallback = "") String node) implements Address {}

    public record OfSnapshot(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath @Range(min = 1) Long number) implements Address {}

    public record Browse(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath @Range(min = 1) Long number,
            @InQuery(fallback = "") String path, @InQuery(fallback = "") String marker,
            @InQuery(fallback = "1000") @Range(min = 1, max = 5000) Integer maxResults) implements Address {}

    public record Fetch(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath @Range(min = 1) Long number,
            @InQuery(fallback = "") String path, @InQuery(value = "A tar also of a single file", fallback = "false") Boolean tar)
            implements Address {}

    public record Upload(
            @InPath @Named(Name.DEPLOYMENT) String name, @InPath @Named(Name.VOLUME_ROLE) String role,
            @InPath @Range Integer index, @InPath @Named(Name.VOLUME) String volume,
            @InPath @Named(Name.REQUEST) String requestId,
            @InQuery(value = "The directory that gets the entries", fallback = "") String path,
            @InQuery(value = "Drop all that the volume has", fallback = "false") Boolean replace) implements Address {}

    public record Volumes(List<Summary> volumes) implements Filtered.WithoutOwners<Volumes> {

        @Override
        public Volumes visibleIn(View view) {
            return new Volumes(volumes.stream().filter(one -> view.sees(Resource.deployment(one.deployment()), one.project()))
                    .toList());
        }
    }

    /**
     * @param id null while the volume is only declared
     * @param state {@code new, in-use, unused, moving, waiting, lost, over-size} or {@code removed}
     * @param node that holds it; null if its newest snapshot is all of it
     * @param pauseMillis of the last snapshot of a running program
     * @param expiresAtMillis when the volume of a removed deployment is deleted
     * @param role {@link #SHARED_ROLE} if roles share it
     * @param users the roles that mount it; null unless it is shared
     * @param grouped null unless it is shared, or its role mounts one that is. All such volumes of a deployment lie on one node
     * @param protection null unless it is durable or fails over by itself
     */
    public record Summary(
            String deployment, String role, int index, String name, @Nullable String id, String project, String path,
            String state, @Nullable String node, @Nullable String movingTo, long usedBytes, long sizeBytes, long storedBytes,
            @Nullable Snapshot newest, long pauseMillis, @Nullable Long unsavedSinceMillis, @Nullable Long expiresAtMillis,
            @Nullable String problem, boolean canFailOver, @Omittable List<User> users, @Omittable Boolean grouped,
            @Omittable Protection protection) {

        /** Whether this role mounts it. */
        public boolean isUsedBy(String other) {
            return role.equals(other) || (users != null && users.stream().anyMatch(user -> user.role().equals(other)));
        }

        public String fullName() {
            return deployment + "/" + role + "/" + index + "/" + name;
        }
    }

    /**
     * @param snapshots the oldest first
     * @param order that waits for the volume's node
     */
    public record Detail(Summary volume, List<Snapshot> snapshots, @Nullable Order order) {}

    /**
     * @param durable whether a role holds its answers until the volume is stored
     * @param failover {@code manual}; {@code ready} if it needs no person; {@code unready} if it still would
     * @param standby the node that keeps a copy, or has begun to
     */
    public record Protection(boolean durable, String failover, @Nullable String standby) {}

    /** A role that mounts a shared volume. */
    public record User(String role, String path, boolean readOnly) {}

    public record Order(String requestId, boolean restores, long atMillis) {}

    /**
     * @param ageMillis by the cloud's clock
     * @param cause {@code periodic, stop, update, manual, before-restore, restored, stranded}, or {@code head} for the newest
     *     state of a durable volume, which the next one may replace
     * @param version of the deployment that had used the volume last
     */
    public record Snapshot(
            long number, long atMillis, long ageMillis, String cause, long entries, long lengthBytes, @Nullable Integer version,
            @Nullable String requestId, String note) {}

    /** @param entries of a directory; for another path, that entry alone */
    public record Listing(String path, String type, List<Entry> entries, @Nullable String nextMarker) {}

    /**
     * @param name in it, {@code %XX} stands for a percent sign, a control character, and each byte that is not UTF-8
     * @param type {@code file, directory, link} or {@code pipe}
     */
    public record Entry(
            String name, String type, int mode, long lengthBytes, long modifiedAtMillis, @Nullable String linkTarget) {}

    /** The name that an {@link Entry#name} stands for. Bytes that are not UTF-8 are replaced. */
    public static String decodeName(String name) {
        return URLDecoder.decode(name.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
