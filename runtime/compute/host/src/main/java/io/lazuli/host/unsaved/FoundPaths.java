package io.lazuli.host.unsaved;

import io.lazuli.spec.agent.UnsavedPath;
import io.lazuli.spec.agent.UnsavedSearch;
import io.lazuli.spec.instance.InstanceKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The result of a search so far. A directory stands for all that lies in it. */
final class FoundPaths {

    private final Map<String, UnsavedPath> found = new TreeMap<>();
    private boolean hasOverflowed;

    void add(UnsavedPath place) {
        if (covers(place.path())) {
            return;
        }
        found.values().removeIf(known -> known.equals(place) || covers(place, known.path()));
        if (found.values().stream().filter(known -> known.kind() == place.kind()).count() < WrittenFiles.MAX_PATHS) {
            found.put(place.path(), place);
        } else {
            hasOverflowed = true;
        }
    }

    boolean covers(String path) {
        return found.values().stream().anyMatch(known -> covers(known, path));
    }

    private static boolean covers(UnsavedPath place, String path) {
        return place.kind() == UnsavedPath.Kind.DIRECTORY && path.startsWith(place.path() + "/");
    }

    UnsavedSearch.Finding toFinding(InstanceKey key, boolean hasSeenAll) {
        return new UnsavedSearch.Finding(key, List.copyOf(found.values()), hasSeenAll && !hasOverflowed);
    }
}
