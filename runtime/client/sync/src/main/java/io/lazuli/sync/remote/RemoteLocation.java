package io.lazuli.sync.remote;

/** Where a folder lies in the cloud. The prefix is empty or ends with a slash. */
public record RemoteLocation(String account, String container, String prefix) {

    /**
     * Reads {@code CONTAINER[/PREFIX]}.
     *
     * @throws IllegalArgumentException with a text for the user, which does not repeat what may be a mistyped link
     */
    public static RemoteLocation of(String account, String text) {
        String[] parts = text.replaceFirst("/+\\z", "").split("/", 2);
        if (!parts[0].matches("\\$web|(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*")) {
            throw new IllegalArgumentException("write CONTAINER[/PREFIX] or a link after the folder; the name of a container has "
                    + "3 to 63 small letters, digits and single hyphens");
        }
        String prefix = parts.length == 1 ? "" : parts[1] + "/";
        if (("/" + prefix).matches("(?s).*/\\.{0,2}/.*")) {
            throw new IllegalArgumentException("no part of a prefix may be empty, '.' or '..'");
        }
        return new RemoteLocation(account, parts[0], prefix);
    }

    @Override
    public String toString() {
        return account + "/" + container + "/" + prefix;
    }
}
