package io.lazuli.storage.chunk.disks;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.config.FileDescriptors;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.DiskSpace;
import io.lazuli.storage.chunk.local.LocalChunks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One configured path. A thread of its own opens, probes and closes the disk there, so a disk that hangs holds up nobody else.
 * That thread opens the disk again only after it has closed it, so nothing of an earlier opening can still change it.
 */
final class FurtherDisk {

    private static final Logger LOG = LoggerFactory.getLogger(FurtherDisk.class);
    /** Longer than the default care interval, in which the chunks probe an idle disk themselves. */
    private static final int POLLS_PER_PROBE = 12;
    /** Fewer failures in a row may be the process's own. */
    private static final int MAX_FAILED_POLLS = 5;
    private static final String UNREAD_CAUSE = "unread-extent";
    private static final int MAX_RETRY_POLLS = 128;
    private static final int PROBE_BYTES = 512;
    private static final String NO_CLOUD_ID = "waits for group 0, and for format level " + FormatLevel.SLOTS;

    /** Opens the chunks in a directory, and blocks meanwhile. */
    interface Opener {
        LocalChunks open(Path directory, NodeWarnings warnings) throws IOException;
    }

    /** What all further disks of a node share. */
    record Context(
            DiskSettings settings, DiskOwnership ownership, Opener opener, DiskSet disks, NodeWarnings warnings,
            CountDownLatch closing) {}

    private final DiskDirectory directory;
    private final Context node;
    private final DiskSettings settings;
    private final Thread thread;
    private final String warningCause;
    /** How long the thread's present step has taken, and how long it may take. */
    private final AtomicLong stepMillis = new AtomicLong();
    private volatile long stepLimitMillis;

    /** Null unless the disk serves. */
    private volatile GuardedDisk serving;
    /** It is incomplete in the state OPENING. */
    private volatile CompletableFuture<Void> opening = CompletableFuture.completedFuture(null);
    private volatile String problem = NO_CLOUD_ID;
    private volatile boolean emptied;
    /** Only the thread uses it, and those below. It grows while the disk fails again and again. */
    private int retryPolls = 1;
    private int failedPolls;
    private int pollsWithoutSync;
    private long seenSyncs;

    FurtherDisk(Path path, Context node) {
        this.directory = new DiskDirectory(path);
        this.node = node;
        settings = node.settings();
        warningCause = "disk " + path;
        stepLimitMillis = settings.timeoutMillis();
        thread = Thread.ofPlatform().daemon().name("lazuli-disk-" + path.getFileName()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    /** Enters the state OPENING. It is called once, before the thread can know the cloud's id. */
    void expectOpening() {
        beginStep(settings.timeoutMillis());
        opening = new CompletableFuture<>();
    }

    CompletableFuture<Void> opening() {
        return opening;
    }

    /** The result is empty for a disk that has been emptied. */
    Optional<DiskStatus> status() {
        String path = directory.root().toString();
        boolean isOpening = !opening.isDone();
        GuardedDisk disk = serving;
        if (disk != null && !disk.isOffline()) {
            DiskStatus sample = disk.diskStatus();
            return Optional.of(new DiskStatus(path, disk.isEmptying() ? DiskStatus.State.EMPTYING : DiskStatus.State.IN_USE,
                    sample.problem(), sample.fileSystem(), sample.freeBytes(), sample.reserveBytes(), sample.usedBytes(),
                    sample.garbageBytes()));
        }
        return emptied ? Optional.empty() : Optional.of(new DiskStatus(
                path, isOpening ? DiskStatus.State.OPENING : DiskStatus.State.OFFLINE, isOpening ? "" : problem, "", 0, 0, 0, 0));
    }

    /** Enforces the time limits. Time is counted in these calls, so a pause of the whole process does not look like a hang. */
    void age(long elapsedMillis) {
        GuardedDisk disk = serving;
        long limitMillis = stepLimitMillis;
        long waitedMillis = stepMillis.addAndGet(elapsedMillis);
        if ((disk == null ? waitedMillis : disk.age(elapsedMillis, waitedMillis)) >= limitMillis) {
            fail(node.ownership().cloudId().isEmpty() ? NO_CLOUD_ID
                    : "has not answered for " + limitMillis / 1_000 + " s; look at the kernel's log");
        }
    }

    void awaitEnd(Duration timeout) throws InterruptedException {
        if (!thread.join(timeout)) {
            LOG.warn("the disk {} does not answer, and is left open", directory.root());
            withdraw();
        }
    }

    private void run() {
        try {
            do {
                if (node.ownership().cloudId().isPresent()) {
                    attempt();
                }
            } while (pause(retryPolls));
        } catch (InterruptedException e) {
            fail("was interrupted; restart the node");
        }
    }

    private void attempt() throws InterruptedException {
        beginStep(settings.timeoutMillis());
        try {
            DiskMarker marker = node.ownership().check(directory);
            emptied = directory.isEmptied();
            if (emptied) {
                node.ownership().forget(marker.diskId());
                node.warnings().clear(warningCause);
                opening.complete(null);
            } else {
                retryPolls = Math.min(MAX_RETRY_POLLS, 2 * retryPolls);
                use(marker);
            }
        } catch (DiskRefusedException e) {
            retryPolls = 1;
            emptied = emptied && !directory.isMarked();
            fail(e);
        } catch (IOException | RuntimeException e) {
            fail(e);
        }
        beginStep(Long.MAX_VALUE);
    }

    private void use(DiskMarker marker) throws IOException, InterruptedException {
        node.ownership().acquire(marker.diskId(), directory.root());
        try {
            Path chunks = directory.chunks(marker.diskId());
            DurableFiles.createPrivateDirectory(chunks);
            probe(chunks);
            beginStep(settings.openTimeoutMillis());
            NodeWarnings diskWarnings = new NodeWarnings();
            GuardedDisk disk = new GuardedDisk(node.opener().open(chunks, diskWarnings), settings, supervisor(marker));
            try {
                serve(disk, marker, diskWarnings);
            } catch (IOException | RuntimeException e) {
                fail(e);
            } finally {
                close(disk);
            }
            if (emptied) {
                node.ownership().forget(marker.diskId());
                directory.finishEmptying();
                retryPolls = 1;
                LOG.info("the disk {} is empty and may be unplugged", directory.root());
            }
        } finally {
            node.ownership().release(marker.diskId());
        }
    }

    /** Returns when the disk is offline or emptied, or the node closes. */
    private void serve(GuardedDisk disk, DiskMarker marker, NodeWarnings diskWarnings) throws IOException, InterruptedException {
        node.ownership().remember(marker.diskId(), directory.root());
        poll(disk, marker);
        publish(disk);
        for (long polls = 1; pause(1) && !disk.isOffline(); polls++) {
            boolean indexEmptied = poll(disk, marker);
            Optional<Path> unread = indexEmptied ? disk.chunks().unreadExtent() : Optional.empty();
            if (indexEmptied && unread.isEmpty()) {
                emptied = true;
                return;
            }
            unread.ifPresentOrElse(file -> diskWarnings.raise(UNREAD_CAUSE, "the emptying of the disk " + directory.root()
                    + " cannot end: " + file + " could not be read, and may hold bytes of blobs; repair it and restart the node,"
                    + " or delete it to give them up"), () -> diskWarnings.clear(UNREAD_CAUSE));
            showWarnings(disk, diskWarnings);
            if (polls == MAX_RETRY_POLLS) {
                retryPolls = 1;
            }
        }
    }

    /** Returns whether emptying has moved all that the index knows. */
    private boolean poll(GuardedDisk disk, DiskMarker marker) throws IOException {
        beginStep(settings.timeoutMillis());
        try {
            checkMarker(marker);
            disk.setEmptying(directory.isEmptying());
            probeUnlessSyncing(disk, marker);
            failedPolls = 0;
        } catch (DiskRefusedException e) {
            throw e;
        } catch (IOException e) {
            failedPolls = FileDescriptors.isShortage(e) ? Math.max(1, failedPolls) : failedPolls + 1;
            if (serving == null || failedPolls >= MAX_FAILED_POLLS) {
                throw e;
            }
            LOG.warn("a check of the disk {} fails, and is repeated: {}", directory.root(), e.toString());
        }
        boolean getsNoChunks = disk.isEmptying() && !disk.hasPendingAppends();
        disk.sample();
        if (disk.isFailing()) {
            throw new IOException(disk.diskStatus().problem());
        }
        return failedPolls == 0 && getsNoChunks && disk.status().chunkBytes() == 0 && !disk.mayHaveDamage();
    }

    /** The open chunks are locked, so no other node writes the marker meanwhile. */
    private void checkMarker(DiskMarker marker) throws IOException {
        if (!node.ownership().check(directory).equals(marker)) {
            throw new DiskRefusedException("has been exchanged for another disk");
        }
        if (!directory.hasMarker(marker)) {
            if (!Files.isDirectory(directory.chunks(marker.diskId()))) {
                // It has gone since the check above. A marker would turn the bare mount point into a disk.
                throw new DiskRefusedException("is not mounted");
            }
            LOG.info("the marker of the disk {} is new, outdated or damaged, and is written", directory.root());
            directory.write(marker);
        }
    }

    private void probeUnlessSyncing(GuardedDisk disk, DiskMarker marker) throws IOException {
        long syncs = disk.chunks().completedSyncs();
        pollsWithoutSync = syncs == seenSyncs ? pollsWithoutSync + 1 : 0;
        seenSyncs = syncs;
        if (pollsWithoutSync >= POLLS_PER_PROBE) {
            probe(directory.chunks(marker.diskId()));
            pollsWithoutSync = 0;
        }
    }

    /** Reads may come from the page cache, so only a synced write shows that the disk is there. */
    private static void probe(Path chunks) throws IOException {
        try (FileChannel file = FileChannel.open(chunks.resolve("probe"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(PROBE_BYTES));
            file.force(false);
        } catch (IOException e) {
            if (!DiskSpace.isNoSpaceOrQuota(e)) {
                throw e;
            }
            LOG.debug("the disk of {} is too full for a probe", chunks);
        }
    }

    private void publish(GuardedDisk disk) {
        synchronized (this) {
            node.disks().add(disk);
            serving = disk;
            node.warnings().clear(warningCause);
        }
        opening.complete(null);
        LOG.info("the disk {} serves {} bytes of chunks", directory.root(), disk.status().chunkBytes());
    }

    private synchronized void showWarnings(GuardedDisk disk, NodeWarnings diskWarnings) {
        if (disk.isOffline()) {
            return;
        }
        List<String> texts = new ArrayList<>(diskWarnings.current());
        if (disk.isEmptying() && disk.isChangeable() && !node.disks().isWritable()) {
            texts.add("the emptying of the disk " + directory.root() + " waits for room; it goes on as other nodes take"
                    + " chunks over; if none can, add a disk or a node");
        }
        if (texts.isEmpty()) {
            node.warnings().clear(warningCause);
        } else {
            node.warnings().raise(warningCause, String.join("; ", texts));
        }
    }

    private void fail(Throwable cause) {
        LOG.debug("the disk {} cannot be used", directory.root(), cause);
        fail(switch (cause) {
            case DiskRefusedException refused -> refused.getMessage();
            case Throwable any when FileDescriptors.isShortage(any) ->
                    "cannot be opened with " + FileDescriptors.SHORTAGE + "; " + FileDescriptors.REMEDY;
            case AccessDeniedException denied -> "denies access to " + denied.getFile() + "; give it to the node's user";
            case IOException failure -> "fails: " + DiskProbe.reason(failure);
            default -> "fails: " + cause;
        });
    }

    private void fail(String phrase) {
        problem = phrase;
        withdraw().ifPresent(node.disks()::reportLoss);
        synchronized (this) {
            if (!emptied) {
                node.warnings().raise(warningCause, "the disk " + directory.root() + " is not used: it " + phrase);
            }
        }
        opening.complete(null);
    }

    /** Returns the disk if it has served until now. */
    private Optional<GuardedDisk> withdraw() {
        return Optional.ofNullable(serving).filter(GuardedDisk::takeOffline);
    }

    /** Tries for as long as the node runs, because a disk that is not closed cannot be taken back. */
    private void close(GuardedDisk disk) throws InterruptedException {
        beginStep(Long.MAX_VALUE);
        disk.takeOffline();
        serving = null;
        node.disks().remove(disk);
        disk.drain();
        do {
            try {
                disk.chunks().close();
                return;
            } catch (IllegalStateException e) {
                LOG.warn("cannot close the disk {} yet: {}", directory.root(), e.getMessage());
            }
        } while (pause(POLLS_PER_PROBE));
    }

    private GuardedDisk.Supervisor supervisor(DiskMarker marker) {
        return new GuardedDisk.Supervisor() {
            @Override
            public boolean isConfirmed() {
                return node.ownership().isConfirmed(marker);
            }

            @Override
            public void indexFailed(Throwable cause) {
                LOG.error("the index on the disk {} fails", directory.root(), cause);
                fail("has an index that fails");
            }

            @Override
            public void storedLate(ChunkId id) {
                node.disks().suspectDuplicates(Slots.of(id));
            }
        };
    }

    private void beginStep(long limitMillis) {
        stepMillis.set(0);
        stepLimitMillis = limitMillis;
    }

    /** Returns whether the node still runs. */
    private boolean pause(int polls) throws InterruptedException {
        return !node.closing().await(polls * settings.pollMillis(), TimeUnit.MILLISECONDS);
    }
}
