package io.lazuli.api.fleet;

import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.InQuery;
import io.lazuli.api.Nullable;
import io.lazuli.api.Omittable;
import io.lazuli.api.Permission;
import io.lazuli.api.Range;
import java.util.List;

/** Upgrades and restarts of nodes. Each is a rollout, which takes one node at a time and needs no client. */
public final class UpgradeApi {

    public static final long MAX_ARCHIVE_BYTES = 1L << 30;
    public static final String DEFAULT_TIMEOUT_SECONDS = "600";
    public static final int MIN_TIMEOUT_SECONDS = 30;
    public static final int MAX_TIMEOUT_SECONDS = 86_400;

    /** In any request, the client's highest format level. A node whose own differs names that in its answer. */
    public static final String LEVEL_HEADER = "Lazuli-Format-Level";

    /** The error of {@link #BEGIN} if only the {@link #UPLOAD} is missing. */
    public static final String ARCHIVE_MISSING = "ArchiveMissing";
    public static final String NOT_WHOLE = "CloudNotWhole";
    /** The error of {@link #ROLLBACK} until the present node is back or has failed. */
    public static final String NODE_RESTARTING = "NodeRestarting";
    /** The errors of {@link #FINISH} if an instance that was Ready before the upgrade is Failed, or is not Ready yet. */
    public static final String APPLICATION_FAILED = "ApplicationFailed";
    public static final String APPLICATION_NOT_READY = "ApplicationNotReady";

    public static final Endpoint<Empty, UpgradeStatus> STATUS = Endpoint.get(
            "/upgrade", Permission.READ, Empty.class, UpgradeStatus.class, "Shows the open upgrade and the last rollout");

    public static final Endpoint<UploadArchive, Empty> UPLOAD = Endpoint.put(
            "/upgrade/archive", Permission.OWN, UploadArchive.class, Empty.class, "Stores the tar.gz of a version")
            .by(Endpoint.Transport.STREAM);

    public static final Endpoint<BeginUpgrade, UpgradeStatus> BEGIN = Endpoint.post(
            "/upgrade", Permission.OWN, BeginUpgrade.class, UpgradeStatus.class, "Brings the stored version to all nodes")
            .answering(202);

    public static final Endpoint<FinishUpgrade, UpgradeStatus> FINISH = Endpoint.post(
            "/upgrade/finish", Permission.OWN, FinishUpgrade.class, UpgradeStatus.class,
            "Lets the format level rise, which cannot be undone");

    public static final Endpoint<RollBackUpgrade, UpgradeStatus> ROLLBACK = Endpoint.post(
            "/upgrade/rollback", Permission.OWN, RollBackUpgrade.class, UpgradeStatus.class,
            "Returns the nodes to their previous version").answering(202);

    public static final Endpoint<RestartNodes, UpgradeStatus> RESTART = Endpoint.post(
            "/upgrade/restart", Permission.OWN, RestartNodes.class, UpgradeStatus.class,
            "Restarts the named node, or else all nodes in turn").answering(202);

    private UpgradeApi() {}

    public record UploadArchive(@InQuery String sha256, @InQuery @Range(min = 1, max = MAX_ARCHIVE_BYTES) Long sizeBytes) {}

    /**
     * @param id is chosen by the client, so that a repeated request begins no second rollout
     * @param timeoutSeconds for each node to come back, and for each wait until the cloud is whole
     * @param ignore deployments that need not be Ready again, for the rest of this upgrade; a repeated request adds to them
     */
    public record BeginUpgrade(
            @InQuery String id, @InQuery String sha256, @InQuery(fallback = "false") Boolean allowRoot,
            @InQuery(fallback = DEFAULT_TIMEOUT_SECONDS) @Range(min = MIN_TIMEOUT_SECONDS, max = MAX_TIMEOUT_SECONDS)
            Integer timeoutSeconds,
            @InQuery("A deployment that need not be Ready again") List<String> ignore) {}

    /** @param force also finishes an upgrade that has stopped, and does not check the applications */
    public record FinishUpgrade(
            @InQuery(fallback = "false") Boolean force,
            @InQuery("A deployment that need not be Ready again") List<String> ignore) {}

    /** @param force does not wait until the cloud is whole, so requests may fail */
    public record RollBackUpgrade(
            @InQuery String id, @InQuery(fallback = "false") Boolean force,
            @InQuery(fallback = DEFAULT_TIMEOUT_SECONDS) @Range(min = MIN_TIMEOUT_SECONDS, max = MAX_TIMEOUT_SECONDS)
            Integer timeoutSeconds) {}

    public record RestartNodes(
            @InQuery String id, @InQuery String node,
            @InQuery(fallback = DEFAULT_TIMEOUT_SECONDS) @Range(min = MIN_TIMEOUT_SECONDS, max = MAX_TIMEOUT_SECONDS)
            Integer timeoutSeconds) {}

    /**
     * @param highestFormatLevel that the answering node understands
     * @param upgrade holds the format level while it exists
     */
    public record UpgradeStatus(
            int formatLevel, int highestFormatLevel, @Nullable OpenUpgrade upgrade, @Nullable NodeRollout rollout) {}

    /**
     * @param finishAtMillis when it finishes by itself; null until all nodes have the version
     * @param problem why it has stopped and what to do; empty if it has not
     * @param ignored the deployments that need not be Ready again; null from a node whose version checks no deployments
     */
    public record OpenUpgrade(
            String version, String sha256, @Nullable Long finishAtMillis, String problem, @Omittable List<String> ignored) {}

    /**
     * @param kind {@code upgrade, rollback, restart}
     * @param phase {@code checking, running, done, stopped}
     * @param detail what it waits for, or why it has stopped
     */
    public record NodeRollout(String id, String kind, String phase, String detail, List<RolloutStep> nodes) {}

    /**
     * @param state {@code checking, waiting, restarting, done, failed}; in an upgrade a node also waits after its restart, until
     *     the cloud is whole and the applications are Ready again
     */
    public record RolloutStep(String node, String state) {}
}
