package io.lazuli.host.site;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The files that a site shows of its package, by their paths in the site. Links are followed inside the package. Thread-safe. */
public final class SiteFiles {

    /** As Linux has it. */
    private static final int MAX_LINKS = 40;
    private static final int MAX_LINK_BYTES = 4 << 10;

    private final Map<String, ZipIndex.Entry> files = new HashMap<>();
    private final Set<String> folders = new HashSet<>(Set.of(""));
    private final Optional<List<String>> root;

    /** Blocks. @param folder of the site in the package */
    public SiteFiles(Path zip, String folder) throws IOException {
        ZipIndex.read(zip, this::add);
        root = follow(List.of(), names(folder)).filter(path -> folders.contains(String.join("/", path)));
    }

    private void add(String name, ZipIndex.Entry entry) {
        String path = String.join("/", names(name));
        if (name.endsWith("/")) {
            folders.add(path);
        } else {
            files.put(path, entry);
        }
        for (int slash = path.indexOf('/'); slash >= 0; slash = path.indexOf('/', slash + 1)) {
            folders.add(path.substring(0, slash));
        }
    }

    /** Whether the package has the site's folder. */
    public boolean exist() {
        return root.isPresent();
    }

    public boolean hasFile(String path) throws IOException {
        return file(path).isPresent();
    }

    Optional<ZipIndex.Entry> file(String path) throws IOException {
        return shown(path).map(files::get);
    }

    boolean hasFolder(String path) throws IOException {
        return shown(path).filter(folders::contains).isPresent();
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
            if (!folders.contains(String.join("/", reached)) || (name.equals("..") && reached.isEmpty())) {
                return Optional.empty();
            }
            if (name.equals("..")) {
                reached.removeLast();
                continue;
            }
            reached.add(name);
            ZipIndex.Entry entry = files.get(String.join("/", reached));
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
    private static List<String> names(String path) {
        List<String> names = new ArrayList<>(List.of(Normalizer.normalize(path, Normalizer.Form.NFC).split("/", -1)));
        names.removeIf(name -> name.isEmpty() || name.equals("."));
        return names;
    }
}
