package io.lazuli.host.site;

import io.lazuli.packing.ZipIndex;
import io.lazuli.spec.role.WebOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The files that a site shows of its package, by their paths in the site. Links are followed inside the package. Thread-safe. */
public final class SiteFiles {

    /** As Linux has it. */
    private static final int MAX_LINKS = 40;
    static final int MAX_LINK_BYTES = 4 << 10;

    /** By path; that of a folder ends with a slash. A zip file need not list its folders. */
    private final NavigableMap<String, ZipIndex.Entry> entries = new TreeMap<>();
    private final WebOptions options;
    private final Optional<List<String>> root;

    /** Blocks. @throws java.util.zip.ZipException if the package is damaged or beyond the limits of a site */
    public SiteFiles(Path zip, WebOptions options) throws IOException {
        this.options = options;
        ZipIndex.read(zip, (name, entry) -> entries.put(String.join("/", names(name)) + (name.endsWith("/") ? "/" : ""), entry));
        root = follow(List.of(), names(options.site())).filter(path -> isFolder(String.join("/", path)));
    }

    private boolean isFolder(String path) {
        String next = entries.ceilingKey(path + "/");
        return path.isEmpty() || (next != null && next.startsWith(path + "/"));
    }

    /** A sentence, if the package lacks what the keys of the site name. */
    public Optional<String> problem() throws IOException {
        if (root.isEmpty()) {
            return Optional.of("the package has no folder '" + options.site()
                    + "', which 'site' names; build the site before you deploy it");
        }
        return options.fallback().isEmpty() || hasFile(options.fallback()) ? Optional.empty()
                : Optional.of("the site has no file '" + options.fallback()
                        + "', which 'fallback' names; the path begins in the site's folder");
    }

    boolean hasFile(String path) throws IOException {
        return file(path).isPresent();
    }

    Optional<ZipIndex.Entry> file(String path) throws IOException {
        return shown(path).map(entries::get);
    }

    boolean hasFolder(String path) throws IOException {
        return shown(path).filter(this::isFolder).isPresent();
    }

    /** Whether no site shows a file of this name, nor what is in such a folder. */
    static boolean isHidden(String name) {
        return (name.startsWith(".") && !name.equals(".well-known")) || name.equalsIgnoreCase("service.conf")
                || name.equalsIgnoreCase("META-INF");
    }

    /** The path in the package. A link does not make a hidden file visible. */
    private Optional<String> shown(String path) throws IOException {
        List<String> names = names(path);
        if (root.isEmpty() || names.stream().anyMatch(SiteFiles::isHidden)) {
            return Optional.empty();
        }
        List<String> top = root.get();
        return follow(top, names).filter(found -> {
            boolean inSite = found.size() >= top.size() && found.subList(0, top.size()).equals(top);
            return found.stream().skip(inSite ? top.size() : 0).noneMatch(SiteFiles::isHidden);
        }).map(found -> String.join("/", found));
    }

    /** Empty if the path leads out of the package, in a circle, or through a folder that does not exist. */
    private Optional<List<String>> follow(List<String> from, List<String> names) throws IOException {
        List<String> reached = new ArrayList<>(from);
        Deque<String> ahead = new ArrayDeque<>(names);
        int links = 0;
        while (!ahead.isEmpty()) {
            String name = ahead.pop();
            if (!isFolder(String.join("/", reached)) || (name.equals("..") && reached.isEmpty())) {
                return Optional.empty();
            }
            if (name.equals("..")) {
                reached.removeLast();
                continue;
            }
            reached.add(name);
            ZipIndex.Entry entry = entries.get(String.join("/", reached));
            if (entry != null && entry.link()) {
                String target = new String(entry.head(MAX_LINK_BYTES), StandardCharsets.UTF_8);
                if (++links > MAX_LINKS || target.startsWith("/")) {
                    return Optional.empty();
                }
                reached.removeLast();
                names(target).reversed().forEach(ahead::push);
            }
        }
        return Optional.of(reached);
    }

    /** macOS stores a letter and its accent apart, and pages have them as one character. */
    static List<String> names(String path) {
        List<String> names = new ArrayList<>(List.of(Normalizer.normalize(path, Normalizer.Form.NFC).split("/", -1)));
        names.removeIf(name -> name.isEmpty() || name.equals("."));
        return names;
    }
}
