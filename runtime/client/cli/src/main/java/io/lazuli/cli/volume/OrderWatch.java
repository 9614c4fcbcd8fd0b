package io.lazuli.cli.volume;

import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.local.Interruption;
import io.lazuli.cli.terminal.CliException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits until a volume's node has carried out an order. An order for which nobody waits any more is cancelled. */
record OrderWatch(OneVolume command, VolumeApi.Summary volume, String requestId) {

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1_000;
    private static final Set<String> WITHOUT_NODE = Set.of("waiting", "lost");

    /**
     * @param snapshot that the order has made
     * @param snapshotBefore that has the content from before a restore; null if there is none
     */
    record Outcome(String volume, long snapshot, Long snapshotBefore) {

        String wayBack() {
            return snapshotBefore == null ? "" : " Snapshot " + snapshotBefore + " has what it held before.";
        }
    }

    Outcome placeAndAwait(Supplier<VolumeApi.Detail> place) {
        return Interruption.guard(() -> await(place.get()), () -> command.console().note(
                outcomeIn(cancel()).isPresent() ? "It was done already." : "Cancelled."));
    }

    private Outcome await(VolumeApi.Detail placed) {
        VolumeApi.Detail now = placed;
        for (long pause = FIRST_PAUSE_MILLIS; outcomeIn(now).isEmpty(); pause = Math.min(2 * pause, MAX_PAUSE_MILLIS)) {
            VolumeApi.Summary seen = now.volume();
            String problem = seen.problem() == null ? "" : ": " + seen.problem();
            if (now.order() == null || !now.order().requestId().equals(requestId)) {
                throw new CliException("nothing was changed: the request was cancelled, or another has replaced it" + problem);
            }
            if (seen.node() == null || WITHOUT_NODE.contains(seen.state())) {
                return outcomeIn(cancel()).orElseThrow(() -> new CliException("nothing was changed: " + seen.fullName()
                        + (seen.node() == null ? " has left its node; try again" : " is " + VolumeText.state(seen) + problem
                                + "; 'lazuli volume failover " + seen.fullName() + "' goes on from its newest snapshot")));
            }
            command.console().progress(seen.node() + " works on it" + problem);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
            now = Patience.patiently(() -> command.show(volume).value());
        }
        return outcomeIn(now).orElseThrow();
    }

    private VolumeApi.Detail cancel() {
        return command.client().callPatiently(VolumeApi.CANCEL,
                new VolumeApi.OfOrder(volume.deployment(), volume.role(), volume.index(), volume.name(), requestId));
    }

    private Optional<Outcome> outcomeIn(VolumeApi.Detail detail) {
        return detail.snapshots().stream().filter(one -> requestId.equals(one.requestId())).findAny()
                .map(made -> new Outcome(volume.fullName(), made.number(), detail.snapshots().stream()
                        .filter(one -> one.number() == made.number() - 1 && one.cause().equals("before-restore"))
                        .map(VolumeApi.Snapshot::number).findAny().orElse(null)));
    }
}
