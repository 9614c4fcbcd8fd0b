package io.lazuli.volume.snapshot;

import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileClock;
import io.lazuli.volume.snapshot.linux.FileSystemKind;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Reads the unread files of a tree, and decides whether their stamps vouch for what it has read. */
final class FileReader {

    private final LiveTree tree;
    private final Predicate<Inode> mayBeMapped;
    private final BlockMapWriter maps;
    private final BooleanSupplier mustStop;

    /** @param mayBeMapped as of the pause that has noted the files */
    FileReader(LiveTree tree, Predicate<Inode> mayBeMapped, BlockMapWriter maps, BooleanSupplier mustStop) {
        this.tree = tree;
        this.mayBeMapped = mayBeMapped;
        this.maps = maps;
        this.mustStop = mustStop;
    }

    /** Whether the unread files still have their content. It stores nothing, and needs no pause. */
    static boolean areUnchanged(LiveTree tree, Chunk.Source source) throws IOException {
        Chunk.Sink difference = (unplaced, bytes, offset) -> {
            tree.hasChanged = true;
            return unplaced;
        };
        FileReader reader =
                new FileReader(tree, file -> true, new BlockMapWriter(source, difference, difference), () -> tree.hasChanged);
        new Scan(tree, false).visitUnread((parent, name, file) -> {
            Chunk known = file.content;
            reader.read(parent, name, file, false);
            if (!Objects.equals(known, file.content)) {
                file.content = known;
                file.doubtContent();
                tree.hasChanged = true;
            }
        });
        return !tree.hasChanged && tree.unreadFiles().stream().allMatch(file -> file.isDone && file.trust == Inode.Trust.NOTED);
    }

    void readAhead() throws IOException {
        new Scan(tree, false).visitUnread((parent, name, file) -> read(parent, name, file, false));
    }

    /** Returns whether it has read all. */
    @SuppressWarnings("try")
    boolean readPaused(VolumeWriter.Pause pause) throws IOException {
        List<Inode> relocked = new ArrayList<>();
        new Scan(tree, true).visitUnread((parent, name, file) -> {
            try (Unlocked unlocked = Unlocked.ifNeeded(tree, parent, name, file, Modes.OWNER_READ)) {
                read(parent, name, file, true);
                if (unlocked != null && file.trust == Inode.Trust.READ) {
                    relocked.add(file);
                }
            }
        });
        if (!relocked.isEmpty()) {
            long nowNanos = FileClock.awaitTick();
            if (pause.hasHeld()) {
                relocked.stream().filter(file -> file.isDone && FileClock.isSettled(file.ctimeNanos, nowNanos))
                        .forEach(file -> file.trust = Inode.Trust.READ);
            }
        }
        return tree.unreadFiles().stream().allMatch(file -> file.isDone);
    }

    private void read(Descriptor parent, byte[] name, Inode file, boolean isPaused) throws IOException {
        if (mustStop.getAsBoolean()) {
            return;
        }
        try (Descriptor opened = parent.openToRead(name)) {
            if (!file.is(opened.stat())) {
                return;
            }
            boolean showsStores = !mayBeMapped.test(file);
            if (!showsStores && !isPaused && tree.kind == FileSystemKind.WRITE_PROTECTING) {
                opened.syncData();
                showsStores = true;
            }
            BlockMapWriter.Result result = maps.write(inputOf(opened), file.lengthBytes, file.content);
            file.content = result.map();
            file.isDone = result.isWhole();
            if (result.isWhole() && showsStores && file.trust == Inode.Trust.NOTED) {
                file.trust = Inode.Trust.READ;
            }
        }
    }

    private BlockMapWriter.Input inputOf(Descriptor file) {
        return new BlockMapWriter.Input() {
            @Override
            public boolean read(long position, byte[] bytes, int lengthBytes) throws IOException {
                return !mustStop.getAsBoolean() && file.readFully(position, bytes, lengthBytes);
            }

            @Override
            public boolean isHole(long position, long lengthBytes) {
                return file.isHole(position, lengthBytes);
            }
        };
    }
}
