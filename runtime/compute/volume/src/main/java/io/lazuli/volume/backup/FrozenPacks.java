package io.lazuli.volume.backup;

import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.Page;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.service.backup.ContainerItems;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.volume.snapshot.PackStore;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.store.ReadOnlyPacks;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The packs of one volume in a checkpoint, which keeps them even if they are collected meanwhile. It blocks. */
final class FrozenPacks implements ReadOnlyPacks {

    private final ContainerItems containers;
    private final FrozenRows rows;
    private final Item container;
    private final PackStore live;
    private volatile Map.Entry<String, byte[]> lastRead = Map.entry("", new byte[0]);

    FrozenPacks(ContainerItems containers, FrozenRows rows, Item container, PackStore live) {
        this.containers = containers;
        this.rows = rows;
        this.container = container;
        this.live = live;
    }

    /** A page of the packs that the snapshot needs. The first page fails if any of them is missing. */
    Page<Entry> entriesOf(SnapshotRoot root, String cursor) throws IOException {
        if (container.location().isEmpty()) {
            throw new SnapshotDamagedException("all its packs are missing");
        }
        Set<String> needed = new SnapshotReader(this, root).packs();
        if (cursor.isEmpty()) {
            Set<String> missing = new HashSet<>(needed);
            VolumeTransfer.all(next -> containers.entries(rows, container, next)).map(Entry::key).forEach(missing::remove);
            if (!missing.isEmpty()) {
                throw new SnapshotDamagedException("the pack " + missing.iterator().next() + " is missing");
            }
        }
        Page<Entry> page = containers.entries(rows, container, cursor);
        return new Page<>(page.values().stream().filter(entry -> needed.contains(entry.key())).toList(), page.next());
    }

    /** The checkpoint gives only whole packs, so it is asked only for those that are gone. */
    @Override
    public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
        try {
            return live.read(pack, offset, lengthBytes);
        } catch (SnapshotDamagedException gone) {
            Map.Entry<String, byte[]> whole = lastRead;
            if (!whole.getKey().equals(pack)) {
                whole = Map.entry(pack, containers.blob(rows, container, pack).orElseThrow(() -> gone).bytes());
                lastRead = whole;
            }
            if (offset + lengthBytes > whole.getValue().length) {
                throw gone;
            }
            return Arrays.copyOfRange(whole.getValue(), (int) offset, (int) offset + lengthBytes);
        }
    }
}
