package io.lazuli.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The files of a package with images. Its {@code service.conf} comes last, when the images are resolved. Methods block. */
public final class PackageDraft {

    private static final Pattern ARCHIVE = Pattern.compile("\\.{0,2}/.*", Pattern.DOTALL);
    private static final Pattern PRIVATE_NAME = Pattern.compile("\\.git|\\.env.*");

    private final Set<String> archives = new HashSet<>();
    private Tree tree = new Tree();
    private String confPath = RoleFinder.SERVICE_CONF;
    private List<String> notes = List.of();

    /** Whether the value of an {@code image} key is a path, and not the name of an image in a registry. */
    public static boolean namesArchive(String reference) {
        return ARCHIVE.matcher(reference).matches();
    }

    /** The folder's {@code service.conf}, unless {@code .lazuliignore} names it. */
    public static Optional<String> serviceConf(Path folder) throws IOException, PackingException {
        Optional<String> path = confPath(folder);
        if (path.isEmpty() || !(DiskFolder.itemAt(folder.resolve(path.get())) instanceof Item.File file)) {
            return Optional.empty();
        }
        return Optional.of(Tree.text(path.get(), file));
    }

    private static Optional<String> confPath(Path folder) throws IOException, PackingException {
        for (String path : RoleFinder.SERVICE_CONFS) {
            if (Files.isRegularFile(folder.resolve(path)) && Selection.of(DiskFolder.of(folder),
                    names -> path.startsWith(String.join("/", names) + "/")).tree().at(path) != null) {
                return Optional.of(path);
            }
        }
        return Optional.empty();
    }

    /** Takes the files that any folder gives, but for the archives among these images. */
    public static PackageDraft ofFolder(Path folder, List<String> references) throws IOException, PackingException {
        Path top = folder.toAbsolutePath().normalize();
        Set<String> archives = references.stream().filter(PackageDraft::namesArchive)
                .map(reference -> top.relativize(top.resolve(reference).normalize()).toString()).collect(Collectors.toSet());
        Selection selection = Selection.of(DiskFolder.of(folder), names -> !archives.contains(String.join("/", names)));
        PackageDraft draft = new PackageDraft();
        draft.confPath = confPath(folder).orElse(RoleFinder.SERVICE_CONF);
        draft.notes = selection.note().stream().toList();
        draft.tree = selection.tree();
        archives.forEach(draft::leaveOutArchive);
        return draft;
    }

    public static PackageDraft of(Tree files) {
        PackageDraft draft = new PackageDraft();
        draft.confPath = RoleFinder.SERVICE_CONFS.stream().filter(files::isFile).findFirst().orElse(RoleFinder.SERVICE_CONF);
        draft.tree = files;
        return draft;
    }

    /** Keeps an archive or layout out of the package, even if a directory above it is added. */
    public void leaveOutArchive(String path) {
        archives.add(path + "/");
    }

    /** Adds a file or directory, whatever {@code .lazuliignore} says. Returns the names within it that stay out. */
    public Set<String> add(String path, Path source) throws IOException, PackingException {
        Item item = DiskFolder.itemAt(source);
        if (item instanceof Item.Special) {
            throw new PackingException("only files and directories can be sent along; remove this mount");
        }
        Set<String> leftOut = new TreeSet<>();
        tree.add(path, item);
        if (item instanceof Item.Folder folder) {
            Tree own = new Tree();
            copy(folder, "", own, leftOut);
            own.walk((inner, found) -> {
                if (found instanceof Item.Link && own.resolve(inner).isEmpty()) {
                    throw new PackingException("the link '" + inner + "' leads out of it; put a copy in its place");
                }
                tree.add(path + "/" + inner, found);
            });
        }
        return leftOut;
    }

    private static void copy(Item.Folder folder, String path, Tree to, Set<String> leftOut) throws IOException, PackingException {
        Map<String, Item> items = folder.listing().list();
        if (Selection.isDataOfCloud(items)) {
            leftOut.add("the data of a cloud");
            return;
        }
        for (Map.Entry<String, Item> entry : items.entrySet()) {
            String inner = FileNameDecoder.join(path, entry.getKey());
            if (entry.getValue() instanceof Item.Special || PRIVATE_NAME.matcher(entry.getKey()).matches()) {
                leftOut.add(entry.getKey());
            } else {
                to.add(inner, entry.getValue());
                if (entry.getValue() instanceof Item.Folder below) {
                    copy(below, inner, to, leftOut);
                }
            }
        }
    }

    public void addText(String path, String text) throws PackingException {
        addText(path, text, false);
    }

    /** It replaces a file at that path. */
    public void addText(String path, String text, boolean executable) throws PackingException {
        Item.File file = Item.File.ofText(text);
        tree.add(path, executable ? new Item.File(file.bytes(), Item.Mode.EXECUTABLE, 0, file.content()) : file);
    }

    /** @param scratch as for {@link Packer#pack} */
    public Packed pack(String serviceConf, Path scratch) throws IOException, PackingException {
        addText(confPath, serviceConf);
        Tree packed = new Tree();
        tree.walk((path, item) -> {
            if (archives.stream().noneMatch((path + "/")::startsWith)) {
                packed.add(path, item);
            }
        });
        return Packer.write(packed, notes, scratch);
    }
}
