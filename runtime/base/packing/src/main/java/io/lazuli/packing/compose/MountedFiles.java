package io.lazuli.packing.compose;

import io.lazuli.packing.PackageDraft;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.image.ImageLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

/** Puts the files that services mount into the package. Only what lies in the folder of the compose file gets in. */
final class MountedFiles {

    private static final Path IN_PACKAGE = Path.of("files");
    private static final Set<String> PLACEHOLDERS = Set.of(".gitkeep", ".keep", ".gitignore", ".DS_Store");

    private final PackageDraft draft = new PackageDraft();

    PackageDraft draft() {
        return draft;
    }

    /** Returns its path in the package. */
    String add(YamlValue entry, String source, String target, boolean writable) {
        Path directory = entry.folder().directory();
        Path path = entry.folder().resolve(source, entry.line()).toAbsolutePath().normalize();
        String volume = "a named volume, as in " + ImageLock.volumeName(target) + ":" + target;
        try {
            if (source.startsWith("~") || !path.startsWith(directory)
                    || (Files.exists(path) && !path.toRealPath().startsWith(directory.toRealPath()))) {
                throw entry.line().refusal(source + " is a path of the host, outside the folder of this file; "
                        + remedy(source, volume));
            }
            if (!Files.exists(path) || (writable && isEmptyDirectory(path))) {
                throw entry.line().refusal(source + (Files.exists(path) ? " is empty" : " does not exist") + (writable
                        ? ", and files are sent along read-only; data that the service writes needs " + volume
                        : "; create it, or correct the path"));
            }
            String packagePath = IN_PACKAGE.resolve(directory.toRealPath().relativize(path.toRealPath())).toString();
            draft.add(packagePath, path).forEach(name -> entry.warn(name + " in " + source + " is left out"));
            return packagePath;
        } catch (PackingException e) {
            throw entry.line().refusal(source + ": " + e.getMessage());
        } catch (IOException e) {
            throw entry.line().refusal("cannot read " + e.getMessage() + "; change its permissions, or use " + volume);
        }
    }

    void leaveOutArchive(YamlValue image) {
        Path path = image.folder().resolve(image.text(), image.line()).toAbsolutePath().normalize();
        draft.leaveOutArchive(IN_PACKAGE.resolve(image.folder().directory().relativize(path)).toString());
    }

    String addText(YamlValue entry, String packagePath, String text) {
        try {
            draft.addText(packagePath, text);
            return packagePath;
        } catch (PackingException e) {
            throw entry.line().refusal(e.getMessage());
        }
    }

    private static String remedy(String source, String volume) {
        if (source.equals("/etc/localtime") || source.equals("/etc/timezone")) {
            return "remove this line, and set the variable TZ";
        }
        return source.endsWith(".sock") || source.matches("/|/(proc|sys|dev)(/.*)?")
                ? "no service reaches the machine, so remove this line" : "copy it into the folder, or use " + volume;
    }

    private static boolean isEmptyDirectory(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> items = Files.list(path)) {
            return items.allMatch(item -> PLACEHOLDERS.contains(item.getFileName().toString()));
        }
    }
}
