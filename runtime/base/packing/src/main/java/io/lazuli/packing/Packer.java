package io.lazuli.packing;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Makes the package of a folder, or of a zip or tar file of one. A file that is a package already stays as it is. Blocks. */
public final class Packer {

    private static final int MAX_BUILT_FILES = 20;

    private final Path result;
    private final List<String> notes = new ArrayList<>();

    private Packer(Path result) {
        this.result = result;
    }

    /** @param scratch a directory for the package; nothing is left in it after a failure */
    public static Packed pack(Path source, Path scratch) throws IOException, PackingException {
        return pack(source, scratch, ProcfileRules.PLAIN);
    }

    /** The rules do not apply to a jar or WAR. A folder that was packed with Heroku's keeps them. */
    public static Packed pack(Path source, Path scratch, ProcfileRules rules) throws IOException, PackingException {
        try {
            boolean folder = Files.isDirectory(source);
            if (!folder) {
                PackedZip.checkSize(Files.size(source));
            }
            if (folder || TarReader.isTar(source)) {
                return make(scratch,
                        packer -> folder ? packer.pack(DiskFolder.of(source), rules) : packer.packTar(source, rules));
            }
            try (ZipFile zip = ZipReader.open(source).orElse(null)) {
                Optional<String> kind = zip == null ? Optional.empty() : JavaArchive.kind(zip);
                return zip == null || kind.isPresent() ? new Packed(source, false, false, kind, List.of(), false)
                        : make(scratch, packer -> packer.packZip(zip, source, rules));
            }
        } catch (ZipException | EOFException e) {
            throw damaged(e);
        }
    }

    static PackingException damaged(IOException cause) {
        return new PackingException("the archive is damaged or incomplete: "
                + Objects.toString(cause.getMessage(), "it ends early"));
    }

    /** For the contents of a tar file. */
    static FileChannel spool(Path scratch) throws IOException {
        return FileChannel.open(Files.createTempFile(scratch, "lazuli-spool-", ""),
                StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Refuses a folder in which no roles can be found. */
    public static void checkRoles(Path folder) throws IOException, PackingException {
        Tree tree = Selection.of(DiskFolder.of(folder), any -> true).tree();
        if (RoleFinder.builtFiles(tree).isEmpty()) {
            RoleFinder.find(tree);
        }
    }

    /** The {@code service.conf} that a package has or stands for. A plain jar or WAR has none. */
    public static Optional<String> serviceConf(Path packageFile) throws IOException, PackingException {
        try (ZipFile zip = ZipReader.open(packageFile).orElseThrow(() -> new PackingException("this is no package"))) {
            Tree tree = new ZipReader(zip).read(packageFile);
            if (PackedZip.isPacked(zip)) {
                return Optional.of(RoleFinder.find(tree, PackedZip.rules(zip)).serviceConf());
            }
            Optional<String> path = RoleFinder.SERVICE_CONFS.stream().filter(conf -> tree.file(conf).isPresent()).findFirst();
            return path.isPresent() ? tree.text(path.get()) : Optional.empty();
        }
    }

    static Packed write(Tree tree, List<String> notes, Path scratch) throws IOException, PackingException {
        TreeCheck.check(tree);
        return make(scratch, packer -> {
            PackedZip.write(tree, packer.result);
            return new Packed(packer.result, true, true, Optional.empty(), notes, false);
        });
    }

    interface Work {
        Packed by(Packer packer) throws IOException, PackingException;
    }

    static Packed make(Path scratch, Work work) throws IOException, PackingException {
        Path result = Files.createTempFile(scratch, "lazuli-package-", ".zip");
        try {
            return work.by(new Packer(result));
        } catch (IOException | PackingException | RuntimeException e) {
            Files.deleteIfExists(result);
            throw e;
        }
    }

    private Packed packZip(ZipFile zip, Path file, ProcfileRules rules) throws IOException, PackingException {
        ZipReader reader = new ZipReader(zip);
        Item.Folder top = unwrapped(reader.read(file).top());
        reader.guessedName().ifPresent(name -> notes.add("The zip file does not tell the encoding of names such as '" + name
                + "'. If that name is wrong, deploy the folder or a tar.gz of it."));
        return pack(top, rules == ProcfileRules.PLAIN ? PackedZip.rules(zip) : rules);
    }

    private Packed packTar(Path file, ProcfileRules rules) throws IOException, PackingException {
        try (FileChannel spool = spool(result.getParent())) {
            return pack(unwrapped(TarReader.read(file, spool).top()), rules);
        }
    }

    /** Most archives of a folder have that folder itself as their only item. */
    static Item.Folder unwrapped(Item.Folder top) throws IOException {
        List<Map.Entry<String, Item>> items =
                top.listing().list().entrySet().stream().filter(item -> !Selection.isOfFinder(item.getKey())).toList();
        if (items.size() == 1 && items.getFirst().getValue() instanceof Item.Folder only) {
            String name = items.getFirst().getKey();
            boolean ofApplication = Set.of("META-INF", "WEB-INF", "target", ".git").contains(name)
                    || (name.equals("build") && only.listing().list().containsKey("libs")
                            && !only.listing().list().containsKey("index.html"));
            return ofApplication ? top : unwrapped(only);
        }
        return top;
    }

    private Packed pack(Item.Folder top, ProcfileRules rules) throws IOException, PackingException {
        Selection selection = Selection.of(top, any -> true);
        Tree tree = selection.tree();
        Optional<Packed> built = builtPackage(tree);
        if (built.isPresent()) {
            return built.get();
        }
        selection.note().ifPresent(notes::add);
        return packFolder(tree, rules, selection.leftOutEnv());
    }

    Packed packFolder(Tree tree, ProcfileRules rules, boolean leftOutEnv) throws IOException, PackingException {
        TreeCheck.check(tree);
        FoundRoles roles = RoleFinder.find(tree, rules);
        PackedZip.write(tree, result, rules);
        if (rules == ProcfileRules.PLAIN && roles.origin().equals(Procfile.NAME)) {
            notes.add(Procfile.PLAIN_NOTE);
        }
        return new Packed(result, true, true, Optional.of(roles.summary()), notes, leftOutEnv);
    }

    /** The one jar or WAR of a build is the package, byte for byte. */
    private Optional<Packed> builtPackage(Tree tree) throws IOException, PackingException {
        List<String> paths = RoleFinder.builtFiles(tree);
        return paths.isEmpty() || RoleFinder.declared(tree).isPresent() ? Optional.empty() : onlyPackage(tree, paths);
    }

    /** The one of these jars and WARs that is a package. */
    Optional<Packed> onlyPackage(Tree tree, List<String> paths) throws IOException, PackingException {
        if (paths.size() > MAX_BUILT_FILES) {
            throw several(paths.subList(0, MAX_BUILT_FILES));
        }
        Map<String, String> kinds = new TreeMap<>();
        for (String path : paths) {
            copy(tree, path);
            try (ZipFile zip = ZipReader.open(result)
                    .orElseThrow(() -> new PackingException(path + " is no jar; build it again"))) {
                JavaArchive.kind(zip).ifPresent(kind -> kinds.put(path, kind));
            }
        }
        if (kinds.size() > 1) {
            throw several(List.copyOf(kinds.keySet()));
        }
        Optional<String> only = kinds.keySet().stream().findFirst();
        if (only.isPresent() && !only.get().equals(paths.getLast())) {
            copy(tree, only.get());
        }
        return only.map(path -> new Packed(result, true, false, Optional.of(path + ", " + kinds.get(path)), notes, false));
    }

    private static PackingException several(List<String> paths) {
        return new PackingException("found several packages: " + String.join(", ", paths)
                + "; deploy one of these files, or remove the others with a clean build");
    }

    private void copy(Tree tree, String path) throws IOException, PackingException {
        Item.File file = tree.file(path).orElseThrow();
        PackedZip.checkSize(file.bytes());
        try (InputStream in = file.content().open(); OutputStream out = Files.newOutputStream(result)) {
            in.transferTo(out);
        }
    }
}
