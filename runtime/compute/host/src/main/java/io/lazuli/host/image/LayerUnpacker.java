package io.lazuli.host.image;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.kernel.ids.SystemTool;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Unpacks one layer. The JVM cannot make files of other ids, so GNU tar does that. It gets a new archive that has only what a
 * {@link LayerTree} gives, and runs in a sandbox that has nothing but the directory and the machine's programs. Blocks.
 */
final class LayerUnpacker {

    private static final List<String> SANDBOX = List.of("--die-with-parent", "--new-session", "--unshare-net", "--unshare-ipc",
            "--cap-drop", "ALL", "--cap-add", "CAP_CHOWN", "--cap-add", "CAP_FOWNER", "--cap-add", "CAP_FSETID",
            "--cap-add", "CAP_DAC_OVERRIDE", "--unshare-pid", "--as-pid-1");
    private static final List<String> PROGRAM_DIRECTORIES = List.of("/usr", "/bin", "/lib", "/lib64", "/nix/store");
    /** Without {@code --absolute-names} tar would put off links until its end, and change the times of their directories. */
    private static final List<String> EXTRACT = List.of("--extract", "--file=-", "--numeric-owner",
            "--same-owner", "--same-permissions", "--absolute-names", "--ignore-zeros", "--warning=no-timestamp", "--xattrs",
            "--xattrs-include=user.overlay.opaque");
    private static final int NOBODY = 65_534;
    private static final int MODE_BITS = 07777;
    private static final int BLOCK_BYTES = 4_096;
    private static final int BUFFER_BYTES = 64 << 10;

    private final LayerReader reader;
    private final TarArchiveOutputStream archive;
    private final IdSpace ids;
    private final LayerBudget budget;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private LayerUnpacker(LayerReader reader, OutputStream toTar, IdSpace ids, LayerBudget budget) {
        this.reader = reader;
        this.archive = new TarArchiveOutputStream(toTar, StandardCharsets.ISO_8859_1.name());
        this.ids = ids;
        this.budget = budget;
        archive.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        archive.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_STAR);
    }

    /**
     * It must be called by a platform thread, with which the sandbox ends.
     *
     * @param directory is empty, and keeps its owner and mode
     * @return whether the layer hides all below it
     */
    static boolean unpack(Path blob, Path directory, IdSpace ids, LayerBudget budget) throws IOException {
        try (InputStream in = Files.newInputStream(blob); LayerReader reader = LayerReader.of(in);
                SystemTool tar = new SystemTool(command(directory, ids), LayerBudget.TIMEOUT)) {
            Pipe toTar = new Pipe(tar.process().getOutputStream());
            try {
                boolean hidesAll = new LayerUnpacker(reader, toTar, ids, budget).copyEntries();
                tar.finish();
                // An attribute that cannot be set is only a warning to tar.
                if (tar.complaint().isPresent()) {
                    throw new IOException(tar.complaint().orElseThrow());
                }
                return hidesAll;
            } catch (IOException e) {
                if (toTar.broken) {
                    // Its complaint says more than a broken pipe.
                    tar.finish();
                }
                throw e;
            } catch (RuntimeException e) {
                throw new IOException("it is no valid tar archive", e);
            }
        }
    }

    private static List<String> command(Path directory, IdSpace ids) throws IOException {
        List<String> command = new ArrayList<>(ids.enter());
        command.add(SystemTool.require("bwrap", "bubblewrap"));
        command.addAll(SANDBOX);
        PROGRAM_DIRECTORIES.forEach(shown -> command.addAll(List.of("--ro-bind-try", shown, shown)));
        command.addAll(List.of("--bind", directory.toString(), "/layer", "--chdir", "/layer", "--remount-ro", "/", "--",
                Path.of(SystemTool.require("tar", "tar")).toRealPath().toString()));
        command.addAll(EXTRACT);
        return command;
    }

    private boolean copyEntries() throws IOException {
        LayerTree tree = new LayerTree(this::write);
        for (Optional<LayerEntry> entry = reader.next(); entry.isPresent(); entry = reader.next()) {
            budget.expect(entry.get().sizeBytes());
            tree.add(entry.get());
            copyContent(OutputStream.nullOutputStream());
        }
        boolean hidesAll = tree.finish();
        archive.finish();
        return hidesAll;
    }

    private void write(LayerEntry entry) throws IOException {
        budget.spend(BLOCK_BYTES);
        TarArchiveEntry header = new TarArchiveEntry(entry.name(), flagOf(entry.kind()));
        header.setLinkName(entry.target());
        header.setSize(entry.sizeBytes());
        header.setMode(entry.attributes().mode() & MODE_BITS);
        header.setIds(inside(entry.attributes().uid()), inside(entry.attributes().gid()));
        header.setLastModifiedTime(
                FileTime.from(Math.clamp(entry.attributes().modifiedSeconds(), 0, TarConstants.MAXSIZE), TimeUnit.SECONDS));
        if (entry.kind() == LayerEntry.Kind.OPAQUE_DIRECTORY) {
            header.addPaxHeader("SCHILY.xattr.user.overlay.opaque", "y");
        }
        archive.putArchiveEntry(header);
        if (entry.kind() == LayerEntry.Kind.FILE) {
            copyContent(archive);
        }
        archive.closeArchiveEntry();
    }

    private void copyContent(OutputStream target) throws IOException {
        for (int count = reader.read(buffer); count > 0; count = reader.read(buffer)) {
            budget.spend(count);
            target.write(buffer, 0, count);
        }
    }

    /** Archives from a developer's machine often have ids beyond those of an image. */
    private int inside(long imageId) {
        return ids.inside(imageId >= 0 && imageId < IdSpace.IMAGE_IDS ? (int) imageId : NOBODY);
    }

    /** A whiteout is the character device 0:0, which needs no privilege. */
    private static byte flagOf(LayerEntry.Kind kind) {
        return switch (kind) {
            case FILE -> TarConstants.LF_NORMAL;
            case DIRECTORY, OPAQUE_DIRECTORY -> TarConstants.LF_DIR;
            case SYMBOLIC_LINK -> TarConstants.LF_SYMLINK;
            case HARD_LINK -> TarConstants.LF_LINK;
            case PIPE -> TarConstants.LF_FIFO;
            case WHITEOUT -> TarConstants.LF_CHR;
            case DEVICE -> throw new IllegalArgumentException("devices are not unpacked");
        };
    }

    /** Notes whether tar has stopped reading. */
    private static final class Pipe extends FilterOutputStream {

        private boolean broken;

        Pipe(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            try {
                out.write(bytes, offset, count);
            } catch (IOException e) {
                broken = true;
                throw e;
            }
        }

        /** {@link SystemTool#finish} flushes, and reports a failure. */
        @Override
        public void flush() {}
    }
}
