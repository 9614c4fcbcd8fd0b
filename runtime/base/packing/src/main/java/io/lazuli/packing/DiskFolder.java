package io.lazuli.packing;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A folder on a disk as items. No link is followed. */
final class DiskFolder {

    /** Is told each item before a listing keeps it. */
    interface Observer {
        Observer NONE = (path, item) -> { };

        void listed(String path, Item item) throws IOException;
    }

    private final Path top;
    private final Path named;
    private final Observer observer;

    private DiskFolder(Path top, Path named, Observer observer) {
        this.top = top;
        this.named = named;
        this.observer = observer;
    }

    static Item.Folder of(Path folder) throws IOException {
        return of(folder, Observer.NONE);
    }

    static Item.Folder of(Path folder, Observer observer) throws IOException {
        DiskFolder disk = new DiskFolder(folder.toRealPath(), folder.toAbsolutePath().normalize(), observer);
        return new Item.Folder(() -> disk.list(disk.top));
    }

    /** The file or folder to which the path leads. */
    static Item itemAt(Path path) throws IOException {
        Path real = path.toRealPath();
        return new DiskFolder(real, path.toAbsolutePath().normalize(), Observer.NONE).item(real)
                .orElseThrow(() -> new NoSuchFileException(path.toString()));
    }

    private SortedMap<String, Item> list(Path folder) throws IOException {
        SortedMap<String, Item> items = new TreeMap<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
            for (Path path : paths) {
                Optional<Item> item = item(path);
                if (item.isPresent()) {
                    observer.listed(path.subpath(top.getNameCount(), path.getNameCount()).toString(), item.get());
                    items.put(FileNameDecoder.of(path.getFileName()), item.get());
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return items;
    }

    /** Empty if it has been removed meanwhile. */
    private Optional<Item> item(Path path) throws IOException {
        try {
            PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (found.isSymbolicLink()) {
                return Optional.of(new Item.Link(target(path)));
            }
            if (found.isDirectory()) {
                return Optional.of(new Item.Folder(() -> list(path)));
            }
            boolean executable = found.permissions().contains(PosixFilePermission.OWNER_EXECUTE);
            return Optional.of(found.isOther() ? new Item.Special() : new Item.File(
                    found.size(), executable ? Item.Mode.EXECUTABLE : Item.Mode.PLAIN, found.lastModifiedTime().toMillis(),
                    () -> Files.newInputStream(path)));
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        }
    }

    /** An absolute target inside the folder becomes relative, so that it holds wherever the package is unpacked. */
    private String target(Path link) throws IOException {
        String target = FileNameDecoder.of(Files.readSymbolicLink(link));
        for (Path folder : target.startsWith("/") ? List.of(top, named) : List.<Path>of()) {
            String prefix = FileNameDecoder.of(folder);
            if ((target + "/").startsWith(prefix + "/")) {
                String up = "../".repeat(link.getNameCount() - top.getNameCount() - 1);
                String relative = up + target.substring(Math.min(target.length(), prefix.length() + 1));
                return relative.isEmpty() ? "." : relative;
            }
        }
        return target;
    }
}
