package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.sites.Site;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Normalizer;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names of a library's blobs. Other programs write any name, such as {@code a//b} or {@code ..}, so a path is never
 * normalised. That of a folder ends with a slash, and that of the library itself is empty.
 */
public final class BlobPaths {

    private static final int MAX_PATH_LENGTH = 1_024;
    /** Most file systems hold no longer name. */
    private static final int MAX_NAME_BYTES = 255;
    private static final Pattern LITTER =
            Pattern.compile("(?s)\\.DS_Store|\\._.*|~\\$.*|~.*\\.tmp|\\.~lock\\..*#|Thumbs\\.db|desktop\\.ini");

    /** A folder on the way to a path. */
    public record Crumb(String path) {

        public String label() {
            return folderLabel(path);
        }

        /** For the query of an address. */
        public String encoded() {
            return BlobPaths.encoded(path);
        }
    }

    private BlobPaths() {}

    /** The folder that holds a file. */
    public static String folderOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    static String parentOf(String folder) {
        return folderOf(folder.substring(0, folder.length() - 1));
    }

    static String folderName(String folder) {
        return nameOf(folder.substring(0, folder.length() - 1));
    }

    /** A name as pages show it. */
    static String label(String name) {
        String line = Typed.oneLine(name);
        return line.isEmpty() ? "(no name)" : line;
    }

    public static String folderLabel(String folder) {
        return folder.isEmpty() ? "Documents" : label(folderName(folder));
    }

    /** The folder and those above it, the outermost first, without the library itself. */
    public static List<Crumb> crumbs(String folder) {
        return IntStream.range(0, folder.length()).filter(at -> folder.charAt(at) == '/')
                .mapToObj(at -> new Crumb(folder.substring(0, at + 1))).toList();
    }

    /** The same, beginning with the library. */
    static List<Crumb> trail(String folder) {
        return Stream.concat(Stream.of(new Crumb("")), crumbs(folder).stream()).toList();
    }

    /** PostgreSQL holds no NUL and no half of a surrogate pair. */
    static boolean isStorable(String path) {
        return path.codePoints().noneMatch(point -> point == 0 || Character.getType(point) == Character.SURROGATE);
    }

    /** The path, and the same with its name in the other Unicode forms. */
    static List<String> spellings(String path) {
        return Stream.concat(Stream.of(path), Stream.of(Normalizer.Form.NFC, Normalizer.Form.NFD)
                .map(form -> folderOf(path) + Normalizer.normalize(nameOf(path), form))).distinct()
                .filter(spelling -> spelling.length() <= MAX_PATH_LENGTH).toList();
    }

    /** False for the litter of Finder, Explorer and office programs. */
    static boolean isListed(String path) {
        return isStorable(path) && !LITTER.matcher(nameOf(path)).matches();
    }

    /** A new name. @throws Refusal if a synced folder or a drive could not have it */
    static String name(String typed) {
        String name = Normalizer.normalize(typed, Normalizer.Form.NFC).strip();
        if (name.isEmpty() || name.equals(".") || name.equals("..")) {
            throw Refusal.invalid("A name cannot be empty, “.” or “..”.").at("name");
        }
        if (name.contains("/") || !isStorable(name) || name.chars().anyMatch(Character::isISOControl)) {
            throw Refusal.invalid("A name cannot have a slash or a control character.").at("name");
        }
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw Refusal.invalid("A name can have " + MAX_NAME_BYTES + " plain letters, and fewer of other kinds.").at("name");
        }
        if (!isListed(name)) {
            throw Refusal.invalid("“" + name + "” is the name of a temporary file, which the library does not show.").at("name");
        }
        return name;
    }

    /** New names with slashes between them. */
    static String names(String typed) {
        return Stream.of(typed.split("/", -1)).map(BlobPaths::name).collect(Collectors.joining("/"));
    }

    static String withinLimit(String path) {
        if (path.length() > MAX_PATH_LENGTH) {
            throw Refusal.invalid("A name can have " + Formats.count(MAX_PATH_LENGTH) + " characters with its folders.");
        }
        return path;
    }

    /** Stands for the path in the database's indexes. */
    public static UUID key(Site site, String path) {
        return digest(site.id() + "/" + path);
    }

    static UUID digest(String text) {
        try {
            ByteBuffer hash = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** For the query of an address. */
    public static String encoded(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8);
    }

    public static String folderUrl(Site site, String folder) {
        return site.url() + "/documents" + (folder.isEmpty() ? "" : "?folder=" + encoded(folder));
    }
}
