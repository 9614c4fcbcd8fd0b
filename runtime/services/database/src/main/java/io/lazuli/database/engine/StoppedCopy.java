package io.lazuli.database.engine;

import io.lazuli.database.model.DatabaseException;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.WalPosition;
import io.lazuli.kernel.files.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The directory of a copy whose node does not run. It is only read. */
public final class StoppedCopy {

    private static final String PID_FILE = "postmaster.pid";

    private final CopyFiles files;

    public StoppedCopy(Path directory) {
        files = new CopyFiles(directory, () -> {
            throw new IOException(directory + " is only read");
        });
    }

    /** The process id of a server that has outlived its node. In a copied directory the file names another directory. */
    public Optional<Long> orphan() throws IOException {
        Path file = files.data.resolve(PID_FILE);
        List<String> lines = Files.exists(file)
                ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList() : List.of();
        if (lines.size() < 2 || !lines.get(0).matches("[0-9]{1,10}") || !new File(lines.get(1)).exists()
                || !Files.isSameFile(Path.of(lines.get(1)), files.data)) {
            return Optional.empty();
        }
        return ProcessHandle.of(Long.parseLong(lines.get(0)))
                .filter(process -> process.info().commandLine().orElse("").contains("postgres")).map(ProcessHandle::pid);
    }

    /** See {@link Server#isForeign}. */
    public boolean isForeign() {
        return files.isForeign();
    }

    /**
     * How far a server would replay its WAL.
     *
     * @throws IOException if no server could serve from these files
     * @throws DatabaseException if this machine lacks their version of PostgreSQL
     */
    public WalPosition end(Installations installations) throws IOException, InterruptedException {
        if (!CopyFiles.hasData(files.directory)) {
            throw new IOException("it is empty, or was being copied or rewound");
        }
        if (files.password().isEmpty()) {
            throw new IOException(files.passwordFile + " is empty");
        }
        ControlData control = control(installations);
        History history = new Timelines(files, control.timeline()).reached();
        long lsn = control.checkpoint().lsn();
        // A timeline's first file repeats the start of that segment, and may be the only one that is left of it.
        WalPosition open = new WalPosition(history.timeline(), Long.MAX_VALUE);
        for (WalPosition limit : Stream.concat(history.switchPoints().stream(), Stream.of(open)).toList()) {
            try (WalReader wal = new WalReader(files.wal, limit.timeline())) {
                lsn = Math.max(lsn, Math.min(limit.lsn(), wal.end(lsn)));
            }
        }
        if (lsn == control.checkpoint().lsn() || lsn < control.minRecovery().lsn()) {
            throw new IOException("the WAL that makes its data consistent is damaged or missing");
        }
        return history.positionAt(lsn);
    }

    private ControlData control(Installations installations) throws IOException, InterruptedException {
        Path versionFile = files.data.resolve("PG_VERSION");
        String text = Files.readString(versionFile, StandardCharsets.ISO_8859_1).strip();
        if (!text.matches("[0-9]{2}")) {
            throw new IOException(versionFile + " is damaged");
        }
        int version = Integer.parseInt(text);
        Path program = installations.program(version, "pg_controldata").orElseThrow(() -> new DatabaseException(
                DatabaseException.Reason.NO_ENGINE, "cannot read " + files.directory + ": " + installations.missing(version)));
        List<String> lines = new CopyOnWriteArrayList<>();
        Child.run(List.of(program.toString(), "-D", files.data.toString()), lines::add);
        return ControlData.parse(lines);
    }

    /** Copies what a server needs, and syncs it. Links are followed, so that the new server never writes to an old disk. */
    public void copyTo(Path directory) throws IOException {
        DurableFiles.createPrivateDirectory(directory);
        for (Path part : List.of(files.passwordFile, files.data)) {
            copy(part, directory.resolve(part.getFileName()));
        }
        DurableFiles.sync(directory);
    }

    private static void copy(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            DurableFiles.createPrivateDirectory(to);
            for (Path child : DurableFiles.list(from)) {
                if (!child.endsWith(PID_FILE)) {
                    copy(child, to.resolve(child.getFileName()));
                }
            }
        } else {
            Files.setPosixFilePermissions(Files.copy(from, to), PosixFilePermissions.fromString("rw-------"));
        }
        DurableFiles.sync(to);
    }
}
