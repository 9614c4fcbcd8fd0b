package io.lazuli.host.program;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Keeps the files of a stopped run until the new volumes of its successor have taken them over, also across a restart of the
 * node. Any thread; blocks.
 *
 * <pre>
 * host/takeovers/DEPLOYMENT.ROLE.INDEX.PROJECT.TENURE.CREATED/
 *     work           the working directory
 *     tree           a link to the lower layer, if that was an overlay
 *     home           the home of its sandbox
 *     volume-NAME    an empty file for each volume that has yet to take its files
 * </pre>
 */
final class Takeovers {

    /** For files that no volume has taken. */
    static final Duration RETENTION = Duration.ofDays(7);

    private static final String WORK = "work";
    private static final String TREE = "tree";
    private static final String HOME = "home";
    private static final String VOLUME = "volume-";

    private final Path root;

    Takeovers(Path root) {
        this.root = root;
    }

    /**
     * Moves the files of a run whose processes have ended. Earlier files that still wait for one of these volumes win, because
     * their update was undone, and this run began without them.
     */
    synchronized void keep(InstanceSpec spec, List<VolumeMount> mounts, RunFiles files, Optional<Path> home, InstanceLog log)
            throws IOException {
        Path kept = directoryOf(spec);
        boolean earlierWins = Files.isDirectory(kept.resolve(WORK)) && mounts.stream()
                .map(mount -> kept.resolve(VOLUME + mount.name()).toFile()).anyMatch(note -> note.exists() && note.length() == 0);
        if (Files.exists(kept) && !earlierWins) {
            log.write("WARNING", "no volume has taken the files of an earlier run" + setAside(kept));
        }
        DurableFiles.createDirectories(kept);
        Path to = earlierWins ? newAside(kept) : kept;
        if (files.overlay().isPresent()) {
            Files.createSymbolicLink(to.resolve(TREE), files.content());
        }
        for (VolumeMount mount : mounts) {
            Files.writeString(kept.resolve(VOLUME + mount.name()), "");
        }
        move(files.directory(), to.resolve(WORK));
        if (home.isPresent()) {
            move(home.get(), to.resolve(HOME));
        }
        DurableFiles.sync(to);
        if (earlierWins) {
            // Their retention begins again, so that no sweep removes them during this update.
            Files.setLastModifiedTime(kept, Files.getLastModifiedTime(to));
            log.write("WARNING", "the new volumes take the files from before an undone update, not those of this run"
                    + textOfAside(to));
        } else {
            log.write("INFO", "the files of this run wait for its new volumes in host/takeovers/" + kept.getFileName());
        }
    }

    /** Returns false if no files wait for this volume. */
    boolean seed(InstanceSpec spec, VolumeMount mount, Path volume, BooleanSupplier cancelled) throws IOException {
        Path kept = directoryOf(spec);
        Path top = topOf(kept, mount);
        Optional<String> path = pathOf(mount);
        if (!Files.exists(kept.resolve(VOLUME + mount.name())) || !Files.isDirectory(top) || path.isEmpty()) {
            return false;
        }
        Optional<Overlay> overlay = !mount.isInPackage() || !Files.isSymbolicLink(kept.resolve(TREE)) ? Optional.empty()
                : Optional.of(new Overlay(kept.resolve(TREE), top, Files.createTempDirectory(kept, "overlay")));
        return SeedCopy.copy(top, overlay, path.get(), volume, cancelled);
    }

    /** False if the run has left something at the path that {@link #seed} cannot take, such as a link to another place. */
    boolean hasNothingAt(InstanceSpec spec, VolumeMount mount) {
        Path reached = topOf(directoryOf(spec), mount);
        for (String name : pathOf(mount).map(path -> List.of(path.split("/"))).orElse(List.of())) {
            reached = PackageFiles.resolve(reached, name);
            if (!Files.isDirectory(reached, LinkOption.NOFOLLOW_LINKS)) {
                return Files.notExists(reached, LinkOption.NOFOLLOW_LINKS);
            }
        }
        return true;
    }

    private static Path topOf(Path kept, VolumeMount mount) {
        return kept.resolve(mount.isInPackage() ? WORK : HOME);
    }

    /** Below {@link #topOf}. It is empty where a sandbox cannot write. */
    private static Optional<String> pathOf(VolumeMount mount) {
        return mount.isInPackage() ? Optional.of(mount.path()) : Optional.of(VolumeMounts.outsidePackage(mount))
                .filter(path -> path.startsWith(Sandbox.HOME)).map(path -> Sandbox.HOME.relativize(path).toString());
    }

    /** Notes that a volume was new and is filled. The files stay, because the node may die before it has recorded the volume. */
    synchronized void noteSeeded(InstanceSpec spec, VolumeMount mount) throws IOException {
        Path note = directoryOf(spec).resolve(VOLUME + mount.name());
        if (Files.exists(note)) {
            Files.writeString(note, "seeded");
        }
    }

    /** The volumes of this run exist now, and need no seed any more. */
    synchronized void finish(InstanceSpec spec, InstanceLog log) throws IOException {
        Path kept = directoryOf(spec);
        List<String> wanted = DurableFiles.listIfPresent(kept).stream().map(entry -> entry.getFileName().toString())
                .filter(name -> name.startsWith(VOLUME)).map(name -> name.substring(VOLUME.length())).toList();
        if (wanted.isEmpty() || !spec.options().volumes().mounts().stream().map(VolumeMount::name).toList().containsAll(wanted)) {
            return;
        }
        List<String> unused = wanted.stream().filter(name -> kept.resolve(VOLUME + name).toFile().length() == 0).toList();
        if (unused.isEmpty()) {
            WorkDirectories.remove(kept);
        } else {
            log.write("WARNING", "volume '" + String.join("', '", unused)
                    + "' exists already, or its path was no directory. So it does not take over the files of the previous run"
                    + setAside(kept));
        }
    }

    /** Removes what is too old. */
    synchronized void sweep(long nowMillis) throws IOException {
        for (Path kept : DurableFiles.listIfPresent(root)) {
            if (nowMillis - Files.getLastModifiedTime(kept).toMillis() > RETENTION.toMillis()) {
                WorkDirectories.remove(kept);
            }
        }
    }

    /** The digests of the packages whose trees are lower layers. */
    synchronized Set<String> packages() throws IOException {
        Set<String> digests = new HashSet<>();
        for (Path kept : DurableFiles.listIfPresent(root)) {
            if (Files.isSymbolicLink(kept.resolve(TREE))) {
                digests.add(Files.readSymbolicLink(kept.resolve(TREE)).getFileName().toString().split("\\.", 2)[0]);
            }
        }
        return digests;
    }

    /** It is the same for an instance, its successors and their jobs, and for nobody else. */
    Path directoryOf(InstanceSpec spec) {
        InstanceKey key = spec.volumeOwner();
        return root.resolve(key.deployment() + "." + key.role() + "." + key.index() + "." + spec.tenancy().project() + "."
                + spec.tenure() + "." + spec.deploymentCreatedAtMillis());
    }

    /** Returns the end of a sentence that names the new place. */
    private String setAside(Path kept) throws IOException {
        Path aside = newAside(kept);
        Files.move(kept, aside, StandardCopyOption.ATOMIC_MOVE);
        return textOfAside(aside);
    }

    private Path newAside(Path kept) throws IOException {
        return Files.createTempDirectory(root, kept.getFileName() + ".unused-");
    }

    private static String textOfAside(Path aside) {
        return "; the node keeps them for " + RETENTION.toDays() + " days in host/takeovers/" + aside.getFileName();
    }

    private static void move(Path directory, Path to) throws IOException {
        if (WorkDirectories.unlock(directory)) {
            Files.move(directory, to, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
