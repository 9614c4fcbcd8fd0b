package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.fabric.volume.VolumeOrder;
import io.lazuli.kernel.config.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a person's requests make of a volume's record. A refusal is an {@link ApiException}. Pure. */
record VolumeRequests(VolumeContext context) {

    static final int MAX_MANUAL_SNAPSHOTS = 100;
    static final int MAX_NOTE_CHARS = 200;
    /** The upload of a node that has died stays listed until the sweeper drops it. */
    private static final int MAX_LISTED_UPLOADS = 16;
    /** Ends the request id of the snapshot before an upload. No client's id has a dot. */
    private static final String BASE_SUFFIX = ".base";

    Volume snapshot(Volume volume, String requestId, String note) {
        if (knows(volume, requestId)) {
            return resume(volume, requestId);
        }
        if (!volume.home().isHeld() && volume.newest().isEmpty()) {
            throw conflict("VolumeEmpty", volume, "has no content yet");
        }
        if (snapshots(volume).filter(one -> one.cause() == Snapshot.Cause.MANUAL).count() >= MAX_MANUAL_SNAPSHOTS) {
            throw conflict("TooManySnapshots", volume, "has " + MAX_MANUAL_SNAPSHOTS + " snapshots that were made by hand; "
                    + "'lazuli volume delete " + volume.fullName() + " --snapshot N' deletes one");
        }
        return place(volume, requestId, Optional.empty(), note);
    }

    Volume restore(Volume volume, String requestId, long number, String note) {
        return knows(volume, requestId) ? resume(volume, requestId) : place(volume, requestId,
                Optional.of(snapshotOf(volume, number).root()), note.isEmpty() ? "from snapshot " + number : note);
    }

    static Volume cancel(Volume volume, String requestId) {
        return volume.withOrder(volume.order().filter(order -> !order.requestId().equals(requestId)));
    }

    /** A holder's directory may be newer than every snapshot, so an upload that builds on it needs one more. */
    Volume prepareUpload(Volume volume, String requestId, boolean replace) {
        String baseId = requestId + BASE_SUFFIX;
        if (knows(volume, baseId)) {
            return resume(volume, baseId);
        }
        requireOrderable(volume);
        return replace || !volume.home().isHeld() ? volume.withOrder(Optional.empty())
                : place(withThinnableBases(volume), baseId, Optional.empty(), "");
    }

    Volume beginUpload(Volume volume, String requestId, boolean replace, String tag) {
        requireOrderable(volume);
        if (!replace && volume.home().isHeld() && !isDone(volume, requestId + BASE_SUFFIX)) {
            throw conflict("UploadNotPrepared", volume, "needs a snapshot first; POST to this path orders it");
        }
        if (volume.history().uploads().size() >= MAX_LISTED_UPLOADS) {
            throw conflict("VolumeBusy", volume, "has " + MAX_LISTED_UPLOADS + " uploads that have not ended");
        }
        return withThinnableBases(volume.withHistory(volume.history().withUpload(tag, context.nowMillis())));
    }

    /** Nobody has asked to keep the snapshots before uploads, so they do not stay as those made by hand do. */
    private static Volume withThinnableBases(Volume volume) {
        return volume.withHistory(volume.history().withSnapshots(snapshots(volume)
                .map(one -> !one.requestId().endsWith(BASE_SUFFIX) ? one : new Snapshot(one.number(), one.atMillis(),
                        Snapshot.Cause.STOP, one.root(), one.version(), 0, one.requestId(), one.note())).toList()));
    }

    /** @param begun the record that {@link #beginUpload} has given */
    Volume finishUpload(Volume volume, Volume begun, VolumeApi.Upload upload, String tag, SnapshotRoot content) {
        if (knows(volume, upload.requestId())) {
            return endUpload(volume, tag);
        }
        if (!volume.history().uploads().containsKey(tag)) {
            throw conflict("UploadExpired", volume, "has not got the upload, because that took too long");
        }
        boolean claimed = volume.home().isHeld() && !volume.home().token().equals(begun.home().token());
        if (!upload.replace() && (claimed || !volume.newest().map(Snapshot::root).equals(begun.newest().map(Snapshot::root)))) {
            throw conflict("VolumeChanged", volume, "has changed during the upload, so nothing was put; try again");
        }
        return place(endUpload(volume, tag), upload.requestId(), Optional.of(content), "put");
    }

    static Volume endUpload(Volume volume, String tag) {
        return volume.withHistory(volume.history().withoutUpload(tag));
    }

    /** An instance or a group needs all its volumes on one node, so all that this node holds are released together. */
    List<Volume> failOver(List<Volume> ofInstance, Volume named, String node) {
        List<Volume> held = ofInstance.stream().filter(one -> context.shows(one) && one.home().node().equals(node)).toList();
        if (held.stream().noneMatch(one -> one.id().equals(named.id()))) {
            throw conflict("VolumeChanged", named, "is not held by that node; look at it again");
        }
        if (held.stream().noneMatch(context::canFailOver)) {
            throw conflict("FailoverRefused", named, "is on " + node + ", which is up; 'lazuli node drain " + node
                    + "' moves it without a loss");
        }
        return ofInstance.stream().map(one -> held.contains(one) ? one.failedOver() : one).toList();
    }

    static Volume deleteSnapshot(Volume volume, long number) {
        Snapshot doomed = snapshotOf(volume, number);
        if (volume.newest().equals(Optional.of(doomed))) {
            throw conflict("SnapshotNeeded", volume, "needs snapshot " + number + ", which is its newest");
        }
        if (!volume.history().uploads().isEmpty()) {
            throw conflict("VolumeBusy", volume, "has an upload under way, which may build on that snapshot; try again later");
        }
        return volume.withHistory(volume.history().withSnapshots(snapshots(volume).filter(one -> !one.equals(doomed)).toList()));
    }

    static Snapshot snapshotOf(Volume volume, long number) {
        return snapshots(volume).filter(one -> one.number() == number).findAny().orElseThrow(
                () -> new ApiException(404, "SnapshotNotFound", "volume " + volume.fullName() + " has no snapshot " + number));
    }

    /** Whether the request is done or waits. */
    static boolean knows(Volume volume, String requestId) {
        return isDone(volume, requestId) || volume.order().filter(order -> order.requestId().equals(requestId)).isPresent();
    }

    private static boolean isDone(Volume volume, String requestId) {
        return snapshots(volume).anyMatch(one -> one.requestId().equals(requestId));
    }

    /** Carries out the request's order if no holder is there to do it. */
    Volume resume(Volume volume, String requestId) {
        return volume.order().filter(order -> order.requestId().equals(requestId) && !volume.home().isHeld())
                .map(order -> volume.fulfil(order, context.nowMillis())).orElse(volume);
    }

    private Volume place(Volume volume, String requestId, Optional<SnapshotRoot> content, String note) {
        if (note.length() > MAX_NOTE_CHARS || note.chars().anyMatch(Character::isISOControl)) {
            throw ApiException.invalid("a note is one line of at most " + MAX_NOTE_CHARS + " characters");
        }
        requireOrderable(volume);
        long lengthBytes = content.map(SnapshotRoot::lengthBytes).orElse(0L);
        long sizeBytes = context.mountOf(volume).sizeBytes();
        if (lengthBytes > sizeBytes) {
            throw conflict("VolumeTooSmall", volume, "has a size of " + Sizes.format(sizeBytes) + ", and that content has "
                    + Sizes.format(lengthBytes) + "; raise its size first");
        }
        return resume(volume.withOrder(Optional.of(new VolumeOrder(requestId, context.nowMillis(), content, note))), requestId);
    }

    /** An order for a node that cannot act would be carried out at a time that nobody expects. */
    private void requireOrderable(Volume volume) {
        VolumeHome home = volume.home();
        if (!home.lost().isEmpty() || context.isHolderAway(volume)) {
            throw conflict("VolumeUnavailable", volume, (home.lost().isEmpty() ? "waits for " : "is lost on ") + home.node()
                    + "; 'lazuli volume failover " + volume.fullName() + "' goes on from its newest snapshot");
        }
        if (home.isHeld() && volume.order().isPresent() && volume.usage().problem().isEmpty()) {
            throw conflict("VolumeBusy", volume, "has another snapshot or restore under way; try again when that has ended");
        }
    }

    private static Stream<Snapshot> snapshots(Volume volume) {
        return volume.history().snapshots().stream();
    }

    static ApiException conflict(String code, Volume volume, String predicate) {
        return new ApiException(409, code, "volume " + volume.fullName() + " " + predicate);
    }
}
