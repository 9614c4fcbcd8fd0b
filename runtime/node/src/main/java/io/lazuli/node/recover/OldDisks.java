package io.lazuli.node.recover;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The further disks that are left of one cloud, with or without their nodes' data directories. It changes no file. */
final class OldDisks {

    private final List<Path> nodes;
    /** The marker is empty if it is damaged. */
    private final Map<DiskDirectory, Optional<DiskMarker>> disks = new LinkedHashMap<>();
    private final Map<Path, DiskInventory> inventories = new LinkedHashMap<>();
    private final List<Path> chunkDirectories = new ArrayList<>();

    /** @throws RecoveryException if a node uses one of the disks, or they are of different clouds */
    OldDisks(List<Path> named, List<Path> nodes) throws IOException {
        this.nodes = nodes;
        for (Path node : nodes) {
            DiskInventory.read(node).ifPresent(inventory -> inventories.put(node, inventory));
        }
        for (Path path : named) {
            DiskDirectory disk = new DiskDirectory(path.toRealPath());
            if (disk.isOpen()) {
                throw new RecoveryException("a node uses the disk " + disk.root() + "; stop it first");
            }
            if (disks.put(disk, disk.marker()) == null) {
                chunkDirectories.addAll(disk.chunkDirectories());
            }
        }
        inventories.forEach((node, inventory) -> requireCloud(inventory.cloudId(), node));
        disks.forEach((disk, marker) -> marker.flatMap(DiskMarker::cloudId).ifPresent(id -> requireCloud(id, disk.root())));
    }

    /** Returns those of the paths that are further disks, also if their markers are lost. */
    static List<Path> among(List<Path> paths) throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path path : paths) {
            DiskDirectory disk = new DiskDirectory(path);
            if (Files.isDirectory(path) && Files.isReadable(path) && (disk.isMarked() || !disk.chunkDirectories().isEmpty())) {
                found.add(path);
            }
        }
        return found;
    }

    /** @param witness a directory of that cloud */
    void requireCloud(UUID cloudId, Path witness) {
        disks.forEach((disk, marker) -> {
            if (!marker.flatMap(DiskMarker::cloudId).orElse(cloudId).equals(cloudId)) {
                throw new RecoveryException(
                        "the disk " + disk.root() + " and " + witness + " are of different clouds; name only directories of one");
            }
        });
    }

    List<Path> directories() {
        return disks.keySet().stream().map(DiskDirectory::root).toList();
    }

    List<Path> chunkDirectories() {
        return List.copyOf(chunkDirectories);
    }

    /** Returns lines for the report: the disks that are given, and those that the given nodes had besides. */
    List<String> report() {
        List<String> lines = new ArrayList<>();
        disks.forEach((disk, marker) -> lines.add(disk.root() + ": a further disk" + (marker.isEmpty()
                ? " with a DAMAGED MARKER; its cloud is not checked"
                : marker.get().owner().map(owner -> " of " + owner.name()).orElse(""))));
        inventories.forEach((node, inventory) -> inventory.paths().forEach((diskId, path) -> {
            if (disks.keySet().stream().noneMatch(disk -> chunkDirectories.contains(disk.chunks(diskId)))) {
                lines.add("NOT GIVEN: the disk " + path + " of " + node + "; if it is left, add it to --from");
            }
        }));
        return lines;
    }

    /** Returns lines for the report on the bytes that only other nodes had. */
    List<String> coverage(Optional<SlotTable> table) throws IOException {
        if (table.isEmpty()) {
            return inventories.isEmpty() && !disks.isEmpty()
                    ? List.of("The data directories do not tell whether the further disks are of their cloud.") : List.of();
        }
        Set<String> given = new HashSet<>();
        for (Path node : nodes) {
            MirroredFile.read(node.resolve("node.id")).text().ifPresent(given::add);
        }
        long uncovered = table.get().holders().stream()
                .filter(holders -> !holders.isEmpty() && holders.stream().map(NodeId::value).noneMatch(given::contains)).count();
        List<String> absent =
                table.get().members().keySet().stream().map(NodeId::value).filter(name -> !given.contains(name)).toList();
        return uncovered == 0 ? List.of() : List.of(
                "NO NODE HAD ALL BYTES. About " + Math.ceilDiv(100 * uncovered, Slots.COUNT)
                        + " % of them lay only on nodes that are not given: " + String.join(", ", absent) + ".",
                "Add what is left of those to --from, also single disks.");
    }
}
