package io.lazuli.fabric.controller;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The records of volumes in memory. */
final class MemoryVolumes implements VolumeCatalog {

    private final List<Volume> volumes = new ArrayList<>();
    private final List<Consumer<InstanceKey>> listeners = new ArrayList<>();

    static RoleSpec role(RoleKind kind, int instances, int memoryMib, String... names) {
        return SizedCloud.role("web", kind, instances, SizedCloud.sized(memoryMib, 0, false)
                .withVolumes(new VolumeOptions(Stream.of(names).map(MemoryVolumes::mount).toList(), false, "", 0)));
    }

    private static VolumeMount mount(String name) {
        return new VolumeMount(name, name, 1_000);
    }

    synchronized void add(InstanceKey instance, String name, String node) {
        volumes.add(Volume.create(new UUID(0, volumes.size()), instance, mount(name), new Volume.Owner("default", 0, 1, 1), 0)
                .withHome(VolumeHome.NONE.claimedBy(node, "first"))
                .append(Snapshot.of(60_500, Snapshot.Cause.PERIODIC, new SnapshotRoot("root", 0, 0), "", "")));
    }

    void changeHomes(InstanceKey instance, UnaryOperator<VolumeHome> change) {
        update(instance, own -> own.stream().map(volume -> volume.withHome(change.apply(volume.home()))).toList());
    }

    List<String> moves() {
        return all().stream().sorted(Comparator.comparing(Volume::id))
                .map(volume -> (volume.home().move() + " " + volume.home().moveTarget()).strip()).toList();
    }

    @Override
    public synchronized List<Volume> all() {
        return List.copyOf(volumes);
    }

    @Override
    public List<Volume> of(String deployment) {
        return all().stream().filter(volume -> volume.instance().deployment().equals(deployment)).toList();
    }

    @Override
    public List<Volume> of(InstanceKey instance) {
        return all().stream().filter(volume -> volume.instance().equals(instance)).toList();
    }

    @Override
    public synchronized List<Volume> update(String deployment, UnaryOperator<List<Volume>> change) {
        return replace(of(deployment), change);
    }

    @Override
    public synchronized List<Volume> update(InstanceKey instance, UnaryOperator<List<Volume>> change) {
        return replace(of(instance), change);
    }

    private List<Volume> replace(List<Volume> before, UnaryOperator<List<Volume>> change) {
        List<Volume> after = change.apply(before);
        volumes.removeAll(before);
        volumes.addAll(after);
        after.forEach(volume -> listeners.forEach(listener -> listener.accept(volume.instance())));
        return after;
    }

    @Override
    public synchronized Runnable subscribe(Consumer<InstanceKey> listener) {
        listeners.add(listener);
        return () -> { };
    }
}
