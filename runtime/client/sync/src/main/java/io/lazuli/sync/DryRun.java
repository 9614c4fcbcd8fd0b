package io.lazuli.sync;

import io.lazuli.sync.SyncEvent.Kind;
import io.lazuli.sync.SyncQueue.Task;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Plans on a copy of the state, and reports the queued actions. */
final class DryRun {

    private static final int PAGE = 1000;

    private final LocalFolder folder;
    private final Records records;
    private final Planner planner;
    private final boolean first;

    private DryRun(LocalFolder folder, Records records, Planner planner) {
        this.folder = folder;
        this.records = records;
        this.planner = planner;
        this.first = records.files() == 0;
    }

    static void run(Path root, Database copy, SyncOptions options, Remote remote, SyncReporter reporter, SyncTiming timing,
            CompletableFuture<Void> stop) throws IOException, RemoteException {
        Records records = new Records(copy);
        SyncQueue queue = new SyncQueue(copy);
        Mailbox mailbox = new Mailbox(stop);
        queue.restart();
        try {
            new Connection(remote, new RemoteView(copy), records, mailbox, reporter, timing, true).open();
        } finally {
            mailbox.end();
        }
        LocalFolder folder = new LocalFolder(root, FolderTraits.remembered(root, records));
        MountPoints mounts = new MountPoints(folder, copy);
        DeletionGuard guard = new DeletionGuard(copy, mounts, options, 0);
        Planner planner = new Planner(folder, copy, guard, options.direction(), timing, true);
        planner.ignore(Ignores.read(root, options.ignore()));
        new Scanner(folder, copy, planner, mounts, prefix -> mailbox.checkStop())
                .scan("", job -> planner.plan(planner.distrust(job)));
        mounts.gone().forEach(prefix -> guard.unmounted(prefix, false));
        DryRun run = new DryRun(folder, records, planner);
        for (List<Task> page = queue.page("", PAGE); !page.isEmpty(); page = queue.page(page.getLast().name(), PAGE)) {
            for (Task task : page) {
                mailbox.checkStop();
                task.problem().map(reason -> SyncEvent.of(Kind.PROBLEM, task.name(), reason))
                        .or(() -> run.foresee(planner.decide(task.name()))).ifPresent(reporter::tell);
            }
        }
        guard.askAgain();
        guard.judge(SyncTiming.now());
    }

    private Optional<SyncEvent> foresee(Job job) {
        Optional<Records.Rename> rename = records.renames(job.name()).stream().filter(this::isFollowed).findFirst();
        if (rename.isPresent()) {
            return rename.filter(found -> found.to().equals(job.name()))
                    .map(found -> SyncEvent.of(Kind.RENAMED, found.to(), found.from()));
        }
        try {
            boolean untouched = job.fingerprint().isEmpty() || hasAgreedBytes(job);
            Kind kind = switch (job.action()) {
                case SEND, CHECK -> !untouched ? (job.action() == Action.SEND ? Kind.UPLOADED : null)
                        : job.entry().remote().isEmpty() ? Kind.DELETED_LOCAL : null;
                case SEND_FOLDER -> Kind.UPLOADED;
                case FETCH -> untouched ? Kind.DOWNLOADED : Kind.CONFLICT;
                case FETCH_FOLDER -> Kind.DOWNLOADED;
                case YIELD -> Kind.CONFLICT;
                case DELETE_REMOTE -> Kind.DELETED_REMOTE;
                case DELETE_LOCAL -> Kind.DELETED_LOCAL;
                case NOTHING, REPORT, FORGET, RECORD_FOLDER, SEND_ATTRIBUTES -> null;
            };
            Optional<String> source = kind == Kind.UPLOADED ? source(job) : Optional.empty();
            return Optional.ofNullable(source.isPresent() ? Kind.COPIED : kind)
                    .map(what -> new SyncEvent(what, job.name(), source.orElse(""), job.length(), ""));
        } catch (IOException e) {
            return Optional.of(SyncEvent.of(Kind.PROBLEM, job.name(), LocalFolder.reason(e)));
        }
    }

    private boolean isFollowed(Records.Rename rename) {
        return records.get(rename.from()).remote().isEmpty() && folder.look(rename.from()) instanceof Local.File
                && planner.decide(rename.to()).action() == Action.FETCH && folder.look(rename.to()) instanceof Local.Absent;
    }

    private boolean hasAgreedBytes(Job job) throws IOException {
        FileFingerprint fingerprint = job.fingerprint().orElseThrow();
        return job.entry().agreesWith(fingerprint)
                || (job.entry().mayAgreeWith(fingerprint) && sha256(job).equals(job.entry().base().orElseThrow().sha256()));
    }

    /** The old name of a renamed file. */
    private Optional<String> source(Job job) throws IOException {
        if (job.length() == 0 || first) {
            return Optional.empty();
        }
        return records.withContent(sha256(job), job.fingerprint().orElseThrow().modified()).stream().map(Entry::name)
                .filter(name -> folder.look(name) instanceof Local.Absent).findFirst();
    }

    private String sha256(Job job) throws IOException {
        try (FileChannel file = folder.open(job.name())) {
            return LocalFolder.sha256(file);
        }
    }
}
