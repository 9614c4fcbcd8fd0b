package io.lazuli.storage.protocol.blob;

import io.lazuli.kernel.Failures;
import io.lazuli.security.RefusedException;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.AccountRules;
import io.lazuli.storage.partition.blob.BlobCommand;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobReply;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobSource;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.partition.blob.ConditionCheck;
import io.lazuli.storage.partition.blob.MovePeer;
import io.lazuli.storage.protocol.http.BadRequests;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.protocol.http.StorageProtocol.PlannedRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a blob to a free name in its container: a copy, and then the deletion of the very state that was copied. Azure has no
 * such request. A node remembers nothing between the two steps. A repeated request finds its copy, and goes on from there.
 */
final class MoveRequests {

    private static final Logger LOG = LoggerFactory.getLogger(MoveRequests.class);
    private static final String SOURCE_ETAG = "x-ms-source-if-match";

    private final BlobService blobs;

    MoveRequests(BlobService blobs) {
        this.blobs = blobs;
    }

    PlannedRequest move(BlobCall call) {
        String name = call.parameter("source");
        if (name == null || name.isEmpty()) {
            throw BadRequests.missingParameter("source");
        }
        if (BlobNames.checkBlob(call.container(), name).equals(call.name())) {
            throw BadRequests.invalidParameter("source", name, "is the destination");
        }
        if (!call.access().reachesBlob(name)) {
            throw RefusedException.of(RefusedException.Reason.PERMISSION);
        }
        Heads.required(call.head(), SOURCE_ETAG);
        BlobConditions expected = new BlobConditions(
                Conditions.ofSource(call.head(), call.nowMillis()).ifMatch(), null, null, null, null, null);
        return new PlannedRequest(0, body -> {
            if (!blobs.recordsProvenance()) {
                throw new StorageException(StorageErrorCode.UPGRADE_NOT_FINISHED);
            }
            return blobs.rules(call.account()).thenCompose(rules -> find(call, name).thenCompose(found -> {
                BlobState source = found.orElseThrow(() -> new StorageException(StorageErrorCode.BLOB_NOT_FOUND));
                requireMovable(source, expected, rules, call.nowMillis());
                return copy(call, source, rules).thenCompose(copy -> finish(call, source, copy, rules));
            }));
        });
    }

    private CompletionStage<Optional<BlobState>> find(BlobCall call, String name) {
        return blobs.find(call.account(), call.container(), new BlobTarget(name));
    }

    /** What would keep the source is refused before the copy. */
    private static void requireMovable(BlobState source, BlobConditions expected, AccountRules rules, long nowMillis) {
        StorageErrorCode obstacle;
        if (ConditionCheck.write(expected, source) != null) {
            obstacle = StorageErrorCode.SOURCE_CONDITION_NOT_MET;
        } else if (source.isIncompleteCopy()) {
            obstacle = StorageErrorCode.PENDING_COPY_OPERATION;
        } else if (source.snapshotCount() > 0) {
            obstacle = StorageErrorCode.SNAPSHOTS_PRESENT;
        } else if (source.isImmutable(nowMillis) && !rules.versioning()) {
            obstacle = source.legalHold() ? StorageErrorCode.BLOB_IMMUTABLE_DUE_TO_LEGAL_HOLD
                    : StorageErrorCode.BLOB_IMMUTABLE_DUE_TO_POLICY;
        } else {
            obstacle = ConditionCheck.lease(null, source.lease(), ConditionCheck.LeaseUse.WRITE, nowMillis);
        }
        if (obstacle != null) {
            throw new StorageException(obstacle);
        }
    }

    /** The destination, which may still be pending. A copy of this move that has failed is made again. */
    private CompletionStage<BlobState> copy(BlobCall call, BlobState source, AccountRules rules) {
        return find(call, call.name()).thenCompose(found -> {
            Optional<BlobState> own = found.filter(
                    blob -> blob.isCopyOfMove() && blob.provenance().moveSource().equals(MovePeer.of(source)));
            if (own.filter(blob -> isPending(blob) || !blob.isIncompleteCopy()).isPresent()) {
                return CompletableFuture.completedStage(own.get());
            }
            BlobDraft draft = new BlobDraft(source.headers(), source.metadata(), source.tags(),
                    source.tierInferred() ? null : source.tier(), null, false);
            // The address names no source, because whoever may read the destination can see it.
            return blobs.attributed(call.attribution().copying(source)).beginCopy(call.account(), call.container(), call.name(),
                    draft, new BlobSource(call.account(), call.container(), new BlobTarget(source.name()), source.etag()),
                    call.accountEndpoint() + "/" + call.container(),
                    own.map(MoveRequests::unchanged).orElse(Conditions.ifAbsent(BlobConditions.NONE)), rules)
                    .thenApply(BlobReply.Done::state);
        });
    }

    private CompletionStage<Reply> finish(BlobCall call, BlobState source, BlobState copy, AccountRules rules) {
        if (isPending(copy)) {
            return CompletableFuture.completedStage(
                    Reply.empty(202).header("x-ms-copy-id", copy.copy().id()).header("x-ms-copy-status", "pending"));
        }
        return blobs.attributed(call.attribution().deletingFor(copy)).changeUnmetered(call.account(), call.container(),
                new BlobCommand.Delete(new BlobTarget(source.name()), BlobCommand.Delete.DeleteSnapshots.NONE, List.of(), 0,
                        false, unchanged(source), rules))
                .exceptionally(MoveRequests::sourceKept).thenApply(deleted -> StateHeaders.tag(copy, Reply.empty(201)));
    }

    /** An error of the server leaves open whether the source is deleted, so the client is to repeat the request. */
    private static BlobReply.Done sourceKept(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof StorageException refused && (refused.error().status() == 409 || refused.error().status() == 412)) {
            LOG.debug("a move has ended as a copy: {}", refused.error());
            throw new StorageException(StorageErrorCode.MOVE_SOURCE_KEPT);
        }
        throw Failures.unchecked(cause);
    }

    private static boolean isPending(BlobState blob) {
        return blob.copy().status() == BlobState.CopyStatus.PENDING;
    }

    private static BlobConditions unchanged(BlobState seen) {
        return new BlobConditions(List.of(seen.etag()), null, null, null, null, null);
    }
}
