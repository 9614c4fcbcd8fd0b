package io.lazuli.packing.compose;

import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a mounted path is a volume, and puts the files of the others into the package. Only what lies in the folder of
 * the compose file gets in, and for a template of Dokploy what lies in its {@link #TEMPLATE_FOLDER}.
 */
final class MountedFiles {

    static final String TEMPLATE_FOLDER = "../files";

    private static final Path IN_PACKAGE = Path.of("files");
    private static final Path TEMPLATE_IN_PACKAGE = Path.of("template-files");
    private static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".keep", ".gitignore", ".DS_Store");
    private static final Pattern FILE_NAME = Pattern.compile("(?is).*(\\.(conf|cfg|cnf|ini|h?json|ya?ml|toml|xml|env"
            + "|properties|txt|csv|sh|sql|js|py|php|lua|hcl|html|pem|crt|key|sqlite3?|db3?|s3db|log)|Caddyfile)");

    private final ComposeFolder folder;
    private final PackageDraft draft = new PackageDraft();
    private final Map<Path, InlineFile> inlineFiles = new TreeMap<>();
    private final Set<Path> written = new HashSet<>();
    private final Set<Path> directories = new HashSet<>();
    /** What the command has named, by the paths. */
    private final Map<Path, String> asVolumes = new HashMap<>();
    private final Map<Path, String> volumes = new TreeMap<>();
    private Optional<Path> templateFolder = Optional.empty();

    private record InlineFile(String text, boolean executable) {}

    /** @param path absolute and normalized */
    record Bind(YamlValue entry, String source, Path path, String target, boolean readOnly) {}

    MountedFiles(ComposeFolder folder, List<String> asVolumes, SourceLine line) {
        this.folder = folder;
        asVolumes.forEach(source -> this.asVolumes.put(absolute(source, line), source));
    }

    PackageDraft draft() {
        return draft;
    }

    static boolean isNamedLikeFile(String path) {
        return FILE_NAME.matcher(path).matches();
    }

    private Path absolute(String source, SourceLine line) {
        return folder.resolve(source, line).toAbsolutePath().normalize();
    }

    void useTemplateFolder() {
        templateFolder = Optional.of(folder.directory().resolve(TEMPLATE_FOLDER).normalize());
    }

    /** A mount of this path gets the text, whatever the disk has there. */
    void addInline(String source, String text, boolean executable, SourceLine line) {
        inlineFiles.put(absolute(source, line), new InlineFile(text, executable));
    }

    /** All binds are noted before any is decided, because one service may read what another writes. */
    Bind note(YamlValue entry, String source, String target, boolean readOnly, boolean directory) {
        Bind bind = new Bind(entry, source, absolute(source, entry.line()), target, readOnly);
        if (!readOnly) {
            written.add(bind.path());
        }
        if (directory) {
            directories.add(bind.path());
        }
        return bind;
    }

    boolean isInline(Bind bind) {
        return inlineFiles.containsKey(bind.path());
    }

    /** The name of the volume that stands for this path, if it is one. */
    Optional<String> volumeOf(Bind bind) {
        Path path = bind.path();
        if (isInline(bind)) {
            return Optional.empty();
        }
        Path root = rootOf(bind);
        String name = ImageLock.volumeName((root.equals(folder.directory()) ? "/dir/" : "/files/") + root.relativize(path));
        Optional<String> reason = Files.exists(path) && !Files.isDirectory(path) ? Optional.empty() : reasonForVolume(bind, name);
        reason.ifPresent(text -> {
            bind.entry().warn(bind.source() + " is the volume '" + name + "' in the cloud, " + text);
            volumes.put(path, name);
            folder.budget().charge(volumes.size());
            volumes.keySet().stream().filter(other -> !other.equals(path) && (other.startsWith(path) || path.startsWith(other)))
                    .forEach(other -> bind.entry().warn("the volumes '" + name + "' and '" + volumes.get(other)
                            + "' are separate, although one folder lies in the other"));
        });
        return reason.map(any -> name);
    }

    private Optional<String> reasonForVolume(Bind bind, String name) {
        Path path = bind.path();
        boolean blank = isBlank(bind);
        if (needsFirstContent(bind, name)) {
            return Optional.of("and begins with the files of the folder; later deploys do not send them");
        }
        if (folder.target().hasVolume(name)) {
            return Optional.of(blank ? "which keeps its files" : "so the folder is not sent; 'lazuli volume put' adds files");
        }
        boolean isDirectory = Files.isDirectory(path) || directories.contains(path)
                || !(isNamedLikeFile(path.toString()) || isNamedLikeFile(bind.target()));
        // A template has no folder that a person could have misspelt.
        boolean lasts = written.contains(path) || asVolumes.containsKey(path)
                || (folder.template() != Template.NONE && !Files.exists(path) && inlineBelow(path).isEmpty());
        return Optional.of("because it is missing or empty here; it stays one if you fill the folder")
                .filter(any -> blank && isDirectory && lasts);
    }

    /** The path in the package of what a new volume begins with. */
    Optional<String> firstContent(Bind bind, String volume) {
        return needsFirstContent(bind, volume) ? Optional.of(addFromDisk(bind)) : Optional.empty();
    }

    private boolean needsFirstContent(Bind bind, String volume) {
        return asVolumes.containsKey(bind.path()) && !folder.target().hasStoredVolume(volume) && !isBlank(bind);
    }

    /** Refuses what the command has named as a volume in vain. */
    void checkVolumes(SourceLine line) {
        asVolumes.forEach((path, source) -> {
            if (!volumes.containsKey(path)) {
                folder.diagnostics().refuse(line, "--as-volume " + source + " is no folder that a service mounts");
            }
        });
    }

    /** The inline files at and below this path, by the paths at which the service sees them. */
    Map<String, Path> inlineFilesOf(Bind bind) {
        Map<String, Path> byTarget = new TreeMap<>();
        inlineBelow(bind.path())
                .forEach(path -> byTarget.put(ImageLock.normalized(bind.target() + "/" + bind.path().relativize(path)), path));
        return byTarget;
    }

    private List<Path> inlineBelow(Path path) {
        folder.budget().charge(inlineFiles.size());
        return inlineFiles.keySet().stream().filter(file -> file.startsWith(path)).toList();
    }

    String inlineText(Path path) {
        return inlineFiles.get(path).text();
    }

    /** Puts an inline file into the package, and returns its path there. */
    String addInlineFile(Bind bind, Path path) {
        return addText(bind.entry(), inlinePath(path), inlineText(path), inlineFiles.get(path).executable());
    }

    /** It does not tell where the folder of the compose file is. */
    private String inlinePath(Path path) {
        Path relative = templateFolder.filter(path::startsWith).orElse(folder.directory()).relativize(path);
        return "inline/" + (relative.startsWith("..") ? "outside/" : "")
                + relative.toString().replaceFirst("^(\\.\\.(/|$))++", "");
    }

    /** Puts the files of a bind into the package, and returns their path there. It is empty for a single inline file. */
    Optional<String> addFiles(Bind bind) {
        if (isInline(bind)) {
            return Optional.empty();
        }
        return Optional.of(Files.exists(bind.path()) || inlineBelow(bind.path()).isEmpty() ? addFromDisk(bind)
                : inlinePath(bind.path()));
    }

    /** Returns its path in the package. */
    String addFromDisk(Bind bind) {
        Path root = rootOf(bind);
        if (!Files.exists(bind.path())) {
            throw bind.entry().line().refusal(bind.source() + " does not exist; create it, or correct the path");
        }
        try {
            String packagePath = (root.equals(folder.directory()) ? IN_PACKAGE : TEMPLATE_IN_PACKAGE)
                    .resolve(root.toRealPath().relativize(bind.path().toRealPath())).toString();
            draft.add(packagePath, bind.path())
                    .forEach(name -> bind.entry().warn(name + " in " + bind.source() + " is left out"));
            return packagePath;
        } catch (PackingException e) {
            throw bind.entry().line().refusal(bind.source() + ": " + e.getMessage());
        } catch (IOException e) {
            throw unreadable(bind, e);
        }
    }

    /** The folder that has this path. A path of the host is refused, also behind a link. */
    private Path rootOf(Bind bind) {
        Path path = bind.path();
        Path root = templateFolder.filter(own -> path.startsWith(own) && !Files.isSymbolicLink(own))
                .filter(own -> !path.startsWith(folder.directory())).orElse(folder.directory());
        try {
            if (bind.source().startsWith("~") || !path.startsWith(root)
                    || (Files.exists(path) && !path.toRealPath().startsWith(root.toRealPath()))) {
                throw bind.entry().line().refusal(
                        bind.source() + " is a path of the host, outside the folder of this file; " + remedy(bind));
            }
        } catch (IOException e) {
            throw unreadable(bind, e);
        }
        return root;
    }

    private static String remedy(Bind bind) {
        return bind.source().endsWith(".sock") || bind.source().matches("/|/(proc|sys|dev)(/.*)?")
                ? "no service reaches the machine, so remove this line, or leave the service out with --without"
                : "copy it into the folder, or use " + namedVolume(bind);
    }

    private static String namedVolume(Bind bind) {
        return "a named volume, as in " + ImageLock.volumeName(bind.target()) + ":" + bind.target();
    }

    private static SourceLine.Refusal unreadable(Bind bind, IOException failure) {
        return bind.entry().line().refusal(
                "cannot read " + failure.getMessage() + "; change its permissions, or use " + namedVolume(bind));
    }

    /** Whether it is missing, or has only folders and placeholders. One that cannot be read counts as filled. */
    private static boolean isBlank(Bind bind) {
        if (!Files.exists(bind.path())) {
            return true;
        }
        try (Stream<Path> items = Files.walk(bind.path().toRealPath())) {
            return items.allMatch(item -> Files.isDirectory(item, LinkOption.NOFOLLOW_LINKS)
                    || PLACEHOLDERS.contains(item.getFileName().toString()));
        } catch (IOException | UncheckedIOException refusedWhenItIsPacked) {
            return false;
        }
    }

    void leaveOutArchive(YamlValue image) {
        draft.leaveOutArchive(IN_PACKAGE.resolve(folder.directory().relativize(absolute(image.text(), image.line()))).toString());
    }

    String addText(YamlValue entry, String packagePath, String text, boolean executable) {
        try {
            draft.addText(packagePath, text, executable);
            return packagePath;
        } catch (PackingException e) {
            throw entry.line().refusal(e.getMessage());
        }
    }
}
