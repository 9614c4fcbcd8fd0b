package io.lazuli.packing;

import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.Sha256;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.input.StoredInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The items of a package in memory, within the {@link PackingLimits}. Paths have slashes, and none at their ends. */
public final class Tree {

    private static final Pattern DRIVE = Pattern.compile("[A-Za-z]:.*", Pattern.DOTALL);
    private static final int SHOWN_CHARS = 80;
    private static final int HEAD_BYTES = 1 << 10;
    /** Of all digests together, since many paths can lead to one folder. An empty file takes time too. */
    private static final long MAX_DIGESTED_BYTES = 20L << 30;
    private static final int BYTES_PER_DIGESTED_ITEM = 4 << 10;

    /** All folders by their paths. */
    private final Map<String, SortedMap<String, Item>> folders = new HashMap<>(Map.of("", new TreeMap<>()));
    private int items;
    private long pathChars;
    private long digestedBytes;

    Tree() {}

    /** Is told each item of a tree. */
    interface Visitor {
        void visit(String path, Item item) throws IOException, PackingException;
    }

    /** Adds the folders above it, too. It replaces a file or link of the same path, as unpacking does. */
    void add(String given, Item item) throws PackingException {
        List<String> names = names(given);
        if (given.startsWith("/") || DRIVE.matcher(String.join("/", names)).matches() || names.contains("..")) {
            throw new PackingException("the package has an entry whose path leads out of it: '" + given + "'");
        }
        if (names.size() > PackingLimits.MAX_DEPTH) {
            throw PackingException.tooLarge("'" + names.getFirst() + "' has more than " + PackingLimits.MAX_DEPTH
                    + " levels of folders");
        }
        if (given.getBytes(StandardCharsets.UTF_8).length > PackingLimits.MAX_PATH_BYTES) {
            throw PackingException.tooLarge("a path that begins with '" + given.substring(0, SHOWN_CHARS) + "' has more than "
                    + PackingLimits.MAX_PATH_BYTES + " bytes");
        }
        String folder = "";
        for (int i = 0; i < names.size(); i++) {
            boolean last = i == names.size() - 1;
            folder = put(folder, names.get(i), last && !(item instanceof Item.Folder) ? Optional.of(item) : Optional.empty());
        }
    }

    static List<String> names(String path) {
        return Stream.of(path.split("/")).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
    }

    /** Returns its path. @param item empty for a folder */
    private String put(String folder, String name, Optional<Item> item) throws PackingException {
        String path = FileNameDecoder.join(folder, name);
        Item before = folders.get(folder).get(name);
        if (before != null && (before instanceof Item.Folder) == item.isPresent()) {
            throw new PackingException("the archive has '" + path + "' both as a folder and as a file or link");
        }
        if (before == null || item.isPresent()) {
            count(path, item.orElse(null) instanceof Item.Link link ? link.target().length() : 0);
            folders.get(folder).put(name, item.orElseGet(
                    () -> Item.Folder.of(folders.computeIfAbsent(path, any -> new TreeMap<>()))));
        }
        return path;
    }

    private void count(String path, int targetChars) throws PackingException {
        pathChars += path.length() + targetChars;
        ListingPool.chargeItem(path.length() + targetChars);
        if (++items > PackingLimits.MAX_ITEMS || pathChars > PackingLimits.MAX_ALL_PATHS_CHARS) {
            throw PackingException.tooLarge("a folder can have " + PackingLimits.MAX_ITEMS + " files, folders and links, and "
                    + (PackingLimits.MAX_ALL_PATHS_CHARS >> 20) + " MiB of paths; leave out what is not needed");
        }
    }

    Item.Folder top() {
        return Item.Folder.of(folders.get(""));
    }

    /** Without following links; null if nothing is there. */
    Item at(String path) {
        int slash = path.lastIndexOf('/');
        SortedMap<String, Item> folder = folders.get(path.substring(0, Math.max(0, slash)));
        return folder == null ? null : folder.get(path.substring(slash + 1));
    }

    /** As {@link Links#resolve}. */
    public Optional<String> resolve(String path) {
        return Links.resolve(path, each -> at(each) instanceof Item.Link link ? link.target() : null);
    }

    /** Follows links, as all that comes below. */
    Optional<Item.File> file(String path) {
        return resolve(path).map(this::at).filter(Item.File.class::isInstance).map(Item.File.class::cast);
    }

    public boolean isFile(String path) {
        return file(path).isPresent();
    }

    public boolean isExecutable(String path) {
        return file(path).filter(file -> file.mode() == Item.Mode.EXECUTABLE).isPresent();
    }

    public boolean isFolder(String path) {
        return resolve(path).filter(folders::containsKey).isPresent();
    }

    /** In order; none if it is no folder. */
    public List<String> list(String folder) {
        return resolve(folder).map(folders::get).map(listed -> List.copyOf(listed.keySet())).orElse(List.of());
    }

    public Optional<String> text(String path) throws IOException, PackingException {
        Optional<Item.File> file = file(path);
        return file.isPresent() ? Optional.of(text(path, file.get())) : Optional.empty();
    }

    /** The first lines of a file of any size. It is empty if there is no such file. */
    public String head(String path) throws IOException {
        Optional<Item.File> file = file(path);
        try (InputStream in = file.isPresent() ? file.get().content().open() : InputStream.nullInputStream()) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    static String text(String path, Item.File file) throws IOException, PackingException {
        if (file.bytes() > PackingLimits.MAX_TEXT_BYTES) {
            throw PackingException.tooLarge(path + " has more than " + PackingLimits.MAX_TEXT_BYTES + " bytes");
        }
        try (InputStream in = file.content().open()) {
            return TextEncoding.decode(in.readNBytes(PackingLimits.MAX_TEXT_BYTES));
        }
    }

    /** The SHA-256 of the names, modes and contents at and below a path; empty if nothing is there. */
    public Optional<String> digestOf(String path) throws IOException, PackingException {
        Optional<String> top = resolve(path).filter(found -> folders.containsKey(found) || at(found) != null);
        if (top.isEmpty()) {
            return Optional.empty();
        }
        MessageDigest sha256 = Sha256.newDigest();
        Visitor adding = (each, item) -> {
            String kind = item instanceof Item.File file ? file.mode() + " " + file.bytes()
                    : item instanceof Item.Link link ? "link " + link.target() : "folder";
            sha256.update((each + "\0" + kind + "\0").getBytes(StandardCharsets.UTF_8));
            digestedBytes += each.length() + BYTES_PER_DIGESTED_ITEM + (item instanceof Item.File file ? file.bytes() : 0);
            if (digestedBytes > MAX_DIGESTED_BYTES && !StoredInput.isOpen()) {
                throw PackingException.tooLarge("the paths that roles mount have more than " + (MAX_DIGESTED_BYTES >> 30)
                        + " GiB together; mount no folder several times");
            }
            if (item instanceof Item.File file) {
                try (InputStream in = new DigestInputStream(file.content().open(), sha256)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
        };
        if (folders.containsKey(top.get())) {
            walk(top.get(), adding);
        } else {
            adding.visit(top.get(), at(top.get()));
        }
        return Optional.of(HexFormat.of().formatHex(sha256.digest()));
    }

    /** In the order of the names, each folder before its items. */
    void walk(Visitor visitor) throws IOException, PackingException {
        walk("", visitor);
    }

    private void walk(String folder, Visitor visitor) throws IOException, PackingException {
        for (Map.Entry<String, Item> entry : folders.get(folder).entrySet()) {
            String path = FileNameDecoder.join(folder, entry.getKey());
            visitor.visit(path, entry.getValue());
            if (entry.getValue() instanceof Item.Folder) {
                walk(path, visitor);
            }
        }
    }
}
