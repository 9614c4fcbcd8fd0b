package io.lazuli.cli.volume;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.Table;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Volumes and snapshots for people. Pure. */
public final class VolumeText {

    private VolumeText() {}

    static String list(List<VolumeApi.Summary> volumes) {
        if (volumes.isEmpty()) {
            return "There are no volumes. 'lazuli deploy FOLDER --volume data' gives a program one.";
        }
        Table table = new Table("VOLUME", "STATE", "NODE", "USED", "SIZE", "STORED", "SNAPSHOT", "AGE", "PROBLEM");
        for (VolumeApi.Summary one : volumes) {
            table.row(one.fullName(), state(one), Objects.toString(one.node(), "-"), ByteCount.of(one.usedBytes()),
                    ByteCount.of(one.sizeBytes()), ByteCount.of(one.storedBytes()),
                    one.newest() == null ? "-" : one.newest().number(),
                    one.newest() == null ? "-" : Age.of(one.newest().ageMillis()), one.problem());
        }
        return table.toString();
    }

    static String show(VolumeApi.Detail detail) {
        VolumeApi.Summary volume = detail.volume();
        Table facts = new Table("Volume", volume.fullName()).row("Project", volume.project());
        if (volume.users() == null) {
            facts.row("Path", volume.path());
        } else {
            facts.row("Shared by", volume.users().isEmpty() ? "no role"
                    : volume.users().stream().map(VolumeText::user).collect(Collectors.joining(", ")));
        }
        facts.row("State", state(volume)).row("Node", Objects.toString(volume.node(), "none"))
                .row("Used", ByteCount.of(volume.usedBytes()) + " of " + ByteCount.of(volume.sizeBytes()))
                .row("Stored", ByteCount.of(volume.storedBytes()))
                .row("Newest", volume.newest() == null ? "no snapshot" : aged(volume.newest()))
                .row("Last pause", volume.pauseMillis() + " ms");
        if (volume.protection() != null) {
            facts.row("Durable", volume.protection().durable() ? "yes" : "no").row("Failover", failover(volume.protection()));
        }
        if (volume.unsavedSinceMillis() != null) {
            facts.row("Overdue", "changes have waited for a snapshot since " + ServiceCall.time(volume.unsavedSinceMillis()));
        }
        if (detail.order() != null) {
            facts.row("Under way", (detail.order().restores() ? "a restore" : "a snapshot") + ", since "
                    + ServiceCall.time(detail.order().atMillis()));
        }
        if (volume.problem() != null) {
            facts.row("Problem", volume.problem());
        }
        if (volume.canFailOver()) {
            facts.row("Remedy",
                    "'lazuli volume failover " + volume.fullName() + "' goes on without what " + volume.node() + " has");
        }
        Table snapshots = new Table("SNAPSHOT", "TIME", "AGE", "CAUSE", "VERSION", "ENTRIES", "LENGTH", "NOTE");
        detail.snapshots().forEach(one -> snapshots.row(one.number(), ServiceCall.time(one.atMillis()), Age.of(one.ageMillis()),
                one.cause(), Objects.toString(one.version(), "-"), one.entries(), ByteCount.of(one.lengthBytes()), one.note()));
        return facts + (detail.snapshots().isEmpty() ? "" : "\n\n" + snapshots);
    }

    private static String failover(VolumeApi.Protection protection) {
        return switch (protection.failover()) {
            case "ready" -> "automatic, to the warm copy on " + protection.standby();
            case "unready" -> protection.standby() == null ? "manual, until another compute node can take it"
                    : "manual, until " + protection.standby() + " has a copy and the cloud has three storage nodes";
            default -> protection.failover();
        };
    }

    /** What a person must know before a failover from a node that is away. */
    static String mayStillServe(VolumeApi.Summary volume) {
        boolean leased = volume.protection() != null && volume.protection().failover().equals("ready");
        return "if " + volume.node() + " is only cut off or hangs, its instance may still serve "
                + (leased ? "for up to 10 seconds" : "beside the new one, and accept writes that the volume will lack")
                + "; switch that machine off first if you can";
    }

    /** A role with its mount of a shared volume. */
    public static String user(VolumeApi.User user) {
        return user.role() + " at " + user.path() + (user.readOnly() ? " (read-only)" : "");
    }

    static String files(List<VolumeApi.Entry> entries) {
        Table table = new Table("TYPE", "MODE", "LENGTH", "MODIFIED", "NAME");
        entries.forEach(one -> table.row(one.type(), "%04o".formatted(one.mode()),
                one.type().equals("file") ? ByteCount.of(one.lengthBytes()) : "-", ServiceCall.time(one.modifiedAtMillis()),
                one.name() + (one.linkTarget() == null ? "" : " -> " + one.linkTarget())));
        return table.toString();
    }

    /** What a failover gives up. */
    static String loss(VolumeApi.Summary volume) {
        return volume.fullName() + (volume.newest() == null ? " has no snapshot, so it starts anew, without any of its files."
                : " goes on from " + aged(volume.newest()) + ", without what was written since.");
    }

    static String aged(VolumeApi.Snapshot snapshot) {
        return "snapshot " + snapshot.number() + ", which is " + Age.of(snapshot.ageMillis()) + " old";
    }

    /** In a few words. */
    public static String state(VolumeApi.Summary volume) {
        return switch (volume.state()) {
            case "in-use" -> "in use";
            case "waiting" -> "waiting for its node";
            case "over-size" -> "over its size";
            case "moving" -> volume.movingTo() == null ? "moving" : "moving to " + volume.movingTo();
            case "removed" -> volume.expiresAtMillis() == null ? "removed, kept for good"
                    : "removed, kept until " + ServiceCall.time(volume.expiresAtMillis());
            default -> volume.state();
        };
    }
}
