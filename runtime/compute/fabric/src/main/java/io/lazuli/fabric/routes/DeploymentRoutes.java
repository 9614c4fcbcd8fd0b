package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Name;
import io.lazuli.api.RequestReader;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.Accepted;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.UpdateApi;
import io.lazuli.fabric.api.BlobFeed;
import io.lazuli.fabric.api.BlobFeeds;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import io.lazuli.fabric.api.FabricService.InstanceInfo;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService.RoleInfo;
import io.lazuli.fabric.api.FabricService.VolumeForecast;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.fabric.api.StoredState;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.api.UpdateService;
import io.lazuli.host.PrivateName;
import io.lazuli.spec.agent.NodeUse;
import io.lazuli.spec.agent.NodeUse.InstanceUse;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * What the API does with deployments and instances.
 *
 * @param urls where clients reach a role, its default address first
 * @param edgeHost where clients reach public ports, if the cloud has a virtual address
 */
public record DeploymentRoutes(
        FabricService fabric, Function<WebRoleInfo, List<String>> urls, NodeUses uses, BlobFeeds blobFeeds,
        VolumeForecasts forecasts, Optional<String> edgeHost) {

    /** Tells what a removal would do with the volumes of a name. */
    public interface VolumeForecasts {

        VolumeForecasts NONE =
                (fabric, name, wanted) -> CompletableFuture.completedStage(new VolumeForecast(List.of(), wanted));

        CompletionStage<VolumeForecast> of(FabricService fabric, String name, Disposal wanted);
    }

    public DeploymentRoutes(FabricService fabric, Function<WebRoleInfo, List<String>> urls) {
        this(fabric, urls, Optional.empty());
    }

    DeploymentRoutes(FabricService fabric, Function<WebRoleInfo, List<String>> urls, Optional<String> edgeHost) {
        this(fabric, urls, NodeUses.none(), BlobFeeds.NONE, VolumeForecasts.NONE, edgeHost);
    }

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(DeploymentApi.LIST, request -> fabric.deployments().thenCompose(all -> blobs(all).thenApply(
                blobs -> new DeploymentApi.Deployments(all.stream().map(info -> deployment(info, blobs)).toList()))));
        routes.serve(DeploymentApi.SHOW, (request, call) -> fabric.on(call).deployment(request.name())
                .thenCompose(info -> blobs(List.of(info)).thenApply(blobs -> deployment(info, blobs))));
        routes.serve(DeploymentApi.REMOVE, this::remove);
        routes.serve(DeploymentApi.START,
                (request, call) -> fabric.on(call).setStopped(request.name(), false).thenApply(Empty::after));
        routes.serve(DeploymentApi.STOP,
                (request, call) -> fabric.on(call).setStopped(request.name(), true).thenApply(Empty::after));
        routes.serve(DeploymentApi.SCALE,
                (request, call) -> fabric.on(call).scale(request.name(), request.counts().byRole()).thenApply(this::deployment));
        routes.serve(DeploymentApi.RESTART, (request, call) -> fabric.on(call)
                .restart(new InstanceKey(request.name(), request.role(), request.index())).thenApply(Empty::after));
        routes.serve(DeploymentApi.RESTART_ROLES, this::restartRoles);
        routes.serve(DeploymentApi.STATE,
                (request, call) -> fabric.on(call).hasStoredState(request.name()).thenCombine(
                        forecasts.of(fabric.on(call), request.name(), Disposal.KEEP),
                        (stored, found) -> new DeploymentApi.State(stored, found.volumes().isEmpty() ? null : found.volumes())));
        routes.serve(DeploymentApi.LOG, this::log);
        routes.serve(DeploymentApi.INSTANCES, (request, call) -> fabric.on(call)
                .instances(Optional.ofNullable(request.deployment()))
                .thenCombine(uses.read(), (all, used) -> instances(
                        all.stream().filter(info -> info.staged() == request.staged()).toList(), used)));
    }

    private CompletionStage<DeploymentApi.Removal> remove(DeploymentApi.Remove request, Call call) {
        Disposal disposal = switch (request.state()) {
            case "keep" -> Disposal.KEEP;
            case "delete" -> Disposal.DELETE;
            case "delete-all" -> Disposal.DELETE_ALL;
            case "purge" -> Disposal.PURGE;
            default -> throw ApiException.invalid("'state' must be keep, delete, delete-all or purge");
        };
        call.note("state " + request.state());
        return forecasts.of(fabric.on(call), request.name(), disposal).thenCompose(volumes ->
                fabric.on(call).remove(request.name(), disposal).thenApply(fate -> new DeploymentApi.Removal(
                        fate == StoredState.Fate.NONE ? null : ApiJson.word(fate).replace('_', '-'),
                        volumes.volumes().isEmpty() ? null : removed(volumes))));
    }

    private static DeploymentApi.RemovedVolumes removed(VolumeForecast forecast) {
        return new DeploymentApi.RemovedVolumes(forecast.volumes(), switch (forecast.disposal()) {
            case KEEP, REPLACE -> "kept";
            case DELETE, DELETE_ALL -> "expiring";
            case PURGE -> "deleted";
        });
    }

    private CompletionStage<Accepted> restartRoles(DeploymentApi.RestartRoles request, Call call) {
        UpdateService.Change change = ChangeParameters.read(new UpdateApi.Change(request.requestId(), List.of(), List.of(),
                List.of(), List.of(), request.pauseAfter(), request.minReadySeconds(), request.healthTimeoutSeconds(), List.of(),
                false));
        String role = Objects.requireNonNullElse(request.role(), "");
        call.note(role.isEmpty() ? "all roles" : "role " + role);
        return fabric.on(call).restartRoles(request.name(), role, change.requestId(), change.policy())
                .thenApply(version -> new Accepted(ApiJson.word(UpdateService.Effect.UPDATING), version));
    }

    private CompletionStage<DeploymentApi.Log> log(DeploymentApi.ReadLog request, Call call) {
        String[] parts = request.instance().split("/", -1);
        if (parts.length != 2) {
            throw ApiException.invalid("'instance' must be role/index");
        }
        InstanceKey instance = new InstanceKey(
                request.name(), Name.ROLE.checked(parts[0]), (int) RequestReader.number("index", parts[1], 0, Integer.MAX_VALUE));
        return fabric.on(call).readLog(instance, request.offset(), request.maxBytes())
                .thenApply(log -> new DeploymentApi.Log(log.instance().toString(), log.nextOffset(), log.text()));
    }

    private CompletionStage<Map<BlobFeed, Deployment.Blobs>> blobs(List<DeploymentInfo> infos) {
        Map<BlobFeed, Deployment.Blobs> read = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(infos.stream().flatMap(info -> info.roles().stream())
                .flatMap(role -> role.blobs().stream())
                .map(feed -> blobFeeds.status(feed).thenAccept(status -> read.put(feed, status)).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)).thenApply(all -> read);
    }

    /** Without the figures of roles that take blobs. */
    Deployment deployment(DeploymentInfo info) {
        return deployment(info, Map.of());
    }

    private Deployment deployment(DeploymentInfo info, Map<BlobFeed, Deployment.Blobs> blobs) {
        List<Deployment.Role> roles = info.roles().stream().map(role -> new Deployment.Role(
                role.name(), ApiJson.word(role.kind()), role.instances(), role.ready(), urlsOf(info.name(), role),
                role.runs().isEmpty() ? null : role.runs(), role.scaling().map(ScalingRoutes::scaling).orElse(null),
                role.blobs().map(feed -> blobs.getOrDefault(feed, new Deployment.Blobs(feed.source(), feed.queue())))
                        .orElse(null),
                role.exposure().options().isPrivate() ? "http://" + PrivateName.of(info.name(), role.name()) + "/" : null,
                role.exposure().options().hasPorts() ? portsOf(info.name(), role) : null,
                role.volumes().isEmpty() ? null : declared(role.volumes()),
                role.image().digest().isEmpty() ? null : image(role.image()),
                role.databases().isEmpty() ? null : role.databases(),
                role.kind() == RoleKind.WEB ? textsOf(role.routes()) : null, endpointsOf(info.name(), role))).toList();
        return new Deployment(info.name(), info.packageDigest(), info.createdAtMillis(), info.removing(), roles,
                info.stopped() ? true : null, info.stopped() ? info.missingSettings() : null,
                info.project().equals(Resource.DEFAULT_PROJECT) ? null : info.project(),
                info.traffic().maintenance() ? true : null,
                info.traffic().stagedPercent() > 0 ? info.traffic().stagedPercent() : null);
    }

    static Deployment.Image image(ImageOptions image) {
        return new Deployment.Image(image.reference(), image.digest(), image.webPort() == 0 ? null : image.webPort());
    }

    static List<Deployment.DeclaredVolume> declared(List<VolumeMount> mounts) {
        return mounts.stream().map(one -> new Deployment.DeclaredVolume(one.name(), one.path(), one.sizeBytes(),
                one.shared() ? true : null, one.readOnly() ? true : null)).toList();
    }

    private List<Deployment.DeclaredPort> portsOf(String deployment, RoleInfo role) {
        NetworkOptions network = role.exposure().options();
        return network.ports().keySet().stream().sorted().map(name -> {
            Optional<PublicPort> published = network.published().stream().filter(port -> port.name().equals(name)).findAny();
            return new Deployment.DeclaredPort(name, PrivateName.of(deployment, role.name()) + ":" + network.ports().get(name),
                    published.map(PublicPort::port).orElse(null),
                    published.map(PublicPort::tlsHost).filter(host -> !host.isEmpty()).orElse(null),
                    published.flatMap(any -> edgeHost).orElse(null));
        }).toList();
    }

    private List<Deployment.Endpoint> endpointsOf(String deployment, RoleInfo role) {
        Map<String, Integer> ports = role.exposure().options().endpoints();
        return ports.isEmpty() ? null : role.webRole(deployment).endpoints().map(endpoint -> new Deployment.Endpoint(
                endpoint.role(), ports.get(endpoint.role()), endpoint.routes().stream().map(Route::toString).toList(),
                endpoint.exposure().isRouted() ? urls.apply(endpoint) : List.of())).toList();
    }

    /** Null if there are none. */
    private static List<String> textsOf(List<Route> routes) {
        return routes.isEmpty() ? null : routes.stream().map(Route::toString).toList();
    }

    private List<String> urlsOf(String deployment, RoleInfo role) {
        if (role.exposure().options().isPrivate()) {
            return List.of();
        }
        if (role.kind() == RoleKind.WEB) {
            return urls.apply(new WebRoleInfo(deployment, role.name(), role.routes(), ""));
        }
        return role.routes().isEmpty() ? null : urls.apply(new WebRoleInfo(deployment, RoleSpec.MAIN_ROLE, List.of(), ""))
                .stream().map(site -> site + role.name() + "/").toList();
    }

    /** An instance has two copies while it is updated or moved. Their processes tell them apart. */
    private static DeploymentApi.Instances instances(List<InstanceInfo> infos, List<NodeUse> used) {
        record Copy(InstanceKey key, String node, long pid) {}
        Map<Copy, InstanceUse> byCopy = new HashMap<>();
        used.forEach(node -> node.instances().forEach(
                use -> byCopy.put(new Copy(use.key(), node.node().value(), use.pid()), use)));
        return new DeploymentApi.Instances(infos.stream().map(info -> instance(info, Optional.ofNullable(
                byCopy.get(new Copy(info.key(), info.node().orElse(""), info.pid().orElse(0L)))))).toList());
    }

    private static DeploymentApi.Instance instance(InstanceInfo info, Optional<InstanceUse> use) {
        InstanceKey key = info.key();
        boolean done = info.phase() == InstancePhase.DONE;
        String state = (done ? InstancePhase.READY : info.phase()).word();
        return new DeploymentApi.Instance(
                info.version() == 0 ? null : info.version(), key.deployment(), key.role(), key.index(), info.node().orElse(null),
                info.pid().orElse(null), state, info.restartCount(), info.sinceMillis(), info.lastError(),
                use.map(InstanceUse::cpuMillicores).orElse(null), use.map(InstanceUse::residentBytes).orElse(null),
                use.map(InstanceUse::sharedBy).filter(count -> count > 1).orElse(null), done ? true : null);
    }
}
