package io.lazuli.packing.dockerfile;

import io.lazuli.packing.image.ImageLock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A source of {@code COPY} or {@code ADD} that has wildcards, and so may match nothing.
 *
 * @param from what buildah calls the stage or image; empty for the build's context
 * @param glob begins with a slash
 */
public record SourcePattern(String from, String glob) {

    private static final Pattern WILDCARD = Pattern.compile("[*?]|\\[[^\\[\\]]+]");

    /** @param source with its variables expanded */
    static Optional<SourcePattern> of(String from, String source) {
        boolean wild = source.replaceAll("\\\\.", "").chars().anyMatch(c -> "*?[".indexOf(c) >= 0);
        return wild && !isAddress(source) ? Optional.of(new SourcePattern(from, ImageLock.normalized(source))) : Optional.empty();
    }

    static boolean isAddress(String source) {
        return source.startsWith("http://") || source.startsWith("https://");
    }

    /** The patterns for the names of a path, from the top. */
    public List<String> names() {
        return Stream.of(glob.split("/", -1)).skip(1).toList();
    }

    /**
     * Is false only if buildah finds no match either. Each wildcard counts as a star, and a pattern with an escape, an unpaired
     * bracket or more than ASCII may match anything.
     */
    public static boolean mayMatch(String pattern, String name) {
        String[] parts = WILDCARD.split(pattern, -1);
        if (!pattern.matches("[ -~&&[^\\\\]]*") || String.join("", parts).matches(".*[\\[\\]].*")) {
            return true;
        } else if (parts.length == 1 || !name.startsWith(parts[0])) {
            return name.equals(pattern);
        }
        int next = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int found = name.indexOf(parts[i], next);
            if (found < 0) {
                return false;
            }
            next = found + parts[i].length();
        }
        return name.substring(next).endsWith(parts[parts.length - 1]);
    }
}
