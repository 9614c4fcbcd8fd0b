package io.lazuli.packing;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/** Unpacks the tar.gz of a version of Lazuli. It has one folder, and no path or link leads out of that. */
public final class DistributionArchive {

    private DistributionArchive() {}

    /**
     * Checks the whole archive, writes the content of its folder, and syncs all of it. Only the owner can change the files.
     *
     * @param spool a new file, which holds all contents meanwhile
     * @param target a new directory
     */
    public static void unpack(Path archive, Path spool, Path target) throws IOException, PackingException {
        if (!TarReader.isTar(archive)) {
            throw new PackingException("it is no tar.gz");
        }
        try (FileChannel contents = FileChannel.open(spool, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            write(distributionIn(TarReader.read(archive, contents)).top(), target);
        }
    }

    private static Tree distributionIn(Tree whole) throws IOException, PackingException {
        List<String> tops = whole.list("");
        if (tops.size() != 1 || whole.file(tops.getFirst() + "/bin/lazuli").isEmpty()) {
            throw new PackingException("it must have exactly one folder, with bin/lazuli in it");
        }
        Tree inner = new Tree();
        whole.walk((path, item) -> {
            if (path.contains("/")) {
                inner.add(path.substring(path.indexOf('/') + 1), item);
            }
        });
        TreeCheck.check(inner);
        return inner;
    }

    private static void write(Item item, Path path) throws IOException, PackingException {
        switch (item) {
            case Item.Folder folder -> {
                Files.createDirectory(path, mode("rwxr-xr-x"));
                for (Map.Entry<String, Item> child : folder.listing().list().entrySet()) {
                    write(child.getValue(), path.resolve(child.getKey()));
                }
                DurableFiles.sync(path);
            }
            case Item.File file -> {
                Files.createFile(path, mode(file.mode() == Item.Mode.EXECUTABLE ? "rwxr-xr-x" : "rw-r--r--"));
                try (InputStream in = file.content().open(); OutputStream out = Files.newOutputStream(path)) {
                    in.transferTo(out);
                }
                DurableFiles.sync(path);
            }
            case Item.Link link -> Files.createSymbolicLink(path, Path.of(link.target()));
            case Item.Special special -> throw new PackingException("'" + path.getFileName() + "' is a device or a pipe");
        }
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
