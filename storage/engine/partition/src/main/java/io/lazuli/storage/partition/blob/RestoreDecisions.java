package io.lazuli.storage.partition.blob;

import io.lazuli.storage.partition.blob.BlobState.CopyState;
import io.lazuli.storage.partition.blob.BlobState.CopyStatus;
import io.lazuli.storage.partition.blob.BlobState.Deleted;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.properties.BlobKind;
import java.util.List;

/**
 * What a container and its blobs become when they come back from a backup. Pure.
 *
 * <p>What lasts for a period goes on where it was: retentions, leases and uncommitted blocks move by the time in the backup.
 * What ends on a date that a client has named keeps that date: immutability policies and access policies. A locked policy
 * cannot be shortened, so a restore that extended it could never be corrected.
 */
public final class RestoreDecisions {

    static final String COPY_FAILURE = "500 InternalServerError \"The copy was pending when the backup was made.\"";

    private RestoreDecisions() {}

    /** @param pause from the backup to the restore */
    public static ContainerState restored(ContainerState was, LifecyclePause pause) {
        long deletedMillis = was.deletedMillis() == 0 ? 0 : was.deletedMillis() + pause.lengthMillis();
        return new ContainerState(was.name(), was.number(), was.modifiedTicks(), was.etag(), was.publicAccess(), was.metadata(),
                was.policies(), moved(was.lease(), pause), was.immutabilityMark(), deletedMillis, was.retentionDays(),
                was.version(), LifecyclePause.with(was.pauses(), pause));
    }

    /** @param pause from the backup to the restore */
    public static BlobPart restored(BlobPart part, LifecyclePause pause) {
        return switch (part) {
            case BlobPart.State state -> new BlobPart.State(state.role(), restored(state.state(), pause));
            case BlobPart.Uncommitted(String blob, UncommittedBlocks was) -> new BlobPart.Uncommitted(blob,
                    new UncommittedBlocks(was.session(), was.puts(), was.idBytes(), was.lastPutMillis() + pause.lengthMillis()));
            case BlobPart.Segment same -> same;
            case BlobPart.Window same -> same;
            case BlobPart.UncommittedBlock same -> same;
            case BlobPart.InlineBytes same -> same;
        };
    }

    private static BlobState restored(BlobState was, LifecyclePause pause) {
        BlobStateBuilder state = new BlobStateBuilder(was).lease(moved(was.lease(), pause));
        if (was.deleted() != null) {
            state.deleted(new Deleted(was.deleted().sinceMillis() + pause.lengthMillis(), was.deleted().retentionDays()));
        }
        if (was.kept() != null) {
            state.kept(new Deleted(was.kept().sinceMillis() + pause.lengthMillis(), was.kept().retentionDays()));
        }
        return (BlobEdit.isCopying(was) ? failedCopy(state, was, pause.toMillis()) : state).build();
    }

    /**
     * A backup does not hold the source of a pending copy, whose address may be a secret. The blob is left empty, as after any
     * copy that fails. Upkeep drops the pages that were copied so far.
     */
    private static BlobStateBuilder failedCopy(BlobStateBuilder state, BlobState was, long nowMillis) {
        long ticks = Math.max(was.change() + 1, Ticks.ofEpochMillis(nowMillis));
        BlobContent empty = was.kind() == BlobKind.PAGE
                ? new BlobContent.Pages(ticks, 0, BlobContent.Pages.FIRST_GENERATION, List.of())
                : new BlobContent.Blocks(ticks, 0, 0, List.of(), List.of());
        CopyState copy = was.copy();
        return state.headers(was.headers().withoutMd5()).content(empty).contentShared(false).change(ticks).modified(ticks)
                .copy(new CopyState(
                        copy.id(), copy.source(), CopyStatus.FAILED, copy.copiedBytes(), copy.totalBytes(), nowMillis,
                        COPY_FAILURE));
    }

    private static LeaseState moved(LeaseState lease, LifecyclePause pause) {
        return lease.endsMillis() == 0
                ? lease
                : new LeaseState(lease.id(), lease.durationSeconds(), lease.endsMillis() + pause.lengthMillis(),
                        lease.breaking());
    }
}
