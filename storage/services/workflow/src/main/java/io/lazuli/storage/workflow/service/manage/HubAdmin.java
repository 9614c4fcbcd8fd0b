package io.lazuli.storage.workflow.service.manage;

import io.lazuli.api.ApiException;
import io.lazuli.api.workflow.HubApi;
import io.lazuli.api.workflow.OfHub;
import io.lazuli.security.SigningKey;
import io.lazuli.storage.workflow.AccessToken;
import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.Right;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.client.HubClient;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.HubReply;
import io.lazuli.storage.workflow.proto.EntityCounts;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** @param retentionMillis of hubs that have none of their own */
public record HubAdmin(Backing backing, long retentionMillis) implements HubOperations {

    private static final Set<Right> USUAL_RIGHTS = Set.of(Right.READ, Right.WRITE, Right.WORK);

    @Override
    public CompletionStage<HubApi.HubPage> list(HubApi.ListHubs request) {
        backing.keysOf(request.account());
        return backing.hubs().listPatiently(request.account()).thenCompose(all -> {
            List<HubEntry> rest = all.stream().filter(entry -> entry.getName().compareTo(request.marker()) >= 0).toList();
            List<CompletableFuture<HubApi.Hub>> page = rest.stream().limit(request.maxResults())
                    .map(entry -> describe(request.account(), entry).toCompletableFuture()).toList();
            return CompletableFuture.allOf(page.toArray(CompletableFuture<?>[]::new)).thenApply(done -> new HubApi.HubPage(
                    page.stream().map(CompletableFuture::join).toList(),
                    rest.size() > page.size() ? rest.get(page.size()).getName() : null));
        });
    }

    @Override
    public CompletionStage<HubApi.Names> names(HubApi.ListNames request) {
        backing.keysOf(request.account());
        return backing.hubs().list(request.account())
                .thenApply(all -> new HubApi.Names(all.stream().map(HubEntry::getName).toList()));
    }

    @Override
    public CompletionStage<HubApi.Hub> show(OfHub request) {
        HubName hub = backing.name(request.account(), request.hub());
        return entry(hub).thenCompose(entry -> describe(hub.account(), entry));
    }

    @Override
    public CompletionStage<HubApi.Workers> workers(OfHub request) {
        HubClient hub = backing.client(request.account(), request.hub());
        return hub.workers().thenCombine(Backing.overview(hub), (workers, overview) -> {
            List<HubApi.Unserved> entities = overview.stream().flatMap(known -> known.lanes().stream())
                    .filter(lane -> lane.entities() && !lane.served()).map(HubAdmin::unserved).toList();
            return new HubApi.Workers(workers.stream().map(HubAdmin::worker).toList(), entities.isEmpty() ? null : entities);
        });
    }

    /** Only a deployment makes the hub that has its name. */
    @Override
    public CompletionStage<HubApi.Created> create(HubApi.CreateHub request) {
        HubName hub = backing.name(request.account(), request.hub());
        if (request.maxItemMib() != null && request.maxItemMib() != 0 && request.maxItemMib() < HubApi.MIN_ITEM_MIB) {
            throw ApiException.invalid("the largest item has " + HubApi.MIN_ITEM_MIB + " to " + HubApi.MAX_ITEM_MIB
                    + " MiB, or 0 for the default, not " + request.maxItemMib());
        }
        long millis = TimeUnit.SECONDS.toMillis(Objects.requireNonNullElse(request.retentionSeconds(), 0L));
        CompletionStage<Boolean> made =
                hub.deployment().isPresent() ? CompletableFuture.completedStage(false) : backing.hubs().create(hub, millis);
        // The settings come first, so that the retention stays if the cloud's format level refuses them.
        return made.thenCompose(created -> configure(hub, request).thenApply(done -> created))
                .thenCompose(created -> created || request.retentionSeconds() == null ? made
                        : backing.hubs().setRetention(hub, millis).thenApply(set -> false))
                .thenCompose(created -> entry(hub).thenCompose(entry -> backing.hubs()
                        .readHeader(HubLocation.of(hub.account(), entry)).thenApply(header -> new HubApi.Created(
                                hub.name(), created, retentionSeconds(entry), stepTimeoutSeconds(header), maxItemMib(header)))));
    }

    @Override
    public CompletionStage<Void> delete(OfHub request) {
        HubName hub = backing.name(request.account(), request.hub());
        return entry(hub).thenCompose(entry -> backing.hubs().delete(hub)).thenAccept(existed -> { });
    }

    @Override
    public CompletionStage<Boolean> resume(OfHub request) {
        return backing.client(request.account(), request.hub()).resumeHub();
    }

    @Override
    public CompletionStage<HubApi.Token> token(HubApi.MakeToken request) {
        List<SigningKey> keys = backing.keysOf(request.account());
        if (keys.size() < request.key()) {
            throw ApiException.invalid("the account " + request.account() + " has no key " + request.key());
        }
        if (backing.keys().areOff(request.account())) {
            throw new ApiException(409, "KeysOff", "the keys of account '" + request.account() + "' are off, and such a token "
                    + "is signed with one; give a client or a user a role such as workflow-data-contributor");
        }
        String hub = request.hub().isEmpty() ? "" : new HubName(request.account(), request.hub()).name();
        Set<Right> rights = request.rights().isEmpty() ? USUAL_RIGHTS
                : Words.chosen("a right", request.rights(), List.of(Right.values()), Right::word);
        Long endMillis =
                request.seconds() == null ? null : backing.clock().epochMillis() + TimeUnit.SECONDS.toMillis(request.seconds());
        String text = new AccessToken(request.account(), hub, rights, Objects.requireNonNullElse(endMillis, 0L))
                .signedWith(keys.get(request.key() - 1));
        return backing.hubs().listPatiently(request.account()).thenApply(served -> new HubApi.Token(text, request.account(),
                hub.isEmpty() ? null : hub, rights.stream().sorted().map(Right::word).toList(), request.key(), endMillis));
    }

    private CompletionStage<Void> configure(HubName hub, HubApi.CreateHub request) {
        if (request.stepTimeoutSeconds() == null && request.maxItemMib() == null) {
            return CompletableFuture.completedStage(null);
        }
        return backing.hubs().client(hub).configure(
                request.stepTimeoutSeconds() == null ? -1 : TimeUnit.SECONDS.toMillis(request.stepTimeoutSeconds()),
                Objects.requireNonNullElse(request.maxItemMib(), -1));
    }

    private CompletionStage<HubEntry> entry(HubName hub) {
        return backing.hubs().listPatiently(hub.account()).thenApply(all -> all.stream()
                .filter(entry -> entry.getName().equals(hub.name())).findAny()
                .orElseThrow(() -> new WorkflowException(WorkflowException.Reason.NO_HUB,
                        "the account " + hub.account() + " has no hub '" + hub.name() + "'")));
    }

    /** A hub that is deleted meanwhile looks empty. */
    private CompletionStage<HubApi.Hub> describe(String account, HubEntry entry) {
        HubName name = new HubName(account, entry.getName());
        return backing.hubs().readHeader(HubLocation.of(account, entry))
                .thenCombine(Backing.overview(backing.hubs().client(name)),
                (header, overview) -> new HubApi.Hub(name.name(), name.deployment().orElse(null), entry.getCreatedMillis(),
                        retentionSeconds(entry), header.getPaused(), counts(header), header.getBytes(),
                        overview.map(HubReply.Overview::workers).orElse(null),
                        overview.stream().flatMap(known -> known.lanes().stream()).filter(lane -> !lane.served())
                                .map(HubAdmin::unserved).toList(), stepTimeoutSeconds(header), maxItemMib(header),
                        entities(header)));
    }

    private long retentionSeconds(HubEntry entry) {
        return TimeUnit.MILLISECONDS.toSeconds(entry.getRetentionMillis() == 0 ? retentionMillis : entry.getRetentionMillis());
    }

    private static Long stepTimeoutSeconds(Header header) {
        long millis = header.getSettings().getStepTimeoutMillis();
        return millis == 0 ? null : Math.ceilDiv(millis, TimeUnit.SECONDS.toMillis(1));
    }

    private static Integer maxItemMib(Header header) {
        return header.getSettings().getMaxItemMib() == 0 ? null : header.getSettings().getMaxItemMib();
    }

    private static HubApi.Worker worker(HubReply.WorkerView view) {
        String state = view.silent() ? "silent" : view.isolated() ? "isolated" : view.maxTasks() == 0 ? "draining" : "active";
        return new HubApi.Worker(view.label(), view.code().isEmpty() ? null : view.code(), state, view.sinceMillis(),
                view.episodes(), view.tasks(), view.maxTasks(), view.names(), view.filters());
    }

    private static Map<String, Long> counts(Header header) {
        Map<String, Long> counts = new LinkedHashMap<>();
        Stream.of(Phase.values()).filter(phase -> header.getCountsOrDefault(phase.code(), 0) > 0)
                .forEach(phase -> counts.put(phase.word(), header.getCountsOrThrow(phase.code())));
        return counts;
    }

    private static HubApi.EntityCounts entities(Header header) {
        EntityCounts counts = header.getEntities();
        return !header.hasEntities() ? null
                : new HubApi.EntityCounts(counts.getEntities(), counts.getWaitingOperations(), counts.getLocked());
    }

    private static HubApi.Unserved unserved(HubReply.LaneView lane) {
        return new HubApi.Unserved(lane.entities() ? "entity" : lane.episodes() ? "workflow" : "step",
                lane.entities() ? EntityViews.nameOf(lane.name()) : lane.name(),
                lane.version().isEmpty() ? null : lane.version(), lane.held() ? "held" : lane.large() ? "large" : "worker",
                lane.open(), lane.oldestMillis());
    }
}
