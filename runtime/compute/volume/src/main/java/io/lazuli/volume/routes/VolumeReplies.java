package io.lazuli.volume.routes;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.fabric.volume.Protection;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.volume.snapshot.SnapshotReader;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps the records of volumes to those of the API. Pure. */
final class VolumeReplies {

    private VolumeReplies() {}

    static List<VolumeApi.Summary> summaries(List<Volume> volumes, VolumeContext context) {
        return volumes.stream().sorted(Comparator.comparing(Volume::instance).thenComparing(Volume::fullName))
                .map(volume -> summary(volume, context)).toList();
    }

    static VolumeApi.Summary summary(Volume volume, VolumeContext context) {
        InstanceKey instance = volume.instance();
        VolumeMount mount = context.mountOf(volume);
        Volume.Usage usage = volume.usage();
        String damage = volume.history().damage();
        String problem = Stream.of(volume.home().lost(), usage.problem(),
                        damage.isEmpty() ? "" : "the newest snapshot is damaged: " + damage)
                .filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
        return new VolumeApi.Summary(instance.deployment(), instance.role(), instance.index(), mount.name(), orNull(volume.id()),
                context.projectOf(volume), mount.path(), word(context.stateOf(volume)), orNull(volume.home().node()),
                orNull(volume.home().moveTarget()), usage.usedBytes(), mount.sizeBytes(), volume.history().storedBytes(),
                volume.newest().map(newest -> snapshot(newest, context)).orElse(null), usage.pauseMillis(),
                orNull(usage.unsavedSinceMillis()), orNull(volume.retention().expiresAtMillis()), orNull(problem),
                context.canFailOver(volume), volume.isShared() ? users(volume, context) : null,
                volume.unit().isGroup() ? true : null, protection(volume.protection()));
    }

    private static VolumeApi.Protection protection(Protection stored) {
        return stored.equals(Protection.NONE) ? null : new VolumeApi.Protection(stored.durable(),
                !stored.automatic() ? "manual" : stored.isReady() ? "ready" : "unready", orNull(stored.standby()));
    }

    private static List<VolumeApi.User> users(Volume volume, VolumeContext context) {
        return context.deployment().layout().members(volume.mount().name()).stream()
                .map(member -> new VolumeApi.User(member.role().name(), member.mount().path(), member.mount().readOnly()))
                .sorted(Comparator.comparing(VolumeApi.User::role)).toList();
    }

    static VolumeApi.Detail detail(Volume volume, VolumeContext context) {
        return new VolumeApi.Detail(summary(volume, context),
                volume.history().snapshots().stream().map(one -> snapshot(one, context)).toList(),
                volume.order().map(order -> new VolumeApi.Order(order.requestId(), order.content().isPresent(), order.atMillis()))
                        .orElse(null));
    }

    static VolumeApi.Entry entry(SnapshotReader.Entry entry) {
        return new VolumeApi.Entry(entry.name(), word(entry.type()), entry.mode(), entry.lengthBytes(), entry.modifiedAtMillis(),
                orNull(entry.linkTarget()));
    }

    private static VolumeApi.Snapshot snapshot(Snapshot one, VolumeContext context) {
        return new VolumeApi.Snapshot(one.number(), one.atMillis(), Math.max(0, context.nowMillis() - one.atMillis()),
                word(one.cause()), one.root().entries(), one.root().lengthBytes(), one.version() == 0 ? null : one.version(),
                orNull(one.requestId()), one.note());
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private static Long orNull(long epochMillis) {
        return epochMillis == 0 ? null : epochMillis;
    }
}
