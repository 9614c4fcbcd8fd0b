package io.lazuli.spec.role;

import io.lazuli.kernel.ids.IdMap;
import java.math.BigInteger;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of a directory in memory, with Docker's names and defaults.
 *
 * @param sizeBytes 0 if only the node bounds it
 * @param mode empty for that of the image's directory
 * @param uid of its owner, in the image's own ids
 */
public record TmpfsOptions(long sizeBytes, OptionalInt mode, int uid, int gid, boolean executable, boolean readOnly) {

    /** The only path below {@code /dev} that a tmpfs may have. */
    public static final String SHARED_MEMORY = "/dev/shm";

    private static final int MAX_CHARS = 200;
    private static final Pattern SIZE = Pattern.compile("([0-9]+)([kmg]?)");
    private static final int BITS_PER_UNIT = 10;
    private static final int OCTAL = 8;

    /**
     * Reads options with commas between them. The last of a kind counts.
     *
     * @throws IllegalArgumentException with a message for people
     */
    public static TmpfsOptions parse(String text) {
        if (text.length() > MAX_CHARS) {
            throw new IllegalArgumentException("the options can have at most " + MAX_CHARS + " characters");
        }
        long sizeBytes = 0;
        OptionalInt mode = OptionalInt.empty();
        int uid = 0;
        int gid = 0;
        boolean executable = false;
        boolean readOnly = false;
        for (String written : text.split(",", -1)) {
            String option = written.strip();
            String value = option.substring(option.indexOf('=') + 1);
            switch (option.contains("=") ? option.substring(0, option.indexOf('=') + 1) : option) {
                case "" -> { }
                case "size=" -> sizeBytes = size(value);
                case "mode=" -> mode = OptionalInt.of(mode(value));
                case "uid=" -> uid = id(value);
                case "gid=" -> gid = id(value);
                case "exec" -> executable = true;
                case "noexec" -> executable = false;
                case "ro" -> readOnly = true;
                default -> throw new IllegalArgumentException("'" + option.replaceAll("\\p{C}", "?")
                        + "' is no option of a tmpfs; known are size=BYTES, mode=OCTAL, uid=ID, gid=ID, exec, noexec and ro");
            }
        }
        return new TmpfsOptions(sizeBytes, mode, uid, gid, executable, readOnly);
    }

    /** Its size on a node that allows so much. */
    public long sizeWithin(long maxBytes) {
        return sizeBytes == 0 ? maxBytes : Math.min(sizeBytes, maxBytes);
    }

    private static long size(String text) {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw new IllegalArgumentException("size must be a number of bytes, such as 67108864 or 64m");
        }
        int unit = size.group(2).isEmpty() ? 0 : "kmg".indexOf(size.group(2)) + 1;
        return new BigInteger(size.group(1)).shiftLeft(unit * BITS_PER_UNIT).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    private static int mode(String text) {
        if (!text.matches("0?[0-7]{1,4}")) {
            throw new IllegalArgumentException("mode must be octal, such as 1777");
        }
        return Integer.parseInt(text, OCTAL);
    }

    private static int id(String text) {
        if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) >= IdMap.IMAGE_IDS) {
            throw new IllegalArgumentException("uid and gid must be numbers below " + IdMap.IMAGE_IDS);
        }
        return Integer.parseInt(text);
    }
}
