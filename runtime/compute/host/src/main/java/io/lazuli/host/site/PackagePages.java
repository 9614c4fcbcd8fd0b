package io.lazuli.host.site;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.PageKeys;
import io.lazuli.packing.ZipIndex;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.packages.PageContent;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.PageFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reads the pages that gateways show from a package. It reads only the list of entries and the page, and blocks. */
public final class PackagePages {

    /** Each link costs another pass over the list of entries. */
    private static final int MAX_LINKS = 4;

    private PackagePages() {}

    /** @throws PackingException if the page is missing or too large */
    public static PageContent read(ZipSource zip, PageFile page) throws IOException, PackingException {
        ZipIndex.Entry entry = find(zip, List.of(normalized(page.folder() + "/" + page.path()), normalized(page.path())), 0)
                .orElseThrow(() -> invalid(page, "is no file of the package; correct the path, or see whether an ignore file"
                        + " leaves it out. An image's own files do not count, so name the page in a service.conf beside it"));
        if (entry.bytes() > PageKeys.MAX_PAGE_BYTES) {
            throw invalid(page, "has " + entry.bytes() + " bytes; make it at most " + (PageKeys.MAX_PAGE_BYTES >> 10) + " KiB");
        }
        byte[] bytes = entry.head(PageKeys.MAX_PAGE_BYTES);
        String named = MediaTypes.of(page.path());
        String type = named.equals(MediaTypes.UNKNOWN) ? MediaTypes.HTML : named;
        return new PageContent(type.startsWith("text/") ? MediaTypes.withCharset(type, bytes) : type, bytes);
    }

    /** What the package has at a relative path. It follows links only to files. */
    public static PathKind kindAt(ZipSource zip, String path) throws IOException {
        if (find(zip, List.of(normalized(path)), 0).isPresent()) {
            return PathKind.FILE;
        }
        String prefix = normalized(path) + "/";
        AtomicBoolean found = new AtomicBoolean();
        ZipIndex.read(zip, false, (written, entry) -> found.compareAndSet(false, (normalized(written) + "/").startsWith(prefix)));
        return found.get() ? PathKind.DIRECTORY : PathKind.ABSENT;
    }

    /** Returns the file at the first of the paths that has one. */
    private static Optional<ZipIndex.Entry> find(ZipSource zip, List<String> paths, int linksFollowed) throws IOException {
        Map<String, ZipIndex.Entry> onPaths = new TreeMap<>();
        ZipIndex.read(zip, false, (written, entry) -> {
            String name = normalized(written);
            if (!written.endsWith("/") && paths.stream().anyMatch(path -> leadsTo(name, entry, path))) {
                onPaths.put(name, entry);
            }
        });
        for (String path : paths) {
            Optional<String> name = onPaths.keySet().stream().filter(one -> leadsTo(one, onPaths.get(one), path)).findFirst();
            Optional<ZipIndex.Entry> found = name.map(onPaths::get);
            if (found.isPresent() && found.get().link()) {
                String target = new String(found.get().head(SiteFiles.MAX_LINK_BYTES), StandardCharsets.UTF_8);
                String next = normalized(name.get() + "/../" + target + path.substring(name.get().length()));
                found = linksFollowed == MAX_LINKS || target.startsWith("/") ? Optional.empty()
                        : find(zip, List.of(next), linksFollowed + 1);
            }
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static boolean leadsTo(String name, ZipIndex.Entry entry, String path) {
        return path.equals(name) || (entry.link() && path.startsWith(name + "/"));
    }

    /** A path that leads out of the package keeps its dots, which no entry has. */
    private static String normalized(String path) {
        List<String> reached = new ArrayList<>();
        for (String name : SiteFiles.names(path)) {
            if (name.equals("..") && !reached.isEmpty() && !reached.getLast().equals("..")) {
                reached.removeLast();
            } else {
                reached.add(name);
            }
        }
        return String.join("/", reached);
    }

    private static PackingException invalid(PageFile page, String problem) {
        return new PackingException(
                "the " + PageKeys.ERROR + " or " + PageKeys.MAINTENANCE + " '" + page.path() + "' " + problem);
    }
}
