package io.lazuli.fabric.service.blobs;

import io.lazuli.api.ApiJson;
import io.lazuli.api.fabric.Deployment.Blobs;
import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.fabric.api.Backlogs;
import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.deployment.BlobRoles;
import io.lazuli.fabric.deployment.Deployment;
import io.lazuli.fabric.deployment.DeploymentReply;
import io.lazuli.fabric.deployment.DeploymentRequest;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.RowKind;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.PeriodicActor;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The feeds on the cloud's own storage. Every node can tell their status; they are read where the controller runs. */
public final class CloudBlobFeeds implements BlobFeeds {

    /** One partition for each feed. */
    public static final RowKind ROWS = RowKind.notBackedUp(PartitionKind.MAP, "blob feed ", RowKind.Lifetime.DEPLOYMENT,
            "a restored container has another history, so all its blobs come again");

    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(CloudBlobFeeds.class);

    private final ServiceContext node;
    private final FeedContext feedContext;

    public CloudBlobFeeds(ServiceContext node) {
        Partitions.Services storage = node.require(Partitions.Services.class);
        this.node = node;
        this.feedContext = new FeedContext(FeedSettings.of(node.config()), node.rows(), storage.blobs(), storage.queues(),
                node.require(ConfiguredAccounts.class).home().account(), node.clock());
    }

    @Override
    public Behavior<Wanted> keeper() {
        return FeedSupervisor.create(new FeedSweep(feedContext, this::feedsOf), new PeriodicActor.Needs(
                node::leadsStore, node.formatLevel(), Executors.newVirtualThreadPerTaskExecutor(), node.clock()));
    }

    @Override
    public CompletionStage<Blobs> status(BlobFeed feed) {
        FeedId id = FeedId.of(feed, feedContext.homeAccount());
        return feedContext.queueOf(id).length(feedContext.clock().epochMillis())
                .thenCombine(FeedRows.status(feedContext.store(), id),
                (backlog, stored) -> new Blobs(feed.source(), feed.queue(), backlog,
                        backlog >= feedContext.settings().maxBacklog() || !feed.reading()
                                || stored.map(status -> status.listing() > 0).orElse(true),
                        stored.map(FeedRows.Status::containers).orElse(null),
                        stored.map(FeedRows.Status::problem).filter(text -> feed.reading() && !text.isEmpty()).orElse(null)))
                .toCompletableFuture().orTimeout(Backlogs.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).exceptionally(failure -> {
                    LOG.debug("the status of {} cannot be read now: {}", id, Failures.cause(failure).toString());
                    return new Blobs(feed.source(), feed.queue());
                });
    }

    /** The roles that miss the changes of a container. */
    public CompletionStage<List<Trouble>> troubles(FabricService fabric) {
        CompletionStage<List<Trouble>> none = CompletableFuture.completedStage(List.of());
        return !node.formatLevel().hasReached(FormatLevel.SYNC) ? none : fabric.deployments().thenCompose(all -> all.stream()
                .flatMap(info -> info.roles().stream()).flatMap(role -> role.blobs().stream())
                .map(feed -> status(feed).thenApply(status -> Stream.ofNullable(status.problem())
                        .map(problem -> trouble(feed, problem)).toList()))
                .reduce(none, (some, more) -> some.thenCombine(more, (a, b) -> Stream.concat(a.stream(), b.stream()).toList())));
    }

    private static Trouble trouble(BlobFeed feed, String problem) {
        return new Trouble(ApiJson.word(TroubleApi.Kind.BACKLOG), feed.deployment(), feed.role(), null, null, 1, null,
                feed.deployment() + "/" + feed.role() + " does not get all changes of " + feed.source() + ": " + problem, "",
                "these blobs are not handled until that is mended; they come then",
                "if too many containers match, narrow the pattern or raise lazuli.fabric.blobs.max-containers. Otherwise "
                        + "'lazuli doctor' tells what is wrong with the storage");
    }

    private CompletionStage<List<BlobFeed>> feedsOf(String deployment) {
        return ClusterSharding.get(node.system()).entityRefFor(Deployment.TYPE_KEY, deployment)
                .<DeploymentReply>ask(replyTo -> new Deployment.Ask(new DeploymentRequest.Get(), replyTo), ASK_TIMEOUT)
                .thenApply(reply -> BlobRoles.of(((DeploymentReply.Done) reply).state()));
    }
}
