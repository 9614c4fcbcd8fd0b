package io.lazuli.packing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Detects cheaply whether the package of a folder would change. */
public final class FolderFingerprints {

    /** Installed libraries are most of the files, and their tools change the top of these folders whenever they change any. */
    private static final Set<String> INSTALLED = Set.of(NodeProject.MODULES, "site-packages");

    private FolderFingerprints() {}

    /** Returns a fingerprint for each path that goes into the package. Blocks. */
    public static Map<String, String> of(Path folder) throws IOException, PackingException {
        return of(Selection.of(DiskFolder.of(folder), FolderFingerprints::isOutsideLibraries).tree());
    }

    /** The same for what a build gets. */
    public static Map<String, String> ofSource(Path folder) throws IOException, PackingException {
        return of(SourceFolder.of(folder, Map.of()).select().tree());
    }

    static boolean isOutsideLibraries(List<String> names) {
        return names.size() < 2 || !INSTALLED.contains(names.get(names.size() - 2));
    }

    private static Map<String, String> of(Tree tree) throws IOException, PackingException {
        Map<String, String> fingerprints = new HashMap<>();
        tree.walk((path, item) -> fingerprints.put(path, switch (item) {
            case Item.File file -> file.bytes() + " " + file.modifiedMillis() + " " + file.mode();
            case Item.Link link -> link.target();
            case Item.Folder inner -> "";
            case Item.Special special -> "";
        }));
        return fingerprints;
    }
}
