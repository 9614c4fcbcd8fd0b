package io.lazuli.storage.webdav;

import io.lazuli.security.PercentCoding;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An address without its slash at the end: the root, an account, a container, or a file or folder in one.
 *
 * @param account empty for the root
 * @param container empty above containers
 * @param name as the name of a blob; empty for the container itself
 */
record DavPath(String account, String container, String name) {

    static final DavPath ROOT = new DavPath("", "", "");

    /**
     * @param rawPath as it was sent, with one character for each byte
     * @throws DavException 400 for what cannot be a path of files
     */
    static DavPath parse(String rawPath) {
        if (!rawPath.startsWith("/")) {
            throw new DavException(400, "A path must begin with a slash.");
        }
        if (rawPath.equals("/")) {
            return ROOT;
        }
        DavPath path = ROOT;
        for (String raw : rawPath.substring(1, rawPath.length() - (rawPath.endsWith("/") ? 1 : 0)).split("/", -1)) {
            String segment = decode(raw);
            if (!isSegment(segment)) {
                throw new DavException(400, "A name must not be empty, '.' or '..', nor contain a slash or NUL.");
            }
            path = path.child(segment);
        }
        return path;
    }

    /** Some clients send UTF-8 without escaping it. */
    private static String decode(String raw) {
        StringBuilder escaped = new StringBuilder();
        raw.chars().forEach(c -> escaped.append(c >= 0x80 && c <= 0xFF ? "%" + Integer.toHexString(c) : (char) c));
        try {
            return PercentCoding.decode(escaped.toString());
        } catch (IllegalArgumentException broken) {
            throw new DavException(400, "The path cannot be read: " + broken.getMessage() + ".");
        }
    }

    /** Whether a file or folder can have this name. */
    static boolean isSegment(String text) {
        return !text.isEmpty() && !text.equals(".") && !text.equals("..") && text.indexOf('/') < 0 && text.indexOf(0) < 0;
    }

    DavPath child(String segment) {
        if (account.isEmpty()) {
            return new DavPath(segment, "", "");
        }
        return container.isEmpty() ? new DavPath(account, segment, "") : withName(prefix() + segment);
    }

    /** Of what lies in a container. */
    DavPath parent() {
        return withName(name.substring(0, Math.max(0, name.lastIndexOf('/'))));
    }

    DavPath withName(String other) {
        return new DavPath(account, container, other);
    }

    /** The path of a blob of the same container, which may be that of a folder. */
    DavPath ofBlob(String blob) {
        return withName(blob.endsWith("/") ? blob.substring(0, blob.length() - 1) : blob);
    }

    /** With which the blobs in this folder begin. */
    String prefix() {
        return name.isEmpty() ? "" : name + "/";
    }

    boolean isAboveContainers() {
        return container.isEmpty();
    }

    boolean isInContainer() {
        return !name.isEmpty();
    }

    boolean sharesContainerWith(DavPath other) {
        return account.equals(other.account) && container.equals(other.container);
    }

    /** Whether the other is this one or lies below it, in one container. */
    boolean contains(DavPath other) {
        return sharesContainerWith(other) && (name.equals(other.name) || other.name.startsWith(prefix()));
    }

    /** Whether every client can name it. That of the blob {@code a//b} is not so. */
    boolean isAddressable() {
        return Arrays.stream(name.split("/", -1)).allMatch(DavPath::isSegment);
    }

    String lastSegment() {
        return isInContainer() ? name.substring(name.lastIndexOf('/') + 1) : container.isEmpty() ? account : container;
    }

    /** Escaped, so that it also fits into XML and headers. */
    String href(boolean folder) {
        String path = Stream.of(account, container, name).filter(part -> !part.isEmpty())
                .flatMap(part -> Arrays.stream(part.split("/", -1)))
                .map(segment -> "/" + PercentCoding.encode(segment)).collect(Collectors.joining());
        return folder ? path + "/" : path;
    }
}
