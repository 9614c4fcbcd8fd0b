package io.lazuli.host.place;

import io.lazuli.host.WorkDirectories;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a node keeps under the name of a deployment: logs, and the current directory of its role hosts. All of it is of one
 * {@link InstanceSpec#tenure}, which the file {@code host/tenures/NAME} tells. Without that file it is 0. Blocks; any thread.
 */
public final class NameFiles {

    /** Of the whole JVM, because a node has several of these objects. */
    private static final Object CHANGING = new Object();

    private final Path instanceLogs;
    private final Path runLogs;
    private final Path work;
    private final Path takeovers;
    private final Path marks;
    private final Path buildCaches;
    private final WorkDirectories waste;

    /** @param data the node's data directory */
    public NameFiles(Path data) {
        this.instanceLogs = data.resolve("log/instances");
        this.runLogs = data.resolve("log/runs");
        this.work = data.resolve("host/work");
        this.takeovers = data.resolve("host/takeovers");
        this.marks = data.resolve("host/tenures");
        this.buildCaches = data.resolve(BuildCacheName.PARENT);
        this.waste = new WorkDirectories(data.resolve("host/instances"));
    }

    /** Before code of this tenure starts: deletes what another one has left. */
    public void claim(String name, long tenure) throws IOException {
        if (tenureOf(name) != tenure) {
            replace(name, tenure);
        }
    }

    private void replace(String name, long tenure) throws IOException {
        synchronized (CHANGING) {
            if (tenureOf(name) != tenure) {
                delete(name);
                DurableFiles.createDirectories(marks);
                DurableFiles.replace(marks.resolve(name), Long.toString(tenure));
            }
        }
    }

    /** Deletes what is from before this tenure. A late call does no harm. */
    public void purge(String name, long tenure) throws IOException {
        synchronized (CHANGING) {
            if (tenureOf(name) < tenure) {
                delete(name);
                Files.deleteIfExists(marks.resolve(name));
            }
            // A build comes before its deployment, so its cache names its tenure itself.
            for (Path cache : DurableFiles.listIfPresent(buildCaches)) {
                if (BuildCacheName.isBefore(cache, name, tenure)) {
                    discard(name, cache);
                }
            }
        }
    }

    /** A damaged mark belongs to no tenure. */
    public long tenureOf(String name) throws IOException {
        try {
            String mark = Files.readString(marks.resolve(InstanceKey.checkedName(name)), StandardCharsets.ISO_8859_1);
            return mark.matches("[0-9]{1,18}") ? Long.parseLong(mark) : -1;
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** All that have anything here. */
    public Set<String> names() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path directory : List.of(instanceLogs, runLogs, work, marks, buildCaches)) {
            DurableFiles.listIfPresent(directory).stream().map(NameFiles::nameOf).filter(InstanceKey::isName).forEach(names::add);
        }
        return names;
    }

    /** It is durable before the mark changes, so that no crash gives old files to a new tenure. */
    private void delete(String name) throws IOException {
        Path shared = work.resolve(name);
        if (WorkDirectories.isHeld(shared)) {
            throw new IOException("a role host of the former deployment '" + name + "' has not ended yet");
        }
        if (Files.exists(shared, LinkOption.NOFOLLOW_LINKS)) {
            discard(name, shared);
        }
        for (Path kept : DurableFiles.listIfPresent(takeovers)) {
            if (nameOf(kept).equals(name)) {
                discard(name, kept);
            }
        }
        DurableFiles.deleteTree(instanceLogs.resolve(name));
        for (Path ofJob : DurableFiles.listIfPresent(runLogs)) {
            if (nameOf(ofJob).equals(name)) {
                DurableFiles.deleteTree(ofJob);
            }
        }
        for (Path directory : List.of(work, instanceLogs, runLogs)) {
            if (Files.isDirectory(directory)) {
                DurableFiles.sync(directory);
            }
        }
    }

    /** What a role has made may resist deletion. That must not keep the next owner from starting. */
    private void discard(String name, Path directory) throws IOException {
        Path aside = waste.reserve(new InstanceKey("purged", name, 0));
        try {
            Files.createDirectories(aside.getParent());
            WorkDirectories.unlock(directory);
            Files.move(directory, aside);
        } finally {
            waste.release(aside);
        }
    }

    private static String nameOf(Path entry) {
        return entry.getFileName().toString().split("\\.", 2)[0];
    }
}
