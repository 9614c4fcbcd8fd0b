package io.lazuli.storage.store.local;

import static io.lazuli.kernel.files.DurableFiles.sync;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.files.StoredFiles;
import io.lazuli.storage.store.local.StoreDamage.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicas that are out of use, in directories {@code outdated-K}, {@code damaged-K} and {@code diverged-K-N}, each with a file
 * {@code reason}. Their groups find no replica here and add a new voter, which takes a majority of the others.
 * Any thread may use it.
 */
public final class SetAsideReplicas {

    public enum Cause {
        /** The store's directory is an older copy that was put back. */
        OUTDATED,
        /** The replica may have forgotten entries or votes. */
        DAMAGED,
        /** The replica has what its group lacks. Only a person deletes it. */
        DIVERGED
    }

    private static final Logger LOG = LoggerFactory.getLogger(SetAsideReplicas.class);
    private static final Pattern NAME = Pattern.compile("(outdated|damaged|diverged)-([0-9]{1,4})(-[0-9]+)?");
    private static final String REASON = "reason";

    private record Aside(int group, Cause cause) {}

    private final Path store;
    private final StoreDamage damage;
    private final Map<Path, Aside> byDirectory = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    SetAsideReplicas(Path store, StoreDamage damage) {
        this.store = store;
        this.damage = damage;
    }

    /** Finds those of former starts. */
    synchronized void find() throws IOException {
        for (Path kept : DurableFiles.list(store)) {
            Matcher name = NAME.matcher(kept.getFileName().toString());
            if (name.matches()) {
                Path reason = kept.resolve(REASON);
                add(kept, new Aside(Integer.parseInt(name.group(2)), Cause.valueOf(name.group(1).toUpperCase(Locale.ROOT))),
                        Files.exists(reason) ? StoredFiles.readText(reason).strip() : "the reason is not known");
            }
        }
    }

    /** The groups of which a replica is kept here for that cause. */
    public Set<Integer> groups(Cause cause) {
        return byDirectory.values().stream().filter(one -> one.cause() == cause).map(Aside::group).collect(Collectors.toSet());
    }

    /** The groups of which a replica is kept here until it is replaced. */
    public Set<Integer> awaitingSuccessor() {
        return byDirectory.values().stream()
                .filter(one -> one.cause() != Cause.DIVERGED).map(Aside::group).collect(Collectors.toSet());
    }

    public boolean isEmpty() {
        return byDirectory.isEmpty();
    }

    /** Calls {@code listener} after each change, on the thread that made it. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * A replica that was set aside before its successor had caught up stays, and the successor goes beside it.
     *
     * @param replica its directory; closed
     */
    synchronized void setAside(int group, Path replica, Cause cause, String reason) throws IOException {
        String name = cause.name().toLowerCase(Locale.ROOT) + "-" + group;
        Path aside = store.resolve(cause == Cause.DIVERGED ? name + "-1" : name);
        for (int number = 2; Files.exists(aside); number++) {
            aside = store.resolve(name + "-" + number);
        }
        LOG.warn("the replica of group {} is out of use, in {}: {}", group, aside, reason);
        Files.move(replica, aside, StandardCopyOption.ATOMIC_MOVE);
        sync(store);
        add(aside, new Aside(group, cause), reason);
        try {
            DurableFiles.replace(aside.resolve(REASON), reason + "\n");
        } catch (IOException e) {
            LOG.warn("why {} is out of use cannot be written down: {}", aside, e.toString());
        }
    }

    /** Deletes what awaits a successor in that group. */
    public synchronized void drop(int group) throws IOException {
        for (Map.Entry<Path, Aside> kept : byDirectory.entrySet()) {
            if (kept.getValue().group() == group && kept.getValue().cause() != Cause.DIVERGED) {
                LOG.info("{} is deleted: the group has sound copies without it", kept.getKey());
                DurableFiles.deleteTree(kept.getKey());
                damage.repaired();
            }
        }
        forgetDeleted();
    }

    /** A person may have deleted or moved one. */
    public synchronized void forgetDeleted() {
        for (Path directory : byDirectory.keySet()) {
            if (Files.notExists(directory)) {
                byDirectory.remove(directory);
                damage.set(directory.toString(), Optional.empty());
                listeners.forEach(Runnable::run);
            }
        }
    }

    private void add(Path directory, Aside aside, String reason) {
        byDirectory.put(directory, aside);
        if (aside.cause() != Cause.OUTDATED) {
            StoreDamage.Kind kind = aside.cause() == Cause.DAMAGED ? StoreDamage.Kind.SET_ASIDE : StoreDamage.Kind.DIVERGED;
            damage.set(directory.toString(),
                    Optional.of(new Finding(aside.group(), kind, reason + "; it is kept in " + directory)));
        }
        listeners.forEach(Runnable::run);
    }
}
