package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Functions on paths that are relative to the synced folder and separated by slashes. The folder itself is the empty path.
 * Pure.
 */
final class SyncPaths {

    private static final int MAX_PART_BYTES = 255;
    private static final int MAX_EXTENSION_BYTES = 32;
    private static final int MAX_DEVICE_BYTES = 64;
    private static final int HASH_DIGITS = 8;
    /** Its capital is I, but it is another letter than i. */
    private static final int DOTLESS_I = 0x131;

    private SyncPaths() {}

    /** Why no file can have this name. */
    static Optional<String> flaw(String name) {
        for (String part : bare(name).split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..") || part.indexOf(0) >= 0) {
                return Optional.of("the name is no path below a folder");
            }
            if (part.getBytes(UTF_8).length > MAX_PART_BYTES) {
                return Optional.of("a part of the name is longer than " + MAX_PART_BYTES + " bytes");
            }
            if (part.startsWith(".") && fold(part).equals(StateFolder.NAME)) {
                return Optional.of("the name " + StateFolder.NAME + " is reserved for the state of sync");
            }
        }
        return Optional.empty();
    }

    /** Removes the trailing slash of a folder. */
    static String bare(String name) {
        return name.endsWith("/") ? name.substring(0, name.length() - 1) : name;
    }

    /** Returns the parent with its trailing slash, or the empty path at the top. */
    static String parent(String name) {
        return name.substring(0, bare(name).lastIndexOf('/') + 1);
    }

    /** Returns the enclosing folders from the top, without trailing slashes. */
    static List<String> ancestors(String name) {
        List<String> all = new ArrayList<>();
        String bare = bare(name);
        for (int slash = bare.indexOf('/'); slash >= 0; slash = bare.indexOf('/', slash + 1)) {
            all.add(bare.substring(0, slash));
        }
        return all;
    }

    /** The ancestors, and the name itself unless it is empty. */
    static List<String> steps(String name) {
        return name.isEmpty() ? List.of() : ancestors(bare(name) + "/.");
    }

    /** The same for names that differ only in case or Unicode form. No letter becomes two, so a sharp s is not "ss". */
    static String fold(String name) {
        if (isAscii(name)) {
            return name.toLowerCase(Locale.ROOT);
        }
        return Normalizer.normalize(mapLetters(Normalizer.normalize(name, Normalizer.Form.NFD),
                letter -> letter == DOTLESS_I ? letter : Character.toLowerCase(Character.toUpperCase(letter))),
                Normalizer.Form.NFD);
    }

    /** A file system that ignores case or Unicode form finds a file under one of these too. */
    static List<String> otherSpellings(String part) {
        if (isAscii(part)) {
            String upper = part.toUpperCase(Locale.ROOT);
            String other = upper.equals(part) ? part.toLowerCase(Locale.ROOT) : upper;
            return other.equals(part) ? List.of() : List.of(other);
        }
        return Stream.of(mapLetters(part, Character::toUpperCase), part.toLowerCase(Locale.ROOT),
                        Normalizer.normalize(part, Normalizer.Form.NFC), Normalizer.normalize(part, Normalizer.Form.NFD))
                .filter(other -> !other.equals(part)).distinct().toList();
    }

    private static boolean isAscii(String text) {
        return text.getBytes(UTF_8).length == text.length();
    }

    private static String mapLetters(String text, IntUnaryOperator mapping) {
        return text.codePoints().map(mapping).collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** Whether the two spell one file or folder differently. */
    static boolean clash(String one, String other) {
        String[] ours = one.split("/");
        String[] theirs = other.split("/");
        for (int i = 0; i < Math.min(ours.length, theirs.length); i++) {
            if (!ours[i].equals(theirs[i])) {
                return fold(ours[i]).equals(fold(theirs[i]));
            }
        }
        return false;
    }

    /** @param number 1 for the first copy of that day */
    static String conflictCopy(String name, String device, LocalDate day, int number) {
        String label = cut(device.replaceAll("[\\p{Cntrl}/\\\\:*?\"<>|]", "-"), MAX_DEVICE_BYTES);
        return conflictCopy(name, label + ", " + day + (number > 1 ? ", " + number : ""));
    }

    /** Every device gives the same bytes the same name, so they are kept once. */
    static String sharedConflictCopy(String name, String sha256) {
        return conflictCopy(name, sha256.substring(0, HASH_DIGITS));
    }

    private static String conflictCopy(String name, String label) {
        String folder = parent(name);
        String file = name.substring(folder.length());
        int dot = file.lastIndexOf('.');
        int end = dot > 0 && file.substring(dot).getBytes(UTF_8).length <= MAX_EXTENSION_BYTES ? dot : file.length();
        String tail = " (conflict, " + label + ")" + file.substring(end);
        return folder + cut(file.substring(0, end), MAX_PART_BYTES - tail.getBytes(UTF_8).length) + tail;
    }

    private static String cut(String text, int bytes) {
        String rest = text;
        while (rest.getBytes(UTF_8).length > bytes) {
            rest = rest.substring(0, rest.offsetByCodePoints(rest.length(), -1));
        }
        return rest;
    }
}
