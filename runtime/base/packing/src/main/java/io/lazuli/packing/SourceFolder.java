package io.lazuli.packing;

import com.typesafe.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A folder, or a zip or tar file of one, that the cloud may build. It writes the {@link SourceArchive}. Methods block. */
public final class SourceFolder implements Closeable {

    public static final String DOCKERFILE = "Dockerfile";

    /** Stands for a Dockerfile that is no file of the context. The builder keeps it out of the image. */
    private static final String ADDED_DOCKERFILE = ".lazuli.Dockerfile";
    private static final String MAVEN_RESOURCES = "src/main/resources/";
    private static final List<String> OUTLINED = Stream.concat(RoleFinder.SERVICE_CONFS.stream(),
            Stream.of(DOCKERFILE, MAVEN_RESOURCES + JavaArchive.SERVICE_CONF)).toList();
    private static final Pattern WANTED_PATH = Pattern.compile("![^*?\\[\\\\]+");

    private final Item.Folder top;
    private final Optional<Path> disk;
    private final Map<String, String> environment;
    private final Closeable archive;

    /** @param dirty whether the folder has changes or new files that are not committed */
    public record Commit(String id, boolean dirty) {}

    /**
     * What a build gets. Its files can be read while the folder is open.
     *
     * @param dockerfile its path in the tree; empty for a recipe or a command
     * @param notes sentences for people
     */
    public record Selected(Tree tree, Optional<String> dockerfile, List<String> notes) {

        /** Puts each into the folder that its key names. */
        public static Selected join(Map<String, Selected> parts) throws IOException, PackingException {
            Tree all = new Tree();
            for (Map.Entry<String, Selected> part : parts.entrySet()) {
                part.getValue().tree().walk((path, item) -> all.add(part.getKey() + "/" + path, item));
            }
            return new Selected(all, Optional.empty(),
                    parts.values().stream().flatMap(part -> part.notes().stream()).distinct().toList());
        }

        /** Its notes also name files that were checked out badly. @param scratch as for {@link Packer#pack} */
        public Packed pack(Path scratch) throws IOException, PackingException {
            return Packer.write(tree, Stream.concat(notes.stream(), CheckoutFaults.notes(tree).stream()).toList(), scratch);
        }
    }

    private SourceFolder(Item.Folder top, Optional<Path> disk, Map<String, String> environment, Closeable archive) {
        this.top = top;
        this.disk = disk;
        this.environment = environment;
        this.archive = archive;
    }

    /** @param environment further variables for git */
    public static SourceFolder of(Path folder, Map<String, String> environment) throws IOException {
        return new SourceFolder(DiskFolder.of(folder), Optional.of(folder.toRealPath()), environment, () -> { });
    }

    /** Empty for a file that is a package already, or no archive. */
    public static Optional<SourceFolder> open(Path source, Path scratch, Map<String, String> environment)
            throws IOException, PackingException {
        if (Files.isDirectory(source)) {
            return Optional.of(of(source, environment));
        }
        PackedZip.checkSize(Files.size(source));
        Closeable archive = TarReader.isTar(source) ? Packer.spool(scratch) : ZipReader.open(source).orElse(null);
        Optional<SourceFolder> opened = Optional.empty();
        try {
            Tree tree = archive instanceof FileChannel spool ? TarReader.read(source, spool)
                    : archive instanceof ZipFile zip && JavaArchive.kind(zip).isEmpty() ? new ZipReader(zip).read(source) : null;
            if (tree != null) {
                opened = Optional.of(new SourceFolder(Packer.unwrapped(tree.top()), Optional.empty(), environment, archive));
            }
            return opened;
        } catch (ZipException | EOFException e) {
            throw Packer.damaged(e);
        } finally {
            if (opened.isEmpty() && archive != null) {
                archive.close();
            }
        }
    }

    public BuildNeed need(Predicate<Tree> hasRecipe) throws IOException {
        return BuildNeed.of(top, hasRecipe);
    }

    /** The top and the folders on the way to a {@code service.conf} or a Dockerfile, whatever Git ignores. */
    public Tree outline() throws IOException, PackingException {
        return alongLinks(OUTLINED);
    }

    /** Only the pages for the gateway, for a package whose other files are in an image. */
    public Tree pages(String serviceConf) throws IOException, PackingException {
        List<String> paths = PageKeys.keptPaths(serviceConf);
        return PageKeys.copy(paths, alongLinks(paths)::file);
    }

    private Tree alongLinks(List<String> paths) throws IOException, PackingException {
        Tree first = along(paths);
        List<String> targets = paths.stream().flatMap(path -> first.resolve(path).stream()).toList();
        return paths.containsAll(targets) ? first : along(Stream.concat(paths.stream(), targets.stream()).toList());
    }

    private Tree along(List<String> paths) throws IOException, PackingException {
        return Selection.of(top, names -> paths.stream().anyMatch(path -> path.startsWith(String.join("/", names) + "/"))).tree();
    }

    public Optional<String> serviceConf() throws IOException, PackingException {
        Tree outline = outline();
        return outline.text(
                RoleFinder.SERVICE_CONFS.stream().filter(outline::isFile).findFirst().orElse(RoleFinder.SERVICE_CONF));
    }

    /** The text of a file in {@code META-INF/lazuli}, also of one that a build puts there. */
    public Optional<String> resource(String path) throws IOException, PackingException {
        Tree outline = outline();
        return outline.text(outline.isFile(path) || outline.isFile(Procfile.NAME) ? path : MAVEN_RESOURCES + path);
    }

    /** The name that the application gives its deployment. */
    public Optional<String> declaredName() throws IOException, PackingException {
        String text = serviceConf().orElse(resource(JavaArchive.SERVICE_CONF).orElse(""));
        try {
            return Optional.ofNullable(ServiceConfText.parse(text, RoleFinder.SERVICE_CONF).unwrapped().get("name"))
                    .map(String::valueOf);
        } catch (ConfigException explainedByNode) {
            return Optional.empty();
        }
    }

    /** For a recipe or a command. */
    public Selected select() throws IOException, PackingException {
        return select(new DockerIgnore(""));
    }

    private Selected select(DockerIgnore docker) throws IOException, PackingException {
        List<String> wanted = text(Selection.IGNORE_FILE).orElse("").lines().filter(WANTED_PATH.asMatchPredicate())
                .map(line -> String.join("/", Tree.names(line.substring(1).strip()))).toList();
        GitIgnore git = new GitIgnore(disk, environment, wanted);
        Selection selection = Selection.of(docker.filter(git.filter(top)), any -> true, git::tracks);
        List<String> notes = new ArrayList<>(git.notes());
        selection.note().ifPresent(notes::add);
        if (selection.leftOutEnv()) {
            notes.add("If the build needs such a file, commit it, or add a line like !.env.production to "
                    + Selection.IGNORE_FILE + ".");
        }
        return new Selected(selection.tree(), Optional.empty(), notes);
    }

    /** For the Dockerfile at this path from the folder. On a disk it may lie outside. */
    public Selected selectFor(String dockerfile) throws IOException, PackingException {
        Item.File file = file(dockerfile).orElseThrow(() -> new PackingException("there is no file '" + dockerfile + "'"));
        Optional<String> own = text(dockerfile + DockerIgnore.FILE);
        return selectFor(file, dockerfile, own.isPresent() ? own : text(DockerIgnore.FILE));
    }

    /** For a Dockerfile with this text. */
    public Selected selectForText(String dockerfile) throws IOException, PackingException {
        return selectFor(fileOf(dockerfile), ADDED_DOCKERFILE, text(DockerIgnore.FILE));
    }

    private Selected selectFor(Item.File dockerfile, String named, Optional<String> patterns)
            throws IOException, PackingException {
        Selected context = select(new DockerIgnore(patterns.orElse("")));
        Tree tree = context.tree();
        String path = tree.resolve(named).filter(tree::isFile).orElse(ADDED_DOCKERFILE);
        if (path.equals(ADDED_DOCKERFILE)) {
            tree.add(path, dockerfile);
        }
        return new Selected(tree, Optional.of(path), context.notes());
    }

    private static Item.File fileOf(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new Item.File(bytes.length, Item.Mode.PLAIN, 0, () -> new ByteArrayInputStream(bytes));
    }

    private Optional<String> text(String path) throws IOException, PackingException {
        Optional<Item.File> file = file(path);
        return file.isPresent() ? Optional.of(Tree.text(path, file.get())) : Optional.empty();
    }

    /** Whether {@link #selectFor} would find it. */
    public boolean hasFile(String path) throws IOException, PackingException {
        return file(path).isPresent();
    }

    /** On a disk and at the top of an archive it is found whatever is ignored. */
    private Optional<Item.File> file(String path) throws IOException, PackingException {
        Optional<Path> onDisk = disk.map(folder -> folder.resolve(path)).filter(Files::exists);
        Item item = onDisk.isPresent() ? DiskFolder.itemAt(onDisk.get()) : top.listing().list().get(path);
        return item instanceof Item.File file ? Optional.of(file) : alongLinks(List.of(path)).file(path);
    }

    /** Empty without git, and for a folder of which no repository tracks anything. */
    public Optional<Commit> commit() throws IOException {
        Optional<GitCheckout> git = disk.flatMap(folder -> GitCheckout.around(folder, environment));
        return git.isPresent() ? git.get().commit() : Optional.empty();
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
