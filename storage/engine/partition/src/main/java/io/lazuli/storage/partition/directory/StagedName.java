package io.lazuli.storage.partition.directory;

import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an entry while it is imported: {@code ~name/version~millis~random}, in lower case. No name that a client gives
 * has a tilde. Each import has a name of its own, so a request that comes late cannot touch a later import.
 */
public final class StagedName {

    /** Of all such names. */
    public static final String PREFIX = "~";
    private static final Pattern FORM = Pattern.compile("~([^~\\s]+)~(\\d{1,18})~[0-9a-f-]+");

    private StagedName() {}

    /** @param version of a container that is deleted softly, otherwise null */
    public static String of(String name, String version, long nowMillis, UUID random) {
        return prefixOf(name, version) + nowMillis + "~" + random;
    }

    /** Of the names of all imports of that table or container. */
    public static String prefixOf(String name, String version) {
        return (PREFIX + name + (version == null ? "" : "/" + version) + "~").toLowerCase(Locale.ROOT);
    }

    public static boolean matches(String name) {
        return FORM.matcher(name).matches();
    }

    /** For messages: what is imported, in lower case. */
    public static String nameOf(String staged) {
        return partsOf(staged).group(1);
    }

    public static long begunMillis(String staged) {
        return Long.parseLong(partsOf(staged).group(2));
    }

    private static Matcher partsOf(String name) {
        Matcher parts = FORM.matcher(name);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the name of an import: " + name);
        }
        return parts;
    }

    /** What an entry that an import has replaced is called until its ranges are destroyed. */
    static String ofReplaced(long number) {
        return PREFIX + "~" + number;
    }
}
