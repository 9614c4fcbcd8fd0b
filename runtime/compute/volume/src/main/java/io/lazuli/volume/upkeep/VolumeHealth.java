package io.lazuli.volume.upkeep;

import io.lazuli.api.ApiJson;
import io.lazuli.api.monitor.Links;
import io.lazuli.api.monitor.TroubleApi.Kind;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.config.Sizes;
import io.lazuli.service.Samples;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a volume is, as troubles and as metrics. Events tell the troubles of a volume apart by their consequence. Pure.
 *
 * @param members the nodes that are in the cloud now
 */
record VolumeHealth(Volume volume, Set<String> members, long nowMillis) {

    static final Duration MAX_UNSAVED = Duration.ofMinutes(10);
    /** So long the note on a stranded snapshot is shown. */
    static final Duration STRANDED_NOTE = Duration.ofDays(3);
    /** The same for an automatic failover. */
    static final Duration FAILOVER_NOTE = Duration.ofHours(1);

    private static final double NEARLY_FULL = 0.9;

    /** Without those that the links between nodes tell. */
    List<Trouble> troubles() {
        return troubles(Map.of());
    }

    /**
     * The gravest first.
     *
     * @param flapping the problems of the broken links over which nodes are removed, by those nodes
     */
    List<Trouble> troubles(Map<String, String> flapping) {
        return Stream.of(brokenLink(flapping).or(this::waiting), size(), damage(), overdue(), unreadable(), failedOver(),
                stranded()).flatMap(Optional::stream).toList();
    }

    void sample(Samples samples) {
        String[] labels = {"deployment", volume.instance().deployment(), "volume", volume.fullName()};
        samples.gauge("lazuli.volume.used.bytes", "What counts for a volume's size", volume.usage().usedBytes(), labels);
        samples.gauge("lazuli.volume.size.bytes", "The limit of a volume", volume.mount().sizeBytes(), labels);
        samples.gauge("lazuli.volume.stored.bytes", "Of all snapshots of a volume", volume.history().storedBytes(), labels);
        samples.gauge("lazuli.volume.unsaved.seconds", "How long changes have waited for a late snapshot",
                unsavedMillis() / 1e3, labels);
        samples.gauge("lazuli.volume.pause.seconds", "How long the last snapshot has paused the program",
                volume.usage().pauseMillis() / 1e3, labels);
        samples.flag("lazuli.volume.waiting", "Whether the node or the directory of a volume is missing", waits(), labels);
        samples.flag("lazuli.volume.failed.over", "Whether a volume has failed over by itself within the last hour",
                failedOver().isPresent(), labels);
        samples.flag("lazuli.volume.damaged", "Whether the newest snapshot cannot be read", damage().isPresent(), labels);
    }

    private boolean waits() {
        return volume.home().isHeld() && (!members.contains(volume.home().node()) || !volume.home().lost().isEmpty());
    }

    private long unsavedMillis() {
        long sinceMillis = volume.usage().unsavedSinceMillis();
        return sinceMillis == 0 || !volume.home().isHeld() || waits() ? 0 : Math.max(0, nowMillis - sinceMillis);
    }

    private Optional<Trouble> waiting() {
        VolumeHome home = volume.home();
        boolean lost = !home.lost().isEmpty();
        boolean automatic = volume.protection().isReady() && volume.history().damage().isEmpty();
        return !waits() ? Optional.empty() : trouble(Kind.VOLUME,
                (lost ? "has no usable directory on " + home.node() : "waits for " + home.node() + ", which is away")
                        + "; " + newestAge(),
                home.lost(), automatic ? "its instance is down until it fails over to " + volume.protection().standby()
                        : "its instance starts on no other node until a person decides",
                (lost ? "bring back the disk or the subordinate ids of " : "start ") + home.node()
                        + ", which loses nothing; or give up "
                        + (volume.newest().isPresent() ? "the writes since that snapshot" : "all its files")
                        + " with " + command("failover", ""));
    }

    private Optional<Trouble> brokenLink(Map<String, String> flapping) {
        String node = volume.home().node();
        return Optional.ofNullable(flapping.get(node)).flatMap(link -> trouble(Kind.VOLUME,
                "is on " + node + ", which the cloud removes again and again over a broken link", link,
                "the application " + volume.instance().deployment() + " stops each time",
                Links.REMEDY + "; or move it without a loss by 'lazuli node drain " + node + "' while that node is in the cloud,"
                        + " or stop that node and run " + command("failover", "")));
    }

    private Optional<Trouble> failedOver() {
        return volume.protection().failovers().reversed().stream().findFirst()
                .filter(last -> nowMillis - last.atMillis() < FAILOVER_NOTE.toMillis()).flatMap(last -> trouble(Kind.STRANDED,
                        "has failed over from " + last.from() + " to " + last.to() + " by itself", "",
                        "at " + time(last.atMillis()) + " it went on from its snapshot of " + time(last.snapshotAtMillis())
                                + (volume.protection().durable() ? ", which has every write whose answer was held"
                                        : ", without the writes since"),
                        "find out why " + last.from() + " was lost; when it is back, " + command("show", "")
                                + " lists what else it had as a stranded snapshot"));
    }

    private static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }

    private Optional<Trouble> size() {
        long usedBytes = volume.usage().usedBytes();
        long sizeBytes = volume.mount().sizeBytes();
        String use = Sizes.format(usedBytes) + " of " + Sizes.format(sizeBytes);
        String raise = "raise its size with 'lazuli set " + volume.instance().deployment() + " --volume "
                + volume.flagName() + ",size=SIZE'";
        if (usedBytes > sizeBytes) {
            return trouble(Kind.VOLUME, "is over its size, with " + use, "", "its instance is stopped",
                    raise + ", or return to a smaller state with " + command("restore", " --snapshot N"));
        }
        return usedBytes < NEARLY_FULL * sizeBytes ? Optional.empty() : trouble(Kind.VOLUME, "is nearly full, with " + use, "",
                "its instance stops when it passes its size", "delete files, or " + raise);
    }

    private Optional<Trouble> damage() {
        String restore = "return to an earlier one with " + command("restore", " --snapshot N") + ", or restore a backup";
        return volume.history().damage().isEmpty() ? Optional.empty() : trouble(Kind.VOLUME, "has a damaged newest snapshot",
                volume.history().damage(), "no other node and no backup can get its files",
                volume.home().isHeld() && !waits() ? "store all files again with " + command("snapshot", "") : restore);
    }

    private Optional<Trouble> overdue() {
        return unsavedMillis() <= MAX_UNSAVED.toMillis() ? Optional.empty() : trouble(Kind.VOLUME,
                "has changes whose snapshot is overdue; " + newestAge(), volume.usage().problem(),
                "the loss of its node would take these changes",
                "take one with " + command("snapshot", "") + "; " + command("show", "") + " tells of failures and long pauses");
    }

    private Optional<Trouble> unreadable() {
        return volume.history().snapshots().stream()
                .filter(one -> one.number() == volume.history().unreadableNumber() && !volume.newest().equals(Optional.of(one)))
                .findAny().flatMap(one -> trouble(Kind.VOLUME, "has the damaged snapshot " + one.number(), "",
                        "the space of its deleted snapshots is not freed",
                        "delete it with " + command("delete", " --snapshot " + one.number())));
    }

    private Optional<Trouble> stranded() {
        return volume.history().snapshots().reversed().stream()
                .filter(one -> one.cause() == Snapshot.Cause.STRANDED && nowMillis - one.atMillis() < STRANDED_NOTE.toMillis())
                .findFirst().flatMap(one -> trouble(Kind.STRANDED,
                        "went on without a node, whose files are kept as snapshot " + one.number(), one.note(),
                        "snapshot " + one.number() + " may have writes that the volume lacks",
                        "fetch them with " + command("get", " --snapshot " + one.number())));
    }

    private String newestAge() {
        return volume.newest().map(last -> "its newest snapshot is " + span(Math.max(0, nowMillis - last.atMillis())) + " old")
                .orElse("it has no snapshot");
    }

    private static String span(long millis) {
        Duration span = Duration.ofMillis(millis);
        if (span.toHours() > 1) {
            return span.toDays() > 1 ? span.toDays() + " days" : span.toHours() + " hours";
        }
        return span.toMinutes() > 1 ? span.toMinutes() + " minutes" : span.toSeconds() + " s";
    }

    private String command(String verb, String options) {
        return "'lazuli volume " + verb + " " + volume.fullName() + options + "'";
    }

    private Optional<Trouble> trouble(Kind kind, String problem, String cause, String consequence, String remedy) {
        return Optional.of(new Trouble(ApiJson.word(kind), volume.instance().deployment(),
                volume.isShared() ? null : volume.instance().role(), null,
                volume.fullName(), 1, null, "the volume " + volume.fullName() + " " + problem, cause, consequence, remedy));
    }
}
