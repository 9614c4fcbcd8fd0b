package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the {@link ExtendedAttributes} of inodes on the disk. It leaves all other namespaces alone. */
final class DiskAttributes {

    private DiskAttributes() {}

    /** False if the entry has none, which costs one system call. */
    static boolean mayExist(Descriptor parent, byte[] name) throws IOException {
        return parent.tryListAttributes(name).map(names -> names.stream().anyMatch(DiskAttributes::isKept)).orElse(true);
    }

    /** False if the entry has more names of attributes than the kernel can list. */
    static boolean canReplace(Descriptor parent, byte[] name) throws IOException {
        try (Descriptor inode = parent.openPath(name)) {
            return inode.listAttributes().isPresent();
        }
    }

    static ExtendedAttributes read(Descriptor inode, VolumeOwners owners) throws IOException {
        List<String> names = keptNames(inode);
        SortedMap<String, byte[]> values = new TreeMap<>();
        long userBytes = 0;
        int userCount = 0;
        for (String name : names) {
            Optional<byte[]> value = inode.readAttribute(name);
            value.ifPresent(found -> values.put(name, found));
            if (value.isPresent() && ExtendedAttributes.isValidUserName(name)) {
                userBytes += value.get().length;
                Limits.checkAttributes(++userCount, userBytes);
            }
        }
        Acl access = storedAcl(values.remove(Acl.ACCESS_ATTRIBUTE), owners);
        Acl inherited = storedAcl(values.remove(Acl.DEFAULT_ATTRIBUTE), owners);
        return ExtendedAttributes.of(new ExtendedAttributes.Content(access, inherited, values));
    }

    /**
     * Replaces them. The inode then belongs to the node's user and has the mode 0700, because only its owner can set an ACL with
     * any id of the machine.
     */
    static void write(Descriptor inode, ExtendedAttributes attributes, VolumeOwners owners) throws IOException {
        owners.setOwner(inode, Owner.NODE);
        inode.setMode(Modes.OWNER_ALL);
        for (String name : keptNames(inode)) {
            inode.removeAttribute(name);
        }
        ExtendedAttributes.Content content = attributes.parse();
        SortedMap<String, byte[]> values = new TreeMap<>(content.user());
        if (!content.accessAcl().isEmpty()) {
            values.put(Acl.ACCESS_ATTRIBUTE, owners.toMachine(content.accessAcl()).withMode(Modes.OWNER_ALL).toAttribute());
        }
        if (!content.defaultAcl().isEmpty()) {
            values.put(Acl.DEFAULT_ATTRIBUTE, owners.toMachine(content.defaultAcl()).toAttribute());
        }
        // ext4 puts each into the inode if it fits, and else into one block. Large ones first leave the least space unused.
        Comparator<Map.Entry<String, byte[]>> bySize = Comparator.comparingInt(each -> each.getValue().length);
        for (Map.Entry<String, byte[]> each : values.entrySet().stream().sorted(bySize.reversed()).toList()) {
            try {
                inode.writeAttribute(each.getKey(), each.getValue());
            } catch (SystemCallException e) {
                FileSystemException refusal = new FileSystemException(e.getFile(), null,
                        "the file system cannot hold a file's extended attributes or ACL (" + e.errorText() + ");"
                        + " drain this node, or drop them: 'lazuli volume get --to DIR', then 'put DIR --replace'");
                refusal.initCause(e);
                throw refusal;
            }
        }
    }

    private static List<String> keptNames(Descriptor inode) throws IOException {
        return inode.listAttributes().orElseThrow(() -> new Limits.ExceededException("the names of a file's extended attributes"
                + " can have at most " + (Descriptor.MAX_ATTRIBUTE_VALUE_BYTES >> 10) + " KiB; remove some"))
                .stream().filter(DiskAttributes::isKept).toList();
    }

    private static boolean isKept(String name) {
        return ExtendedAttributes.isValidUserName(name) || name.equals(Acl.ACCESS_ATTRIBUTE)
                || name.equals(Acl.DEFAULT_ATTRIBUTE);
    }

    /** @param value null if there is none */
    private static Acl storedAcl(byte[] value, VolumeOwners owners) throws IOException {
        try {
            return value == null ? Acl.NONE : owners.toStored(Acl.ofAttribute(value));
        } catch (IllegalArgumentException e) {
            throw new IOException("a file of the volume " + e.getMessage() + "; remove it with 'setfacl -b'", e);
        }
    }
}
