package io.lazuli.sync;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.lazuli.sync.Job.Outcome;
import io.lazuli.sync.SyncEvent.Kind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/** Carries out jobs, many at once. It reads the records and does not change them. */
final class Transfers {

    private static final System.Logger LOG = System.getLogger(Transfers.class.getName());

    private final Remote remote;
    private final StateFolder state;
    private final LocalFolder folder;
    private final LocalWriter writer;
    private final Records records;
    private final Direction direction;
    private final Executor threads;
    private volatile boolean keepsVersions;

    Transfers(Remote remote, StateFolder state, LocalFolder folder, LocalWriter writer, Records records, Direction direction,
            Executor threads) {
        this.remote = remote;
        this.state = state;
        this.folder = folder;
        this.writer = writer;
        this.records = records;
        this.direction = direction;
        this.threads = threads;
    }

    Outcome run(Job job) throws IOException, RemoteException {
        String name = job.name();
        return switch (job.action()) {
            case CHECK, SEND -> send(job, Optional.empty());
            case FETCH -> fetch(job);
            case YIELD -> yieldName(job);
            case SEND_ATTRIBUTES -> {
                FileFingerprint fingerprint = job.fingerprint().orElseThrow();
                String etag = writable().setAttributes(name, job.entry().etag().orElseThrow(), fingerprint.attributes());
                yield Outcome.of(job.entry().base().orElseThrow().with(etag, fingerprint.attributes()))
                        .wrote(name, Remote.Kind.FILE, etag, fingerprint.length());
            }
            case SEND_FOLDER -> {
                String etag = writable().makeFolder(name);
                yield Outcome.of(Base.ofFolder(etag)).wrote(name, Remote.Kind.FOLDER, etag, 0)
                        .telling(SyncEvent.of(Kind.UPLOADED, name, ""));
            }
            case FETCH_FOLDER -> {
                writer.makeFolder(name);
                yield Outcome.of(Base.ofFolder(job.entry().etag().orElseThrow()))
                        .telling(SyncEvent.of(Kind.DOWNLOADED, name, ""));
            }
            case DELETE_REMOTE -> {
                expectGone(name, job.local());
                yield delete(job).telling(SyncEvent.of(Kind.DELETED_REMOTE, name, ""));
            }
            case DELETE_LOCAL -> deleteLocal(job);
            case NOTHING, REPORT, FORGET, RECORD_FOLDER -> throw new IllegalArgumentException("no job: " + job);
        };
    }

    /** Nothing is written before the container keeps versions. */
    Remote writable() throws RemoteException {
        if (!keepsVersions) {
            remote.keepVersions();
            keepsVersions = true;
        }
        return remote;
    }

    private void expectGone(String name, Local expected) throws LocalChange {
        folder.expect(name, expected);
        if (!state.isInPlace()) {
            throw new LocalChange();
        }
    }

    /** Takes the job's blob to another spelling. Its base goes along, so a file that is there already is judged by it. */
    Outcome respell(Job job, String target) throws IOException, RemoteException {
        String name = job.name();
        Entry there = records.get(target);
        expectGone(name, job.local());
        if (job.action() == Action.FETCH_FOLDER) {
            if (!records.hasMarker(target)) {
                writable().makeFolder(SyncPaths.bare(target) + "/");
            }
            return delete(job);
        }
        Remote.Blob blob = stat(job);
        if (blob.kind() != Remote.Kind.FILE) {
            return noFile(job, blob);
        }
        String free = there.isKnown() ? writer.conflictName(target) : target;
        // The file at the target takes the blob over. It may be a twin that has nothing to do with it.
        boolean sure = there.isKnown() || !(folder.look(target) instanceof Local.File(FileFingerprint twin))
                || job.entry().base().filter(base -> base.fingerprint().isOfSameFile(twin)).isPresent();
        Optional<Remote.Moved> moved = sure ? writable().move(name, blob.etag(), free) : Optional.empty();
        Remote.Blob copy = moved.isPresent() ? moved.get().blob()
                : writable().copy(name, blob.etag(), free, Optional.empty(), blob.attributes());
        Outcome gone = moved.filter(Remote.Moved::complete).isPresent() ? deleted(name) : delete(job);
        return there.isKnown() ? gone.telling(SyncEvent.of(Kind.CONFLICT, name, free))
                : gone.telling(new SyncEvent(Kind.COPIED, target, name, copy.length(), ""))
                        .with(Outcome.of(job.entry().base()).wrote(target, Remote.Kind.FILE, copy.etag(), copy.length())
                                .telling(SyncEvent.of(Kind.DELETED_REMOTE, name, "")));
    }

    /** @param origin the name that this very file has had */
    Outcome send(Job job, Optional<Entry> origin) throws IOException, RemoteException {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        Entry entry = job.entry();
        try (FileChannel file = folder.open(job.name())) {
            FutureTask<String> hash = new FutureTask<>(() -> hash(job, file));
            if (fingerprint.length() >= FileFingerprint.LARGE && !fingerprint.isWeak()
                    && records.withLength(fingerprint.length(), Optional.empty()).isEmpty()) {
                // No synced file can have these bytes, so the upload need not wait for their hash. With a weak fingerprint it
                // must, since only a hash before and one after it show an edit in between.
                threads.execute(hash);
                return upload(job, file, hash);
            }
            hash.run();
            String sha256 = await(hash);
            if (entry.fileBase().filter(base -> base.sha256().equals(sha256)).isPresent()) {
                return Outcome.of(entry.base().orElseThrow().with(fingerprint));
            }
            if (job.action() == Action.CHECK) {
                return Outcome.of(entry.base());
            }
            Optional<Outcome> moved = origin.isPresent() ? move(job, origin.get(), sha256) : Optional.empty();
            Optional<Outcome> copied = moved.isPresent() ? moved : copy(job, sha256);
            return copied.isPresent() ? copied.get() : upload(job, file, hash);
        }
    }

    private Outcome upload(Job job, FileChannel file, FutureTask<String> hash) throws IOException, RemoteException {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        Remote.Blob blob = writable().upload(job.name(), job.entry().etag(),
                new Remote.Upload(file, fingerprint.length(), fingerprint.attributes(), () -> {
                    String sha256 = await(hash);
                    folder.expect(job.name(), job.local());
                    if (fingerprint.isWeak() && !LocalFolder.sha256(file).equals(sha256)) {
                        throw new LocalChange();
                    }
                }));
        return stored(job, blob, await(hash), Kind.UPLOADED, "");
    }

    private Optional<Outcome> move(Job job, Entry origin, String sha256) throws IOException, RemoteException {
        Base base = origin.base().orElseThrow();
        if (!base.sha256().equals(sha256) || folder.hasOtherLinks(job.name())) {
            return Optional.empty();
        }
        expectGone(origin.name(), new Local.Absent());
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        return writable().move(origin.name(), base.etag(), job.name()).map(moved -> {
            Outcome stored = Outcome.of(base.with(fingerprint).with(moved.blob().etag(), base.attributes()))
                    .wrote(job.name(), Remote.Kind.FILE, moved.blob().etag(), fingerprint.length())
                    .telling(new SyncEvent(Kind.COPIED, job.name(), origin.name(), fingerprint.length(), sha256));
            return moved.complete()
                    ? stored.with(deleted(origin.name()).telling(SyncEvent.of(Kind.DELETED_REMOTE, origin.name(), ""))) : stored;
        });
    }

    /** A small file is copied only from a name that has lost it, since an upload is as quick. */
    private Optional<Outcome> copy(Job job, String sha256) throws RemoteException {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        if (fingerprint.length() == 0 || job.entry().remoteIs(Remote.Kind.INCOMPLETE)) {
            // A copy that has failed once may fail for ever.
            return Optional.empty();
        }
        Optional<Entry> source = records.withContent(sha256, fingerprint.modified()).stream()
                .filter(other -> fingerprint.length() >= FileFingerprint.LARGE
                        || !(folder.look(other.name()) instanceof Local.File(FileFingerprint there) && other.agreesWith(there)))
                .findFirst();
        if (source.isEmpty()) {
            return Optional.empty();
        }
        try {
            Remote.Blob blob = writable().copy(source.get().name(), source.get().etag().orElseThrow(), job.name(),
                    job.entry().etag(), fingerprint.attributes());
            return Optional.of(stored(job, blob, sha256, Kind.COPIED, source.get().name()));
        } catch (RemoteException e) {
            if (e.reason() == RemoteException.Reason.UNREACHABLE) {
                throw e;
            }
            LOG.log(System.Logger.Level.DEBUG, "cannot copy to " + job.name() + ", so it is uploaded", e);
            return Optional.empty();
        }
    }

    private static Outcome stored(Job job, Remote.Blob blob, String sha256, Kind how, String detail) {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        return Outcome.of(Base.of(blob, sha256, fingerprint))
                .wrote(job.name(), Remote.Kind.FILE, blob.etag(), fingerprint.length())
                .telling(new SyncEvent(how, job.name(), detail, fingerprint.length(), sha256));
    }

    private Outcome fetch(Job job) throws IOException, RemoteException {
        Entry entry = job.entry();
        Optional<String> localHash = localHash(job);
        Optional<Base> same = entry.fileBase().filter(base -> localHash.equals(Optional.of(base.sha256())));
        if (same.isPresent() && !entry.agreesWith(job.fingerprint().orElseThrow())) {
            return Outcome.of(same.get().with(job.fingerprint().orElseThrow()));
        }
        Optional<String> known = records.remoteSha256(job.name(), entry.etag().orElseThrow());
        if (known.isPresent() && job.fingerprint().isPresent()
                && (known.equals(localHash) || known.equals(entry.fileBase().map(Base::sha256)))) {
            Remote.Blob blob = stat(job);
            return blob.kind() != Remote.Kind.FILE ? noFile(job, blob)
                    : known.equals(localHash) ? Outcome.of(adopt(job, blob, known.get())) : onlyLocal(job, blob);
        }
        boolean large = job.length() >= FileFingerprint.LARGE;
        Path draft = writer.draft(job.name(), job.length());
        boolean resumable = false;
        try (FileChannel target = FileChannel.open(draft, CREATE, READ, WRITE); FileChannel similar = similar(job)) {
            FileDigest digest = new FileDigest(target);
            Remote.Blob blob = remote.download(
                    job.name(), entry.etag().orElseThrow(), Optional.ofNullable(similar), target, digest::advanceTo);
            if (blob.kind() != Remote.Kind.FILE) {
                return noFile(job, blob);
            }
            if (target.size() != blob.length()) {
                throw new IOException("the download has " + target.size() + " bytes instead of " + blob.length());
            }
            return merge(job, blob, localHash, draft, target, digest);
        } catch (RemoteException e) {
            resumable = large && e.reason() == RemoteException.Reason.UNREACHABLE;
            throw e;
        } finally {
            if (!resumable && !Thread.currentThread().isInterrupted() && Files.exists(draft)) {
                Files.deleteIfExists(draft);
            }
        }
    }

    private Outcome merge(
            Job job, Remote.Blob blob, Optional<String> localHash, Path draft, FileChannel target, FileDigest digest)
            throws IOException, RemoteException {
        String name = job.name();
        Optional<Base> base = job.entry().fileBase();
        FutureTask<String> hash = new FutureTask<>(digest::finish);
        if (blob.length() >= FileFingerprint.LARGE) {
            threads.execute(hash);
            target.force(false);
        } else {
            hash.run();
        }
        String sha256 = await(hash);
        Decision.Merge merge = job.fingerprint().isEmpty() ? Decision.Merge.ONLY_REMOTE
                : Decision.merge(base.map(Base::sha256), localHash, sha256);
        if (merge == Decision.Merge.EQUAL) {
            return Outcome.of(adopt(job, blob, sha256));
        }
        if (merge == Decision.Merge.ONLY_LOCAL) {
            return onlyLocal(job, blob);
        }
        if (direction == Direction.UP) {
            String copy = writer.conflictName(name);
            writable().copy(name, blob.etag(), copy, Optional.empty(), blob.attributes());
            return Outcome.of(Base.of(blob, sha256, job.fingerprint().orElseThrow().doubted()))
                    .telling(SyncEvent.of(Kind.CONFLICT, name, copy));
        }
        writer.setAttributes(draft, job.fingerprint().isPresent() ? folder.path(name) : draft, blob.attributes());
        target.force(true);
        if (merge == Decision.Merge.BOTH) {
            Optional<Question.Answer> answer = records.fact(Records.Fact.HISTORY_ANSWER).map(Question.Answer::valueOf);
            FileFingerprint local = job.fingerprint().orElseThrow();
            if (answer.isEmpty()) {
                writer.keepAsConflictCopy(name);
            } else if (Decision.keepsName(answer.get(), local.modified(), blob.attributes().modified())) {
                writer.keepOnce(draft, name);
                return Outcome.of(Base.of(blob, sha256, local.doubted()));
            } else {
                writer.keepFileOnce(name);
            }
        }
        FileFingerprint fingerprint = merge == Decision.Merge.BOTH || job.fingerprint().isEmpty() ? writer.create(name, draft)
                : writer.replace(name, job.fingerprint().get(), base.orElseThrow().sha256(), draft);
        boolean intact = blob.length() >= FileFingerprint.LARGE || LocalFolder.sha256(target).equals(sha256);
        return Outcome.of(Base.of(blob, sha256, intact ? fingerprint : fingerprint.doubted()))
                .telling(new SyncEvent(Kind.DOWNLOADED, name, "", blob.length(), sha256));
    }

    private static Outcome onlyLocal(Job job, Remote.Blob blob) {
        Base base = job.entry().fileBase().orElseThrow();
        return Outcome.of(base.with(blob.etag(), base.attributes()));
    }

    /** Both sides have the same bytes. The blob's attributes win, unless the executable bit was changed here. */
    private Base adopt(Job job, Remote.Blob blob, String sha256) throws IOException {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        boolean wasExecutable = job.entry().fileBase().map(base -> base.attributes().executable()).orElse(false);
        boolean changedHere = fingerprint.executable() != wasExecutable
                && fingerprint.executable() != blob.attributes().executable();
        if (changedHere || direction == Direction.UP || fingerprint.attributes().equals(blob.attributes())) {
            return Base.of(blob, sha256, fingerprint).with(blob.etag(), blob.attributes());
        }
        folder.expect(job.name(), job.local());
        writer.setAttributes(folder.path(job.name()), folder.path(job.name()), blob.attributes());
        // Setting the time may have hidden a write.
        return Base.of(
                blob, sha256, (folder.look(job.name()) instanceof Local.File(FileFingerprint set) ? set : fingerprint).doubted());
    }

    /** Empty if there is no local file, or if its length shows that it is neither the agreed one nor the blob. */
    private Optional<String> localHash(Job job) throws IOException {
        if (!(job.local() instanceof Local.File(FileFingerprint fingerprint))) {
            return Optional.empty();
        }
        if (job.entry().agreesWith(fingerprint)) {
            return job.entry().base().map(Base::sha256);
        }
        return job.entry().mayAgreeWith(fingerprint) || fingerprint.length() == job.length() ? Optional.of(sha256(job))
                : Optional.empty();
    }

    private String sha256(Job job) throws IOException {
        try (FileChannel file = folder.open(job.name())) {
            return hash(job, file);
        }
    }

    /** The file that the blob seems to be a copy of, or else the one that it replaces; null if there is none. */
    private FileChannel similar(Job job) throws RemoteException {
        Optional<String> name = job.fingerprint().map(fingerprint -> job.name());
        if (job.length() >= FileFingerprint.LARGE && records.withLength(job.length(), Optional.empty()).isPresent()) {
            name = remote.stat(job.name()).flatMap(blob -> records.withLength(job.length(), Optional.of(blob.md5())))
                    .or(() -> job.fingerprint().map(fingerprint -> job.name()));
        }
        try {
            return name.isPresent() ? folder.open(name.get()) : null;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot take blocks from " + name.get(), e);
            return null;
        }
    }

    private Remote.Blob stat(Job job) throws RemoteException {
        return remote.stat(job.name()).filter(found -> job.entry().etag().equals(Optional.of(found.etag())))
                .orElseThrow(() -> new RemoteException(RemoteException.Reason.CHANGED, "the blob keeps changing"));
    }

    private Outcome yieldName(Job job) throws IOException, RemoteException {
        Remote.Blob blob = stat(job);
        if (blob.kind() != Remote.Kind.FILE) {
            return noFile(job, blob);
        }
        if (direction == Direction.DOWN) {
            throw new IOException("a folder has the name of this file");
        }
        String copy = writer.conflictName(job.name());
        writable().copy(job.name(), blob.etag(), copy, Optional.empty(), blob.attributes());
        return delete(job).telling(SyncEvent.of(Kind.CONFLICT, job.name(), copy));
    }

    private Outcome delete(Job job) throws RemoteException {
        writable().delete(job.name(), job.entry().etag().orElseThrow());
        return deleted(job.name());
    }

    private static Outcome deleted(String name) {
        return Outcome.of(Optional.empty()).wrote(name, Remote.Kind.DELETED, "", 0);
    }

    private Outcome deleteLocal(Job job) throws IOException {
        Outcome outcome = Outcome.of(Optional.empty());
        if (job.local() instanceof Local.File(FileFingerprint fingerprint)) {
            Base base = job.entry().base().orElseThrow();
            if (fingerprint.isWeak() && !sha256(job).equals(base.sha256())) {
                return Outcome.of(base.with(fingerprint.doubted()));
            }
            writer.remove(job.name(), fingerprint, base.sha256());
            writer.prune(SyncPaths.parent(job.name()));
        } else {
            writer.prune(SyncPaths.bare(job.name()) + "/");
            if (!(folder.look(job.name()) instanceof Local.Absent)) {
                return outcome;
            }
        }
        return outcome.telling(SyncEvent.of(Kind.DELETED_LOCAL, job.name(), ""));
    }

    private static Outcome noFile(Job job, Remote.Blob blob) {
        return new Outcome(job.entry().base(), Optional.empty(),
                Optional.of(new Remote.Item(job.name(), blob.kind(), blob.etag(), blob.length())), Optional.empty(),
                Optional.empty());
    }

    /** The bytes are on the disk afterwards. Else a power cut could empty a recorded file, and that would be sent. */
    private String hash(Job job, FileChannel file) throws IOException {
        String sha256 = LocalFolder.sha256(file);
        file.force(true);
        folder.expect(job.name(), job.local());
        return sha256;
    }

    private static String await(FutureTask<String> hash) throws IOException {
        try {
            return hash.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }
}
