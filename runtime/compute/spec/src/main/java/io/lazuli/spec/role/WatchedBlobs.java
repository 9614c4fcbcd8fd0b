package io.lazuli.spec.role;

import java.util.regex.Pattern;

/**
 * The value of the key {@code blobs}: {@code CONTAINER[/PREFIX]}.
 *
 * @param containers a name, in which each {@code *} stands for any characters
 * @param prefix of the names of the blobs; may be empty
 */
public record WatchedBlobs(String containers, String prefix) {

    private static final int MAX_CONTAINER_CHARS = 63;
    private static final int MAX_PREFIX_CHARS = 1_024;
    private static final Pattern CONTAINERS = Pattern.compile("[a-z0-9*](-?[a-z0-9*])*");
    private static final Pattern NOT_IN_PREFIX = Pattern.compile("[*{}\\p{Cc}]");

    /** @throws IllegalArgumentException with what is wrong, as the rest of a sentence about the key */
    public static WatchedBlobs parse(String text) {
        String[] parts = text.split("/", 2);
        WatchedBlobs parsed = new WatchedBlobs(parts[0], parts.length == 1 ? "" : parts[1]);
        if (parts[0].length() > MAX_CONTAINER_CHARS || parts[0].length() < (parsed.isPattern() ? 1 : 3)
                || !CONTAINERS.matcher(parts[0]).matches()) {
            throw new IllegalArgumentException("must be CONTAINER or CONTAINER/PREFIX. A container has 3 to "
                    + MAX_CONTAINER_CHARS + " characters: a-z, 0-9 and single hyphens, or * for any, not '" + parts[0] + "'");
        }
        if (parsed.prefix.length() > MAX_PREFIX_CHARS || NOT_IN_PREFIX.matcher(parsed.prefix).find()) {
            throw new IllegalArgumentException("has the start of the blobs' names after its first slash: at most "
                    + MAX_PREFIX_CHARS + " characters, without *, braces and control characters. Let the handler choose by the"
                    + " rest of a name");
        }
        return parsed;
    }

    public boolean isPattern() {
        return containers.contains("*");
    }

    /** With which the names of all containers that match begin. */
    public String firstCharacters() {
        return isPattern() ? containers.substring(0, containers.indexOf('*')) : containers;
    }

    /** It takes linear time, which a regular expression with many stars would not. */
    public boolean matches(String container) {
        if (!isPattern()) {
            return container.equals(containers);
        }
        String[] pieces = containers.split("\\*", -1);
        int at = container.startsWith(pieces[0]) ? pieces[0].length() : -1;
        for (int i = 1; at >= 0 && i < pieces.length - 1; i++) {
            int found = container.indexOf(pieces[i], at);
            at = found < 0 ? -1 : found + pieces[i].length();
        }
        // Names with a dollar sign are the service's own.
        return at >= 0 && container.substring(at).endsWith(pieces[pieces.length - 1]) && !container.startsWith("$");
    }
}
