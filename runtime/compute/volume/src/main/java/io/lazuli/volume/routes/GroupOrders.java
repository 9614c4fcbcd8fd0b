package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Volume;
import java.util.Optional;

/**
 * Gives the order for one volume of a group to all others that its roles have. A refusal is an {@link ApiException}, and then
 * none gets the order. Pure.
 *
 * @param named the volume for which the order was given, before that
 */
record GroupOrders(VolumeRequests requests, Volume named) {

    Volume snapshot(Volume other, String requestId, String note) {
        return isMember(other) && other.newest().isPresent() ? requests.snapshot(other, requestId, note) : other;
    }

    /** A volume stays as it is if it is younger than the snapshot, or has not changed since. */
    Volume restore(Volume other, String requestId, long number, String note) {
        Snapshot wanted = VolumeRequests.snapshotOf(named, number);
        if (!isMember(other)) {
            return other;
        }
        Optional<Snapshot> twin = other.history().snapshots().stream().filter(one -> isSameInstant(one, wanted)).findFirst();
        if (twin.isPresent()) {
            return requests.restore(other, requestId, twin.get().number(), note);
        }
        boolean unchanged = other.newest().map(last -> !other.home().isHeld() && last.atMillis() <= wanted.atMillis())
                .orElse(true);
        if (unchanged || other.createdAtMillis() > wanted.atMillis()) {
            return other;
        }
        throw VolumeRequests.conflict("SnapshotIncomplete", other, "has no snapshot of the same instant, so the group cannot"
                + " return to it as a whole. Nothing was changed; --alone restores only " + named.fullName());
    }

    private boolean isMember(Volume other) {
        return requests.context().declarationsOf(other).findAny().isPresent();
    }

    /** A backup restores its volumes one by one, and notes their common time. */
    private static boolean isSameInstant(Snapshot one, Snapshot other) {
        boolean ofOneRequest = one.requestId().equals(other.requestId())
                && (!one.requestId().isEmpty() || (one.cause() == Snapshot.Cause.RESTORED && one.note().equals(other.note())));
        return one.cause() == other.cause() && (one.atMillis() == other.atMillis() || ofOneRequest);
    }
}
