package io.lazuli.cli.volume;

import io.lazuli.api.ApiJson;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.CliException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli volume}. */
@Command(name = "volume", description = "Shows volumes, and takes, restores and fetches their snapshots.",
        mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND", subcommands = {
            VolumeCommand.ListVolumes.class, VolumeCommand.Show.class, VolumeCommand.TakeSnapshot.class,
            VolumeCommand.Restore.class, GetFiles.class, PutFiles.class, VolumeCommand.Delete.class,
            VolumeCommand.Failover.class})
public final class VolumeCommand {

    private static final String YES = "Do not ask. It is needed where there is no terminal.";

    @Command(name = "list", description = "Lists volumes, also those of removed deployments.")
    static final class ListVolumes extends ServiceCall {

        @Parameters(index = "0", arity = "0..1", paramLabel = "DEPLOYMENT", description = "Only those of this deployment.")
        private String deployment;

        ListVolumes() {
            super("volumes");
        }

        @Override
        protected void run() {
            print(admin().ask(VolumeApi.LIST, new VolumeApi.ListVolumes(deployment)), json,
                    all -> VolumeText.list(all.volumes()));
        }
    }

    @Command(name = "show", description = {"Shows a volume with its snapshots.",
        "A volume that changes gets one every minute. Older ones are thinned out, so their numbers have gaps.",
        "VERSION is that of the deployment. 'lazuli volume get' reads a snapshot, and 'lazuli volume restore' returns to one."})
    static final class Show extends OneVolume {

        @Override
        protected void run() {
            print(show(find()), json, VolumeText::show);
        }
    }

    @Command(name = "snapshot", description = "Takes a snapshot that stays until it is deleted.")
    static final class TakeSnapshot extends OneVolume {

        @Option(names = "--note", paramLabel = "TEXT", description = "One line that is kept with it.")
        private String note;

        @Override
        protected void run() {
            VolumeApi.Summary volume = find();
            OrderWatch.Outcome done = order(volume, null, note, false);
            report(done, "Took snapshot " + done.snapshot() + " of " + done.volume() + "."
                    + others(volume, " got one of the same instant."));
        }
    }

    @Destroys
    @Command(name = "restore", description = {"Returns a volume to a snapshot.",
        "Its instance stops, a snapshot keeps the present content, and the instance starts again.",
            "Where roles share volumes, all their volumes return to that instant."})
    static final class Restore extends OneVolume {

        @Option(names = "--snapshot", required = true, paramLabel = "N", description = "Its number in 'lazuli volume show'.")
        private long number;

        @Option(names = "--alone", description = "Leave the other volumes of its group as they are.")
        private boolean alone;

        @Override
        protected void run() {
            VolumeApi.Summary volume = find();
            OrderWatch.Outcome done = order(volume, number, null, alone);
            report(done, "Restored " + done.volume() + " to snapshot " + number + "." + done.wayBack()
                    + (alone ? "" : others(volume, " returned to the same instant.")));
        }
    }

    @Destroys
    @Command(name = "delete", description = "Deletes a volume that is not in use, with all its snapshots; or one snapshot.")
    static final class Delete extends OneVolume {

        @Option(names = "--snapshot", paramLabel = "N", description = "Delete only this snapshot. The newest must stay.")
        private Long number;

        @Option(names = {"-y", "--yes"}, description = YES)
        private boolean yes;

        @Override
        protected void run() {
            VolumeApi.Summary volume = find();
            String what = number == null ? "volume " + volume.fullName() + " with all its snapshots"
                    : "snapshot " + number + " of " + volume.fullName();
            if (!yes) {
                confirm("Delete " + what + ", for good?");
            }
            if (number == null) {
                client().call(VolumeApi.DELETE, new VolumeApi.DeleteVolume(
                        volume.deployment(), volume.role(), volume.index(), volume.name(), Objects.toString(volume.id(), "")));
            } else {
                client().call(VolumeApi.DELETE_SNAPSHOT,
                        new VolumeApi.OfSnapshot(volume.deployment(), volume.role(), volume.index(), volume.name(), number));
            }
            report(ApiJson.object().put("volume", volume.fullName()).put("snapshot", number), "Deleted " + what + ".");
        }
    }

    @Destroys
    @Command(name = "failover", description = {"Lets an instance whose node or disk is lost go on from its newest snapshots.",
        "It gives up what was written since, in all volumes of the instance or its group on that node."})
    static final class Failover extends OneVolume {

        @Option(names = {"-y", "--yes"}, description = YES)
        private boolean yes;

        @Override
        protected void run() {
            List<VolumeApi.Summary> all = ofDeployment();
            VolumeApi.Summary volume = VolumeNames.choose(name, all, Failover::placeOf);
            String node = volume.node();
            if (node == null) {
                throw new CliException(volume.fullName() + " needs no failover: no node holds it, so it can start on any");
            }
            List<VolumeApi.Summary> held = all.stream().filter(one -> placeOf(one).equals(placeOf(volume))).toList();
            if (held.stream().noneMatch(VolumeApi.Summary::canFailOver)) {
                throw new CliException(volume.fullName() + " is on " + node + ", which is up; 'lazuli node drain " + node
                        + "' moves it without a loss");
            }
            warn(held.stream().filter(one -> one.problem() != null).map(one -> one.fullName() + ": " + one.problem()).toList());
            if (volume.state().equals("waiting")) {
                warn(List.of(VolumeText.mayStillServe(volume)));
            }
            if (!yes) {
                console().note("After a failover:\n" + losses(held));
                confirm("Go on without " + node + "?");
            }
            print(client().ask(VolumeApi.FAIL_OVER,
                            new VolumeApi.FailOver(volume.deployment(), volume.role(), volume.index(), volume.name(), node)),
                    json, done -> losses(done.volumes()) + "\nIf " + node
                            + " has more and can store it later, 'lazuli volume show' lists it as a stranded snapshot.");
        }

        private static String losses(List<VolumeApi.Summary> volumes) {
            return volumes.stream().map(VolumeText::loss).collect(Collectors.joining("\n"));
        }

        private static Object placeOf(VolumeApi.Summary volume) {
            return volume.grouped() != null ? Arrays.asList(VolumeApi.SHARED_ROLE, 0, volume.node())
                    : Arrays.asList(volume.role(), volume.index(), volume.node());
        }
    }
}
