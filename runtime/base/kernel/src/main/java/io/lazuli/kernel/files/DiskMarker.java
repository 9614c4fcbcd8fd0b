package io.lazuli.kernel.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Says whose a further disk is. Its text is {@code 1 DISK [CLOUD [NODE NAME ADDRESS DIRECTORY]]}, with URL-encoded words.
 *
 * @param cloudId empty until a node has taken the disk; it never changes afterwards
 * @param owner empty if any node of the cloud may take the disk
 */
public record DiskMarker(UUID diskId, Optional<UUID> cloudId, Optional<Owner> owner) {

    private static final String FORM = "1";

    /**
     * The node that uses a disk.
     *
     * @param nodeId random, and lost with the data directory
     * @param raftAddress the address under which the store knows the node
     */
    public record Owner(UUID nodeId, String name, String raftAddress, String dataDirectory) {}

    public DiskMarker {
        if (owner.isPresent() && cloudId.isEmpty()) {
            throw new IllegalArgumentException("a disk with an owner needs a cloud");
        }
    }

    /** Returns the marker of a disk that any node may take. */
    public static DiskMarker blank(UUID diskId) {
        return new DiskMarker(diskId, Optional.empty(), Optional.empty());
    }

    public DiskMarker ownedBy(UUID cloud, Owner node) {
        return new DiskMarker(diskId, Optional.of(cloud), Optional.of(node));
    }

    public DiskMarker withoutOwner() {
        return new DiskMarker(diskId, cloudId, Optional.empty());
    }

    String text() {
        List<Object> words = new ArrayList<>(List.of(FORM, diskId));
        cloudId.ifPresent(words::add);
        owner.ifPresent(node -> words.addAll(List.of(node.nodeId, node.name, node.raftAddress, node.dataDirectory)));
        return EncodedWords.join(words);
    }

    /** The result is empty if the text is no marker. */
    static Optional<DiskMarker> parse(String text) {
        try {
            List<String> words = EncodedWords.split(text);
            if (!words.getFirst().equals(FORM) || !Set.of(2, 3, 7).contains(words.size())) {
                return Optional.empty();
            }
            Optional<UUID> cloud = words.stream().skip(2).findFirst().map(UUID::fromString);
            Optional<Owner> owner = words.stream().skip(3).findFirst()
                    .map(node -> new Owner(UUID.fromString(node), words.get(4), words.get(5), words.get(6)));
            return Optional.of(new DiskMarker(UUID.fromString(words.get(1)), cloud, owner));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
