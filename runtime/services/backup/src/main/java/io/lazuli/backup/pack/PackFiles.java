package io.lazuli.backup.pack;

import io.lazuli.backup.destination.Destination;
import io.lazuli.backup.destination.Destination.Listed;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of all packs, by the packs' names, as one look at the destination found them. A pack is called {@code RUN-NUMBER},
 * and no name is used twice. Files with other names are not ours and are left alone.
 *
 * <p>A <em>retired</em> pack may be deleted at any time, or is damaged. It can be read, but no new generation may rely on it.
 * Retirement is never taken back.
 */
public record PackFiles(Set<String> retired, Set<String> indexed, Map<String, Listed> archives) {

    private static final Pattern FILE = Pattern.compile("\\w+/([0-9a-f]{16}-[0-9]{6,})(.*)");

    /** The marks come first: they are deleted last, so a pack that is being deleted never looks usable. */
    public static PackFiles list(Destination destination) {
        Set<String> retired = list(destination, "retired", "").keySet();
        Set<String> indexed = list(destination, "indexes", ".json.gz").keySet();
        return new PackFiles(retired, indexed, list(destination, "packs", ".tar"));
    }

    private static Map<String, Listed> list(Destination destination, String directory, String suffix) {
        Map<String, Listed> files = new TreeMap<>();
        for (Listed file : destination.list(directory)) {
            Matcher name = FILE.matcher(file.name());
            if (name.matches() && name.group(2).equals(suffix)) {
                files.put(name.group(1), file);
            }
        }
        return files;
    }

    public static String archiveFile(String pack) {
        return "packs/" + pack + ".tar";
    }

    public static String indexFile(String pack) {
        return "indexes/" + pack + ".json.gz";
    }

    /** The run that wrote the pack. */
    public static String runOf(String pack) {
        return pack.substring(0, pack.indexOf('-'));
    }

    public static void retire(Destination destination, String pack) {
        destination.write("retired/" + pack, new byte[0]);
    }

    /** Of a retired pack. */
    public static void delete(Destination destination, String pack) {
        destination.delete(indexFile(pack));
        destination.delete(archiveFile(pack));
        destination.delete("retired/" + pack);
    }

    /** Of which any file exists. */
    public Set<String> all() {
        Set<String> all = new TreeSet<>(retired);
        all.addAll(indexed);
        all.addAll(archives.keySet());
        return all;
    }

    public boolean areUsable(Collection<String> packs) {
        return packs.stream().allMatch(pack -> !retired.contains(pack) && indexed.contains(pack) && archives.containsKey(pack));
    }

    /** 0 if the archive is missing. */
    public long lengthBytes(String pack) {
        return archives.containsKey(pack) ? archives.get(pack).lengthBytes() : 0;
    }
}
