package io.lazuli.host.program;

import io.lazuli.host.StartFailure;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.volume.InstanceVolumes;
import io.lazuli.packing.ApplicationLayer;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the volumes of one run where its program expects them. A bind mount exists only in the run's namespace, and a sweep
 * follows no link. So removing the working directory never reaches a volume. For one thread; blocks.
 */
final class VolumeMounts {

    private final RunFiles files;
    private final Optional<Sandbox> sandbox;
    /** As the program sees them, with the package's links resolved. */
    private final Map<VolumeMount, Path> points = new LinkedHashMap<>();
    /** A sandbox also shows the volumes of the package below {@code /app}, as an image does, where nothing else is. */
    private final Map<VolumeMount, Path> aliases = new HashMap<>();
    /** The targets of the links that stand for mounts. */
    private final Map<VolumeMount, Path> links = new LinkedHashMap<>();

    /** It changes nothing yet. @throws StartFailure if a path cannot be mounted */
    VolumeMounts(List<VolumeMount> mounts, RunFiles files, Optional<Sandbox> sandbox) throws IOException {
        this.files = files;
        this.sandbox = sandbox;
        for (VolumeMount mount : mounts) {
            Path point = mount.isInPackage() ? inPackage(mount) : outsidePackage(mount);
            if (!mount.isInPackage()) {
                sandbox.orElseThrow(() -> refusal(mount, "only a sandbox has paths outside the package")).mountProblem(point)
                        .ifPresent(problem -> {
                            throw refusal(mount, problem);
                        });
            }
            if ((sandbox.isPresent() || files.overlay().isPresent()) && !fitsCommandLine(point)) {
                throw refusal(mount, "this name needs a node with a UTF-8 locale, such as LANG=C.UTF-8");
            }
            if (mount.readOnly() && sandbox.isEmpty() && files.overlay().isEmpty()) {
                throw refusal(mount, "this program has no mount namespace, so nothing keeps it from writing; turn on the"
                        + " project's sandbox, or leave out 'read-only'");
            }
            points.forEach((other, taken) -> {
                if (point.startsWith(taken) || taken.startsWith(point)) {
                    throw refusal(mount, "it overlaps volume '" + other.name() + "'");
                }
            });
            points.put(mount, point);
        }
        for (VolumeMount mount : mounts) {
            if (sandbox.isPresent() && mount.isInPackage()) {
                Path alias = PackageFiles.resolve(Path.of(ApplicationLayer.DIRECTORY), mount.path());
                if (fitsCommandLine(alias) && sandbox.get().mountProblem(alias).isEmpty() && Stream
                        .concat(points.values().stream(), Stream.of(files.directory().toRealPath(), files.directory()))
                        .noneMatch(taken -> alias.startsWith(taken) || taken.startsWith(alias))) {
                    aliases.put(mount, alias);
                }
            }
        }
    }

    static Path outsidePackage(VolumeMount mount) {
        return PackageFiles.resolve(Sandbox.HOME, mount.path().replaceFirst("^~/", "")).normalize();
    }

    /** The JDK encodes a command line for the node's locale, and would silently name another directory. */
    private static boolean fitsCommandLine(Path path) {
        try {
            return Path.of(path.toString()).equals(path);
        } catch (InvalidPathException unmappable) {
            return false;
        }
    }

    private Path inPackage(VolumeMount mount) throws IOException {
        Path top = files.content().toRealPath();
        Path wanted = PackageFiles.resolve(top, mount.path()).normalize();
        Path existing = wanted;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing)) {
            throw refusal(mount, "'" + top.relativize(existing) + "' in the package is not a directory; let the program"
                    + " keep its files in a directory, and make that the volume");
        }
        Path real = existing.toRealPath().resolve(existing.relativize(wanted));
        if (!real.startsWith(top) || real.equals(top)) {
            throw refusal(mount, "it does not lead to a directory inside the package");
        }
        return files.directory().resolve(top.relativize(real));
    }

    /** Returns the run's files with its volumes. */
    RunFiles mount(InstanceVolumes.Attachment attachment) throws IOException {
        List<Overlay.Bind> binds = new ArrayList<>();
        Map<Path, Path> seen = new HashMap<>();
        for (VolumeMount mount : points.keySet()) {
            Path point = points.get(mount);
            Path volume = attachment.directoryOf(mount).toRealPath();
            seen.put(point, volume);
            seen.put(pathOf(mount), volume);
            if (mount.isInPackage()) {
                WorkDirectories.remove(point);
                Files.createDirectories(point.getParent());
            }
            if (sandbox.isPresent()) {
                sandbox.get().mount(mount.isInPackage() ? Files.createDirectory(point).toRealPath() : point, volume,
                        mount.readOnly());
            } else if (files.overlay().isPresent()) {
                binds.add(new Overlay.Bind(volume, Files.createDirectory(point), mount.readOnly()));
            } else {
                Files.createSymbolicLink(point, volume);
                links.put(mount, volume);
            }
            if (aliases.containsKey(mount)) {
                sandbox.orElseThrow().mount(aliases.get(mount), volume, mount.readOnly());
                seen.put(aliases.get(mount), volume);
            }
        }
        return new RunFiles(files.directory(), files.folder(), files.overlay().map(overlay -> overlay.with(binds)), seen);
    }

    static String variableOf(VolumeMount mount) {
        return "LAZULI_VOLUME_" + mount.name().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    Map<String, String> variables() {
        return points.keySet().stream().collect(Collectors.toMap(
                VolumeMounts::variableOf,
                mount -> mount.isInPackage() ? files.directory() + "/" + mount.path() : outsidePackage(mount).toString()));
    }

    /** Why the run must not go on: what it writes in the place of a link would be lost. */
    Optional<String> problem() {
        return links.keySet().stream().filter(mount -> !isLinked(mount)).findFirst().map(mount ->
                "the program has removed or replaced '" + mount.path() + "', the link to volume '" + mount.name()
                        + "'; let it change only what is inside, or put the volume at the directory above");
    }

    /** After the run, so that no new volume takes over a link to another. */
    void unlink() throws IOException {
        for (VolumeMount mount : links.keySet()) {
            if (isLinked(mount)) {
                Files.delete(points.get(mount));
            }
        }
    }

    private boolean isLinked(VolumeMount mount) {
        try {
            return Files.readSymbolicLink(points.get(mount)).equals(links.get(mount));
        } catch (IOException noLink) {
            return false;
        }
    }

    private Path pathOf(VolumeMount mount) {
        return mount.isInPackage() ? PackageFiles.resolve(files.directory(), mount.path()) : outsidePackage(mount);
    }

    private static StartFailure refusal(VolumeMount mount, String why) {
        return new StartFailure(
                StartFailure.Kind.LASTING, "volume '" + mount.name() + "' cannot be mounted at '" + mount.path() + "': " + why);
    }
}
