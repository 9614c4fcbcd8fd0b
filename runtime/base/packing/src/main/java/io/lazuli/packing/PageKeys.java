package io.lazuli.packing;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The keys of a role that name its own pages for the gateway. */
public final class PageKeys {

    public static final String ERROR = "error-page";
    public static final String MAINTENANCE = "maintenance-page";
    public static final String SPRING_BOOT_FOLDER = "BOOT-INF/classes";
    public static final int MAX_PAGE_BYTES = 256 << 10;

    /** A key that is set by hand can name these later. */
    private static final List<String> USUAL_PATHS = List.of("error.html", "maintenance.html");

    private PageKeys() {}

    /** The paths of the pages that stay in a package when its other files go into an image. A node checks the keys. */
    static List<String> keptPaths(String serviceConf) throws PackingException {
        Stream<String> named = ServiceConfText.roles(serviceConf).values().stream().flatMap(role ->
                Stream.of(ERROR, MAINTENANCE).filter(role::hasPath).map(key -> role.getAnyRef(key).toString().strip()));
        return Stream.concat(USUAL_PATHS.stream(), named).map(path -> String.join("/", Tree.names(path.replace('\\', '/'))))
                .filter(path -> !path.isEmpty()).distinct().toList();
    }

    /** Returns a tree with the files that are found at these paths. */
    static Tree copy(List<String> paths, Function<String, Optional<Item.File>> files) throws PackingException {
        Tree pages = new Tree();
        for (String path : paths) {
            Optional<Item.File> file = files.apply(path);
            if (file.isPresent()) {
                pages.add(path, file.get());
            }
        }
        return pages;
    }
}
