package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.pacing.Backoff;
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
import io.lazuli.storage.partition.blob.CopyAttempt;
import io.lazuli.storage.partition.blob.CopyOrigin;
import io.lazuli.storage.partition.blob.OutsideSources;
import io.lazuli.storage.partition.blob.SourceKind;
import io.lazuli.storage.partition.properties.AccessTier;
import io.lazuli.storage.partition.properties.BlobKind;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background copies that this node makes. The destination says durably that it is being copied to, and from where,
 * before anybody is told; so when this node dies, whoever looks after blobs ({@link CopyWatch}) finds a copy that does not
 * get on, and its node takes it up, from the first byte.
 *
 * <p>A copy that can take over its source's content ({@link SharedContents}) is one commit and never pending. Any other small
 * copy within the cloud passes those that wait, and its client is answered at its end.
 *
 * <pre>
 * begun here, or taken up ({@link BlobCommand.TakeUpCopy}: nobody else can change it any more)
 *   WAITING --place free--> COPYING --all bytes--> success
 *                            | ^  |
 *               failed, tries | |  +--source lost, or {@value #MAX_TRIES} tries without progress--> failed
 *               left         v |
 *                           PAUSED          aborted, taken up by another, destination gone: dropped without a word
 * </pre>
 *
 * <p>Bounded: {@link BlobServiceSettings#maxCopies} at a time and {@value #MAX_WAITING} that wait; further ones are left to the
 * watch, which comes again. Besides, {@value #MAX_SMALL_COPIES} small ones. Any thread.
 */
final class BlobCopies {

    private static final Logger LOG = LoggerFactory.getLogger(BlobCopies.class);
    private static final int MAX_WAITING = 1_000;
    private static final long MAX_SMALL_BYTES = 16L << 20;
    private static final int MAX_SMALL_COPIES = 64;
    /** Then the client of a small copy is told that it is pending. */
    private static final long MAX_ANSWER_DELAY_MILLIS = 10_000;
    private static final int MAX_TRIES = 8;
    /** Pauses double up to so many of the first. */
    private static final int MAX_PAUSE_FACTOR = 16;
    private static final String FAILED = "500 InternalServerError \"Copy failed.\"";

    /** Where a copy goes. */
    record Destination(String account, String container, String blob, String copyId) {}

    /** Has either the state of a destination whose copy was begun here, or what takes the copy up when its turn comes. */
    private record Waiting(Destination destination, CopyOrigin origin, BlobState begun, BlobCommand.TakeUpCopy takeUp) {}

    private final PartitionedBlobService service;
    private final SharedContents shared;
    private final OutsideSources outside;
    private final BlobServiceSettings settings;
    private final IntSupplier formatLevel;
    private final Executor working;
    private final Clock clock;
    private final Set<String> known = new HashSet<>();
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private int underWay;
    private int smallUnderWay;

    BlobCopies(PartitionedBlobService service, SharedContents shared, OutsideSources outside, BlobServiceSettings settings,
            IntSupplier formatLevel, Executor working, Clock clock) {
        this.formatLevel = formatLevel;
        this.service = service;
        this.shared = shared;
        this.outside = outside;
        this.settings = settings;
        this.working = working;
        this.clock = clock;
    }

    /** A blob that is copied onto itself has its bytes already, and would lose them if it became an empty destination: its metadata is replaced. */
    CompletionStage<BlobReply.Done> begin(BlobService caller, String account, String container, String blob, BlobDraft draft, BlobSource source,
            String sourceUrl, BlobConditions conditions, AccountRules rules) {
        return shared.read(source).thenCompose(found -> {
            BlobState from = found.state();
            if (from.tier() == AccessTier.ARCHIVE && !draft.namesOnlineTier()) {
                throw new StorageException(StorageErrorCode.BLOB_ARCHIVED);
            }
            if (source.equals(new BlobSource(account, container, new BlobTarget(blob), source.etag()))) {
                return caller.change(account, container, new BlobCommand.SetMetadata(blob, draft.metadata(), conditions, rules));
            }
            if (source.etag() != null && !source.etag().equals(from.etag())) {
                // The new bytes would get the old MD5. Clients repeat the request.
                throw new StorageException(StorageErrorCode.SERVER_BUSY);
            }
            CopyOrigin origin = new CopyOrigin.Here(source.account(), source.container(), source.target(), from.etag());
            BlobCommand.CopySource copied = new BlobCommand.CopySource(sourceUrl, from.lengthBytes(), origin, from.sequenceNumber());
            return begin(caller, account, container,
                    new BlobCommand.BeginCopy(blob, draft, from.kind(), copied, conditions, rules, found.content()));
        });
    }

    /** From outside of this cloud. */
    CompletionStage<BlobReply.Done> begin(BlobService caller, String account, String container, String blob, BlobDraft draft, CopyOrigin.Elsewhere source,
            SourceKind told, String sourceUrl, BlobConditions conditions, AccountRules rules) {
        SourceKind made = told.atLevel(formatLevel.getAsInt());
        BlobCommand.CopySource copied = new BlobCommand.CopySource(sourceUrl, source.lengthBytes(), source, made.sequenceNumber());
        return begin(caller, account, container, new BlobCommand.BeginCopy(blob, draft, made.kind(), copied, conditions, rules));
    }

    /** @param caller the service with the attribution of the request */
    private CompletionStage<BlobReply.Done> begin(BlobService caller, String account, String container, BlobCommand.BeginCopy begin) {
        return caller.change(account, container, begin).thenCompose(done -> {
            BlobState.CopyState copy = done.state().copy();
            if (copy.status() != BlobState.CopyStatus.PENDING) {
                return CompletableFuture.completedStage(done);
            }
            Destination destination = new Destination(account, container, begin.blob(), copy.id());
            Waiting begun = new Waiting(destination, begin.source().origin(), done.state(), null);
            if (begun.origin instanceof CopyOrigin.Here && copy.totalBytes() <= MAX_SMALL_BYTES && admitSmall(copy.id())) {
                return makeSmall(begun, done);
            }
            enqueue(begun);
            return CompletableFuture.completedStage(done);
        });
    }

    private synchronized boolean admitSmall(String copyId) {
        if (smallUnderWay == MAX_SMALL_COPIES || !known.add(copyId)) {
            return false;
        }
        smallUnderWay++;
        return true;
    }

    /** Answers {@code pending} unless the copy succeeds in time; the client then learns its end from the destination. */
    private CompletionStage<BlobReply.Done> makeSmall(Waiting copy, BlobReply.Done pending) {
        CompletableFuture<BlobReply.Done> answer = new CompletableFuture<>();
        run(copy).thenAccept(success -> {
            synchronized (this) {
                smallUnderWay--;
            }
            answer.complete(success == null ? pending : success);
        });
        return answer.completeOnTimeout(pending, MAX_ANSWER_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Takes up a copy that is pending, unless it is being made here, or gets on before its turn comes.
     *
     * @param lost the attempt that does not get on
     * @param seenChange of the blob when that was seen
     */
    void takeUp(Destination destination, CopyOrigin origin, CopyAttempt lost, long seenChange) {
        enqueue(new Waiting(destination, origin, null, new BlobCommand.TakeUpCopy(destination.blob(), lost, seenChange)));
    }

    private void enqueue(Waiting copy) {
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING || !known.add(copy.destination.copyId())) {
                return;
            }
            waiting.add(copy);
        }
        beginNext();
    }

    private void beginNext() {
        Waiting next;
        synchronized (this) {
            if (underWay >= settings.maxCopies() || waiting.isEmpty()) {
                return;
            }
            next = waiting.remove();
            underWay++;
        }
        run(next).thenRun(() -> {
            synchronized (this) {
                underWay--;
            }
            working.execute(this::beginNext);
        });
    }

    /** Never fails. Completes with null unless the copy has succeeded here. */
    private CompletionStage<BlobReply.Done> run(Waiting next) {
        return mine(next).thenCompose(state -> make(next, state)).handle((success, failure) -> {
            if (failure != null && !hasEnded(failure)) {
                LOG.warn("the copy {} to {}/{} could not be ended", next.destination.copyId(), next.destination.container(),
                        next.destination.blob(), failure);
            }
            synchronized (this) {
                known.remove(next.destination.copyId());
            }
            return success;
        });
    }

    private CompletionStage<BlobState> mine(Waiting copy) {
        return copy.takeUp == null
                ? CompletableFuture.completedStage(copy.begun)
                : service.change(copy.destination.account(), copy.destination.container(), copy.takeUp)
                        .thenApply(BlobReply.Done::state);
    }

    private CompletionStage<BlobReply.Done> make(Waiting copy, BlobState state) {
        CopyAttempt attempt = new CopyAttempt(state.copy().id(), state.copy().attempt());
        CopyTarget target = new CopyTarget(service, copy.destination, attempt, settings.copyReportMillis(), clock);
        CopyWork work = switch (copy.origin) {
            case CopyOrigin.Here here -> new BlobCopy(service, here, target, working);
            case CopyOrigin.Elsewhere elsewhere -> state.kind() == BlobKind.PAGE
                    ? new OutsidePageCopy(outside, elsewhere, target)
                    : new OutsideCopy(outside, elsewhere, target);
        };
        return attempt(copy.destination, work, target, 1).thenApply(ended -> target.success());
    }

    private CompletionStage<Void> attempt(Destination destination, CopyWork work, CopyTarget target, int tries) {
        long doneBefore = work.doneBytes();
        return work.make().exceptionallyCompose(failure -> {
            Throwable cause = Failures.cause(failure);
            if (cause instanceof CopyWork.SourceLostException lost) {
                return target.fail(lost.getMessage());
            }
            if (cause instanceof StorageException refused && refused.error() == StorageErrorCode.BLOB_MODIFIED_WHILE_READING) {
                return target.fail(BlobCopy.SOURCE_CHANGED);
            }
            if (hasEnded(cause)) {
                return CompletableFuture.completedStage(null);
            }
            int used = work.doneBytes() > doneBefore ? 1 : tries;
            if (used == MAX_TRIES) {
                LOG.warn("the copy {} to {}/{} has failed", destination.copyId(), destination.container(), destination.blob(), cause);
                return target.fail(FAILED);
            }
            long firstPauseMillis = settings.copyRetryPauseMillis();
            long pauseMillis = Backoff.exponential(firstPauseMillis, MAX_PAUSE_FACTOR * firstPauseMillis).delayMillis(used);
            // Who waits for its source is not to be taken for dead.
            return target.report(work.doneBytes()).exceptionallyCompose(unsaid -> hasEnded(unsaid)
                            ? CompletableFuture.failedStage(unsaid)
                            : CompletableFuture.completedStage(null))
                    .thenRunAsync(() -> { }, CompletableFuture.delayedExecutor(pauseMillis, TimeUnit.MILLISECONDS, working))
                    .thenCompose(pause -> attempt(destination, work, target, used + 1));
        });
    }

    /** The copy was aborted or taken up by another node, or its destination deleted or overwritten. */
    private static boolean hasEnded(Throwable failure) {
        return Failures.cause(failure) instanceof StorageException refused && switch (refused.error()) {
            case NO_PENDING_COPY_OPERATION, COPY_ID_MISMATCH, BLOB_NOT_FOUND, CONTAINER_NOT_FOUND -> true;
            default -> false;
        };
    }
}
