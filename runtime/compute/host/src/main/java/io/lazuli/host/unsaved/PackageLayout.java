package io.lazuli.host.unsaved;

import io.lazuli.host.packages.PackageFiles;
import io.lazuli.spec.agent.UnsavedPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Which files a package has, and which of its directories can be volumes. Paths are relative to its top. Pure. */
final class PackageLayout {

    private static final Pattern CODE = Pattern.compile(
            "(.*/)?bin/.*|.*\\.(php|[cm]?js|[jt]sx|ts|py|rb|erb|pl|lua|sh|jar|war|class|jsp|so|dll|wasm|html|css|tmpl|sql)");
    /** They only keep a directory in a repository, or keep web servers from listing it. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?i)\\..*|_dummy|delete\\.me|empty|readme.*|index\\.html|web\\.config");
    /** What a package has in these is their first content, unless it is code. */
    private static final Set<String> DATA_NAMES =
            Set.of("data", "db", "files", "instance", "media", "state", "storage", "uploads", "var");

    private final Map<String, PackageFiles.Stamp> files;
    private final Set<String> withContent = new HashSet<>();
    private final Set<String> withCode = new HashSet<>();

    PackageLayout(Map<String, PackageFiles.Stamp> files) {
        this.files = files;
        for (String file : files.keySet()) {
            if (!PLACEHOLDER.matcher(nameOf(file)).matches()) {
                List<String> parents = parentsOf(file);
                withContent.addAll(parents);
                if (isCode(file)) {
                    withCode.addAll(parents);
                }
            }
        }
    }

    static boolean isCode(String file) {
        return CODE.matcher(file).matches();
    }

    boolean has(String file, PackageFiles.Stamp found) {
        return found.equals(files.get(file));
    }

    /**
     * What stands for a written file. That is the widest directory above it which has only data, or else its own directory.
     * Volumes do not nest, so it is none that has one of these.
     */
    UnsavedPath placeOf(String file, Set<String> volumes) {
        List<String> candidates = parentsOf(file).stream()
                .filter(parent -> !parent.equals("~") && volumes.stream().noneMatch(volume -> volume.startsWith(parent + "/")))
                .toList();
        if (candidates.isEmpty()) {
            return new UnsavedPath(file, UnsavedPath.Kind.FILE);
        }
        String directory = candidates.stream().filter(this::hasOnlyData).findFirst().orElse(candidates.getLast());
        return new UnsavedPath(
                directory, withCode.contains(directory) ? UnsavedPath.Kind.DIRECTORY_WITH_CODE : UnsavedPath.Kind.DIRECTORY);
    }

    private boolean hasOnlyData(String directory) {
        return !(DATA_NAMES.contains(nameOf(directory)) ? withCode : withContent).contains(directory);
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The widest first. */
    private static List<String> parentsOf(String path) {
        List<String> parents = new ArrayList<>();
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            parents.add(path.substring(0, slash));
        }
        return parents;
    }
}
