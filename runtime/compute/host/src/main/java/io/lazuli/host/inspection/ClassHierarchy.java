package io.lazuli.host.inspection;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Follows the supertypes and the permitted subclasses of a package's classes. It also ends if they form a cycle. */
record ClassHierarchy(PackageClassPath classes) {

    private static final int MAX_CLASSES = 5_000;

    /** Whether the class is one of the others, or a subtype of one. */
    boolean isBelow(String name, Set<String> others) throws IOException {
        return closure(Set.of(name), ClassFile::supertypes).stream().anyMatch(others::contains);
    }

    /** These classes, and all that they permit. */
    Set<String> withPermitted(Collection<String> names) throws IOException {
        return closure(names, ClassFile::permitted);
    }

    private Set<String> closure(Collection<String> start, Function<ClassFile, Collection<String>> next) throws IOException {
        Set<String> found = new LinkedHashSet<>(start);
        Deque<String> waiting = new ArrayDeque<>(found);
        while (!waiting.isEmpty()) {
            Optional<ClassFile> type = classes.find(waiting.remove());
            type.map(next).orElse(Set.of()).stream().filter(name -> name.length() <= PackageClassPath.MAX_NAME_CHARS)
                    .filter(found::add).forEach(waiting::add);
            if (found.size() > MAX_CLASSES) {
                throw new IOException("a hierarchy has more than " + MAX_CLASSES + " classes");
            }
        }
        return found;
    }
}
