package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.StreamedDownload;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.fabric.api.DeclaredVolumes;
import io.lazuli.fabric.api.FabricService.InstancePhase;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.JobService;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeDisposal;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.service.Hooks;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.store.VolumeCounting;
import io.lazuli.volume.store.VolumePacks;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers what a request needs to know, and stores what {@link VolumeRequests} decides. It keeps nothing. */
record CloudVolumeService(VolumeCatalog catalog, SnapshotFiles files, FabricService fabric, Hooks.CloudNodes nodes, Clock clock,
        SnapshotQuota quota) implements VolumeService {

    private static final Set<String> PRESENT_STATES = Set.of("up", "joining", "leaving");

    private record Found(Volume volume, VolumeContext context) {

        VolumeRequests requests() {
            return new VolumeRequests(context);
        }

        VolumeApi.Detail detail() {
            return VolumeReplies.detail(volume, context);
        }
    }

    @Override
    public VolumeApi.Volumes list(VolumeApi.ListVolumes request, Call call) {
        Set<String> present = presentNodes();
        if (request.deployment() != null) {
            List<Volume> records = catalog.of(request.deployment());
            VolumeContext context = contextOf(request.deployment(), call, present);
            return new VolumeApi.Volumes(VolumeReplies.summaries(context.withDeclared(records), context));
        }
        List<VolumeApi.Summary> all = new ArrayList<>();
        catalog.all().stream()
                .collect(Collectors.groupingBy(one -> one.instance().deployment(), TreeMap::new, Collectors.toList()))
                .forEach((deployment, records) -> {
                    VolumeContext context = contextOf(deployment, call, present);
                    all.addAll(VolumeReplies.summaries(records.stream().filter(context::shows).toList(), context));
                });
        return new VolumeApi.Volumes(all);
    }

    @Override
    public VolumeApi.Detail show(VolumeApi.OfVolume request, Call call) {
        return find(request, call).detail();
    }

    @Override
    public VolumeApi.Summary delete(VolumeApi.DeleteVolume request, Call call) {
        Found found = find(request, call);
        if (found.volume().id().isEmpty() || (request.id() != null && !request.id().equals(found.volume().id()))) {
            throw notFound(found.volume().fullName());
        }
        requireUnused(found);
        catalog.update(found.volume(), VolumeDisposal::deleted);
        return found.detail().volume();
    }

    @Override
    public VolumeApi.Detail order(VolumeApi.PlaceOrder request, Call call) {
        call.note(request.restore() == null ? "snapshot" : "restore of snapshot " + request.restore());
        Found found = find(request, call);
        if (VolumeRequests.knows(found.volume(), request.requestId())) {
            // A repetition skips the quota, so it must order nothing, even if its id has been deleted since.
            return updateUnit(found, (named, volume) -> found.requests().resume(volume, request.requestId())).detail();
        }
        if (request.restore() == null) {
            quota.check(found.context().projectOf(found.volume()));
        }
        return updateUnit(found, (named, volume) -> ordered(request, found.requests(), named, volume)).detail();
    }

    private static Volume ordered(VolumeApi.PlaceOrder order, VolumeRequests requests, Volume named, Volume volume) {
        if (volume.equals(named)) {
            return order.restore() == null ? requests.snapshot(volume, order.requestId(), order.note())
                    : requests.restore(volume, order.requestId(), order.restore(), order.note());
        }
        GroupOrders group = new GroupOrders(requests, named);
        return Boolean.TRUE.equals(order.alone()) ? volume
                : order.restore() == null ? group.snapshot(volume, order.requestId(), order.note())
                : group.restore(volume, order.requestId(), order.restore(), order.note());
    }

    @Override
    public VolumeApi.Detail cancel(VolumeApi.OfOrder request, Call call) {
        return updateUnit(find(request, call), (named, volume) -> VolumeRequests.cancel(volume, request.requestId())).detail();
    }

    @Override
    public VolumeApi.Volumes failOver(VolumeApi.FailOver request, Call call) {
        if (request.node().isEmpty()) {
            throw ApiException.invalid("'node' must name the node that holds the volume");
        }
        Found found = find(request, call);
        List<Volume> before = catalog.ofUnit(found.volume().unit());
        List<Volume> after =
                catalog.updateUnit(found.volume().unit(), all -> found.requests().failOver(all, found.volume(), request.node()));
        call.note("from " + request.node());
        List<String> held = before.stream().filter(one -> one.home().node().equals(request.node())).map(Volume::id).toList();
        return new VolumeApi.Volumes(VolumeReplies.summaries(
                after.stream().filter(one -> held.contains(one.id()) && found.context().shows(one)).toList(), found.context()));
    }

    @Override
    public VolumeApi.Detail deleteSnapshot(VolumeApi.OfSnapshot request, Call call) {
        return update(find(request, call), volume -> VolumeRequests.deleteSnapshot(volume, request.number())).detail();
    }

    @Override
    public VolumeApi.Listing browse(VolumeApi.Browse request, Call call) {
        String path = notePath(request.path(), call);
        return files.list(find(request, call).volume(), request.number(), path, request.marker(), request.maxResults());
    }

    @Override
    public StreamedDownload download(VolumeApi.Fetch request, Call call) {
        String path = notePath(request.path(), call);
        return files.download(find(request, call).volume(), request.number(), path, request.tar());
    }

    @Override
    public VolumeApi.Detail preparePut(VolumeApi.Upload request, Call call) {
        notePath(request.path(), call);
        Found found = find(request, call);
        requireStopped(found);
        return update(found, volume -> found.requests().prepareUpload(volume, request.requestId(), request.replace())).detail();
    }

    @Override
    public VolumeApi.Detail put(VolumeApi.Upload request, Call call, InputStream tar) {
        call.note("/" + SnapshotFiles.normalize(request.path()) + (request.replace() ? ", in place of all" : ""));
        Found found = find(request, call);
        if (VolumeRequests.knows(found.volume(), request.requestId())) {
            return found.detail();
        }
        requireStopped(found);
        String tag = VolumePacks.newUploadTag();
        Volume begun = update(found.volume().id().isEmpty() ? create(found) : found,
                volume -> found.requests().beginUpload(volume, request.requestId(), request.replace(), tag)).volume();
        try {
            SnapshotRoot content = files.store(begun, request, tag, tar, found.context().mountOf(begun).sizeBytes());
            Found after = new Found(begun, contextOf(request.name(), call, presentNodes()));
            requireStopped(after);
            return update(after, volume -> after.requests().finishUpload(volume, begun, request, tag, content)).detail();
        } catch (RuntimeException e) {
            catalog.update(begun, volume -> VolumeRequests.endUpload(volume, tag));
            throw e;
        }
    }

    private Found create(Found declared) {
        Volume model = declared.volume();
        Volume fresh =
                Volume.create(VolumeCounting.newId(), model.instance(), model.mount(), model.owner(), model.createdAtMillis());
        Predicate<Volume> same = one -> !one.isDeleted() && one.fullName().equals(fresh.fullName());
        List<Volume> stored = catalog.update(fresh.instance(),
                all -> all.stream().anyMatch(same) ? all : Stream.concat(all.stream(), Stream.of(fresh)).toList());
        return new Found(stored.stream().filter(same).findAny().orElseThrow(), declared.context());
    }

    /** For a volume that is only declared, the change can only refuse. */
    private Found update(Found found, UnaryOperator<Volume> change) {
        Volume seen = found.volume();
        return new Found(seen.id().isEmpty() ? change.apply(seen)
                : catalog.update(seen, volume -> found.context().shows(volume) ? change.apply(volume) : volume)
                        .filter(found.context()::shows).orElseThrow(() -> notFound(seen.fullName())), found.context());
    }

    /** As {@link #update}, and in a group for all its volumes at once. The change gets the named volume, and then each one. */
    private Found updateUnit(Found found, BinaryOperator<Volume> change) {
        Volume seen = found.volume();
        if (seen.id().isEmpty() || !seen.unit().isGroup()) {
            return update(found, volume -> change.apply(volume, volume));
        }
        Function<List<Volume>, Volume> named = all -> all.stream().filter(one -> one.id().equals(seen.id()))
                .filter(found.context()::shows).findAny().orElseThrow(() -> notFound(seen.fullName()));
        return new Found(named.apply(catalog.updateUnit(seen.unit(), all -> all.stream()
                .map(one -> found.context().shows(one) ? change.apply(named.apply(all), one) : one).toList())), found.context());
    }

    private void requireUnused(Found found) {
        Volume volume = found.volume();
        String deployment = volume.instance().deployment();
        if (found.context().isWanted(volume)) {
            throw VolumeRequests.conflict("VolumeInUse", volume,
                    "is in use; 'lazuli stop " + deployment + "' stops its instance");
        }
        if (found.context().deployment().active()) {
            for (JobService.RunInfo run : Blocking.await(fabric.jobs().list(deployment)).runs()) {
                if (!run.result().hasEnded() && found.context().mayBeUsedByRunOf(run.role(), volume)) {
                    throw VolumeRequests.conflict("VolumeInUse", volume,
                            "may be in use by run " + run.number() + " of " + run.role() + "; wait for its end, or stop it");
                }
            }
        }
    }

    private void requireStopped(Found found) {
        requireUnused(found);
        InstanceKey instance = found.volume().instance();
        if (found.context().declarationsOf(found.volume()).findAny().isPresent()
                && Blocking.await(fabric.instances(Optional.of(instance.deployment()))).stream()
                        .filter(one -> instance.isGroup() ? found.context().mayBeUsedByRunOf(one.key().role(), found.volume())
                                : one.key().equals(instance))
                        .map(FabricService.InstanceInfo::phase)
                        .anyMatch(phase -> phase != InstancePhase.STOPPED && phase != InstancePhase.DONE)) {
            throw VolumeRequests.conflict("VolumeInUse", found.volume(), "is in use until its instance has stopped; try again");
        }
    }

    private Found find(VolumeApi.Address address, Call call) {
        InstanceKey instance = new InstanceKey(address.name(), address.role(), address.index());
        String fullName = instance + "/" + address.volume();
        List<Volume> records = catalog.of(instance);
        VolumeContext context = contextOf(address.name(), call, presentNodes());
        return new Found(context.withDeclared(records).stream().filter(volume -> volume.fullName().equals(fullName)).findAny()
                .orElseThrow(() -> notFound(fullName)), context);
    }

    /** The name may have changed hands since the request was admitted. */
    private VolumeContext contextOf(String deployment, Call call, Set<String> presentNodes) {
        DeclaredVolumes declared = Blocking.await(fabric.declaredVolumes(deployment));
        if (call.admittedIn().isPresent() && !call.admittedIn().equals(declared.project())) {
            throw Resource.deployment(deployment).notFound();
        }
        return new VolumeContext(declared, presentNodes, clock.epochMillis());
    }

    private Set<String> presentNodes() {
        return Blocking.await(nodes.list()).stream().filter(node -> PRESENT_STATES.contains(node.state()))
                .map(StatusApi.Node::id).collect(Collectors.toSet());
    }

    private static String notePath(String given, Call call) {
        String path = SnapshotFiles.normalize(given);
        call.note("/" + path);
        return path;
    }

    private static ApiException notFound(String fullName) {
        return new ApiException(404, "VolumeNotFound", "there is no volume " + fullName);
    }
}
