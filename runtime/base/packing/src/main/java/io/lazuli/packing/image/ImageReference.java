package io.lazuli.packing.image;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an image in a registry, by the grammar of Docker.
 *
 * @param registry a host in lower case, perhaps with a port
 * @param tag empty only if there is a digest, which goes before it in any case
 * @param digest may be empty
 */
public record ImageReference(String registry, String repository, String tag, String digest) {

    public static final String DOCKER_HUB = "docker.io";

    private static final Set<String> HUB_ALIASES = Set.of("index.docker.io", "registry-1.docker.io", "registry.hub.docker.com");
    private static final int MAX_NAME_CHARS = 255;
    private static final int MAX_PORT = 65_535;
    private static final String LABEL = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";
    private static final Pattern REGISTRY =
            Pattern.compile("(?:" + LABEL + "(?:\\." + LABEL + ")*|\\[[0-9a-fA-F:]+])(?::([1-9][0-9]{0,4}))?");
    private static final Pattern REPOSITORY = Pattern.compile("[a-z0-9]++(?:(?:__|[._/]|-++)[a-z0-9]++)*+");
    private static final Pattern TAG = Pattern.compile("\\w[\\w.-]{0,127}");

    /** Fills in Docker Hub, its {@code library/} and the tag {@code latest}. */
    public static ImageReference parse(String text) throws ImageException {
        if (text.contains("://")) {
            throw new ImageException("an image is named without a scheme, as [HOST[:PORT]/]NAME[:TAG][@DIGEST]");
        }
        if (Digests.isValid(text) || Digests.isValid(Digests.PREFIX + text)) {
            throw invalid(text, "it is an id, which no registry knows");
        }
        int at = text.indexOf('@');
        String digest = at < 0 ? "" : Digests.checked(text.substring(at + 1));
        String name = at < 0 ? text : text.substring(0, at);
        String tag = at < 0 ? "latest" : "";
        int colon = name.lastIndexOf(':');
        if (colon > name.lastIndexOf('/')) {
            tag = name.substring(colon + 1);
            name = name.substring(0, colon);
            if (!TAG.matcher(tag).matches()) {
                throw invalid(text, "a tag has 1 to 128 letters, digits and _ . -, and begins with neither . nor -");
            }
        }
        String first = name.substring(0, Math.max(0, name.indexOf('/')));
        // Docker also takes a word with a capital for a host. That is mostly a misspelt name, which is refused here.
        boolean hasHost = first.equalsIgnoreCase("localhost") || first.contains(".") || first.contains(":");
        String registry = hasHost ? registryOf(first) : DOCKER_HUB;
        String path = hasHost ? name.substring(first.length() + 1) : name;
        String repository = registry.equals(DOCKER_HUB) && !path.contains("/") ? "library/" + path : path;
        if (!isRepository(repository)) {
            throw invalid(text, "a name has at most " + MAX_NAME_CHARS + " lower-case letters and digits, with / . _ - between");
        }
        return new ImageReference(registry, repository, tag, digest);
    }

    public static boolean isRepository(String text) {
        return text.length() <= MAX_NAME_CHARS && REPOSITORY.matcher(text).matches();
    }

    /** Checks and normalises {@code HOST[:PORT]}. */
    public static String registryOf(String text) throws ImageException {
        Matcher matcher = REGISTRY.matcher(text);
        if (text.length() > MAX_NAME_CHARS || !matcher.matches() || !isServer(text)
                || (matcher.group(1) != null && Integer.parseInt(matcher.group(1)) > MAX_PORT)) {
            throw new ImageException(ImageException.quote(text) + " names no registry; write HOST or HOST:PORT");
        }
        String registry = text.toLowerCase(Locale.ROOT).replaceFirst("(\\..*):443$", "$1");
        return HUB_ALIASES.contains(registry) ? DOCKER_HUB : registry;
    }

    /** The grammar also admits what is neither a name nor an address, such as {@code 1.2}. */
    private static boolean isServer(String text) {
        try {
            return new URI("//" + text).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static ImageException invalid(String text, String reason) {
        return new ImageException(
                ImageException.quote(text) + " names no image: " + reason + "; write [HOST[:PORT]/]NAME[:TAG][@DIGEST]");
    }

    public ImageReference withDigest(String other) {
        return new ImageReference(registry, repository, tag, other);
    }

    @Override
    public String toString() {
        return registry + "/" + repository + (tag.isEmpty() ? "" : ":" + tag) + (digest.isEmpty() ? "" : "@" + digest);
    }
}
