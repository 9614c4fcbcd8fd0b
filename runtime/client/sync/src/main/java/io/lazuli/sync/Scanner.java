package io.lazuli.sync;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Decides about every name below a folder: those on the disk, then those that only the records have. It keeps no list. */
final class Scanner {

    private final LocalFolder folder;
    private final Records records;
    private final SyncQueue queue;
    private final Planner planner;
    private final MountPoints mounts;
    private final Consumer<String> beforeListing;
    private Consumer<Job> decided = job -> {};
    private long met;

    /** @param beforeListing is told each folder, with its slash */
    Scanner(LocalFolder folder, Database database, Planner planner, MountPoints mounts, Consumer<String> beforeListing) {
        this.folder = folder;
        this.records = new Records(database);
        this.queue = new SyncQueue(database);
        this.planner = planner;
        this.mounts = mounts;
        this.beforeListing = beforeListing;
    }

    /** The name, what is below it, and the folder above it. The empty name is everything. */
    void scan(String name, Consumer<Job> receiver) throws IOException {
        decided = receiver;
        String prefix = name.isEmpty() ? "" : name + "/";
        Job job = name.isEmpty() ? null : planner.decide(name);
        boolean isFolder = job == null || job.local() instanceof Local.Folder;
        if (job != null) {
            decided.accept(job);
            if (job.local() instanceof Local.Absent) {
                decideParent(name);
            }
        }
        queue.removeReports(prefix);
        long known = records.count(prefix);
        met = 0;
        if (isFolder && (job == null || !planner.isIgnored(name, true))) {
            mounts.refresh();
            walk(prefix);
        }
        if (met == known) {
            return;
        }
        Map<Path, Set<String>> listings = new HashMap<>();
        for (List<String> page = records.page(prefix, Optional.empty()); !page.isEmpty();
                page = records.page(prefix, Optional.of(page.getLast()))) {
            for (String each : page) {
                decided.accept(planner.decide(records.get(each), folder.look(each, path -> isListed(path, listings))));
            }
        }
    }

    /** Where case is ignored, each look needs the listings of its folders. Names come in order, so only those above one stay. */
    private static boolean isListed(Path path, Map<Path, Set<String>> listings) {
        if (!listings.containsKey(path.getParent())) {
            listings.keySet().removeIf(other -> !path.startsWith(other) && !other.startsWith(path));
        }
        return listings.computeIfAbsent(path.getParent(), LocalFolder::namesIn).contains(path.getFileName().toString());
    }

    /** A folder needs a marker when it has become empty. */
    private void decideParent(String name) {
        if (!SyncPaths.parent(name).isEmpty()) {
            decided.accept(planner.decide(SyncPaths.parent(name)));
        }
    }

    private void walk(String prefix) throws IOException {
        beforeListing.accept(prefix);
        mounts.note(prefix);
        boolean empty = true;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder.path(prefix))) {
            for (Path path : entries) {
                empty = false;
                visit(prefix, path);
            }
        } catch (IOException | DirectoryIteratorException e) {
            Exception cause = e instanceof DirectoryIteratorException wrapper ? wrapper.getCause() : e;
            if (prefix.isEmpty()) {
                throw new IOException("cannot read " + folder.path("") + ": " + LocalFolder.reason(cause), cause);
            }
            if (!(cause instanceof NoSuchFileException || cause instanceof NotDirectoryException)) {
                planner.report(prefix, LocalFolder.reason(cause));
            }
            return;
        }
        if (!prefix.isEmpty()) {
            meet(prefix, new Local.Folder(empty));
        }
    }

    private void visit(String prefix, Path path) throws IOException {
        String fileName = path.getFileName().toString();
        String name = prefix + fileName;
        if (fileName.equals(StateFolder.NAME)) {
            return;
        }
        Optional<String> flaw = LocalFolder.flaw(fileName)
                .or(() -> LocalFolder.isDecodable(path) ? Optional.empty() : Optional.of("the name is not valid UTF-8"));
        if (flaw.isPresent()) {
            if (!planner.isIgnored(name, false)) {
                planner.report(name, flaw.get());
            }
            return;
        }
        Local local = folder.stat(path);
        meet(name, local);
        if (local instanceof Local.Folder && !planner.isIgnored(name, true)) {
            walk(name + "/");
        }
    }

    private void meet(String name, Local local) {
        Entry entry = records.get(name);
        met += entry.isKnown() ? 1 : 0;
        decided.accept(planner.decide(entry, local));
    }
}
