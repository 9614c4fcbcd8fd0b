package io.lazuli.host.program;

import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.packages.PackageFiles;
import io.lazuli.host.packages.PackageTrees;
import io.lazuli.host.sandbox.Sandbox;
import io.lazuli.host.unsaved.WriteWatch;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.role.VolumeMount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each run on a node the files of its package, to change as it likes. A large folder is unpacked once, and a run gets an
 * {@link Overlay} of that tree, or else a copy. Any other package is unpacked for each run, which needs no namespace. Any thread.
 */
public final class ProgramFiles {

    /** A folder is large from this many entries on, or from this size of its package. */
    static final int LARGE_ENTRIES = 1_000;
    private static final long LARGE_BYTES = 64L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(ProgramFiles.class);
    /** Some file systems let an overlay be mounted, and then fail at the first change. */
    private static final String TRIAL = "echo >> old/file && rm -r old && mkdir old && [ ! -e old/file ] && echo works\n";
    private static final int MAX_COMPLAINT_BYTES = 300;

    private final PackageTrees trees;
    private final boolean mayOverlay;
    private final WriteWatch writes;
    /** What the last trial has found, in a sandbox and outside. An empty text means that overlays work. */
    private final Map<Boolean, String> problems = new ConcurrentHashMap<>();

    public ProgramFiles(PackageTrees trees, boolean mayOverlay) {
        this(trees, mayOverlay, WriteWatch.NONE);
    }

    public ProgramFiles(PackageTrees trees, boolean mayOverlay, WriteWatch writes) {
        this.writes = writes;
        this.trees = trees;
        this.mayOverlay = mayOverlay;
    }

    /** Blocks. @param directory of the run; it is empty */
    RunFiles provide(CodeSpec code, Path directory, Machine machine, BooleanSupplier cancelled)
            throws IOException, InvalidPackageException, InterruptedException {
        Path jar = code.jars().jar().toAbsolutePath();
        PackageFiles.Shape shape = PackageFiles.shapeOf(jar);
        // Outside a sandbox, only the mount namespace of an overlay can have a read-only volume.
        boolean needsMounts = code.grant().sandboxes().isEmpty()
                && code.options().volumes().mounts().stream().anyMatch(VolumeMount::readOnly);
        if (!shape.folder() || (!needsMounts && shape.entries() < LARGE_ENTRIES && shape.sizeBytes() < LARGE_BYTES)) {
            PackageFiles.unpack(jar, directory, cancelled);
            return new RunFiles(directory, shape.folder(), Optional.empty());
        }
        Path tree = trees.open(jar, cancelled);
        if (!mayOverlay || !machine.hasProc() || !overlaysWork(code, directory, machine)) {
            PackageFiles.copy(tree, directory, cancelled);
            return new RunFiles(directory, true, Optional.empty());
        }
        return new RunFiles(directory, true, Optional.of(new Overlay(tree, directory, holdBeside(directory, "overlay"))));
    }

    /** The package's files, which all runs share and none may change. Blocks. */
    Path treeOf(CodeSpec code, BooleanSupplier cancelled) throws IOException, InvalidPackageException, InterruptedException {
        return trees.open(code.jars().jar().toAbsolutePath(), cancelled);
    }

    public WriteWatch writes() {
        return writes;
    }

    /** A start in an overlay has failed, so the next one begins with a trial. */
    void doubtOverlays() {
        problems.clear();
    }

    /** A trial that has failed is repeated at the next start. It costs little beside a copy. */
    private boolean overlaysWork(CodeSpec code, Path directory, Machine machine) throws IOException {
        boolean sandboxed = code.grant().sandboxes().isPresent();
        if ("".equals(problems.get(sandboxed))) {
            return true;
        }
        Path trial = holdBeside(directory, "trial");
        String problem;
        try {
            problem = problemIn(trial, code, machine);
        } catch (IOException e) {
            problem = e.toString();
        } finally {
            WorkDirectories.letGo(trial);
        }
        if (problems.put(sandboxed, problem) == null && !problem.isEmpty()) {
            LOG.info("Each run of a large folder gets a copy, because this node cannot mount an overlay: {}", problem);
        }
        return problem.isEmpty();
    }

    private static String problemIn(Path trial, CodeSpec code, Machine machine) throws IOException {
        Files.createFile(Files.createDirectories(trial.resolve("tree/old")).resolve("file"));
        Overlay overlay = new Overlay(
                trial.resolve("tree"), Files.createDirectory(trial.resolve("run")), Files.createDirectory(trial.resolve("work")));
        try (Sandbox sandbox = code.openSandbox(RunIdentity.NONE.admit())) {
            if (sandbox != null) {
                sandbox.write(overlay.directory());
            }
            try (ProcessGroup group =
                    new ProcessGroup(machine, overlay.directory(), Optional.ofNullable(sandbox), Optional.of(overlay))) {
                group.run(TRIAL);
                String said = new String(group.output().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8).strip();
                return said.equals("works") ? "" : "a change of its files has failed. " + said;
            }
        }
    }

    /** It is named like the run's directory, so the disk watch counts it for the role. */
    private static Path holdBeside(Path directory, String purpose) throws IOException {
        Path beside = directory.resolveSibling(directory.getFileName() + "-" + purpose);
        WorkDirectories.hold(beside);
        try {
            return Files.createDirectory(beside);
        } catch (IOException e) {
            WorkDirectories.letGo(beside);
            throw e;
        }
    }
}
