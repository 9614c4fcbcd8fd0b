package io.lazuli.spec.conf;

import io.lazuli.kernel.SettingsReader;
import io.lazuli.packing.image.ImageLock;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where a volume may be. It works on texts, so every node gives the same answer. */
final class VolumePaths {

    /** A sandbox needs these, or shows them read-only. */
    private static final Pattern OF_SANDBOX = Pattern.compile("/(tmp|etc)?|/(proc|dev|sys|usr|s?bin|lib(32|64|x32)?"
            + "|etc/(alternatives|ca-certificates|fonts|group|hosts|passwd|perl|php|pki|resolv\\.conf|ssl))(/.*)?");

    private static final Pattern OF_KERNEL = Pattern.compile("/|/(proc|dev|sys)(/.*)?");

    private VolumePaths() {}

    /** Returns the path without empty parts and single dots. */
    static String read(SettingsReader volume, String key) {
        String text = volume.string(key).strip();
        if (!isPrintable(text)) {
            throw volume.wrong(key, "must have at most " + PackageLimits.MAX_VOLUME_PATH_BYTES + " bytes of printable text");
        }
        String path = Stream.of(text.split("/")).filter(part -> !part.isEmpty() && !part.equals("."))
                .collect(Collectors.joining("/", text.startsWith("/") ? "/" : "", ""));
        problem(path).ifPresent(problem -> {
            throw volume.wrong(key, "'" + text + "' " + problem);
        });
        return path;
    }

    /** Returns the normalized path of a volume or a mounted file of an image. */
    static String inImage(SettingsReader reader, String key, String text) {
        problemInImage(text).ifPresent(problem -> {
            throw reader.wrong(key, problem);
        });
        return ImageLock.normalized(text);
    }

    static Optional<String> problemInImage(String text) {
        if (!isPrintable(text)) {
            return Optional.of("a path must have at most " + PackageLimits.MAX_VOLUME_PATH_BYTES + " bytes of printable text");
        }
        if (!text.startsWith("/") || (text + "/").contains("/../")) {
            return Optional.of("'" + text + "' must be an absolute path in the image without '..', such as /var/lib/app");
        }
        return OF_KERNEL.matcher(ImageLock.normalized(text)).matches()
                ? Optional.of("nothing can be mounted at '" + text + "'; name a path outside /proc, /sys and /dev, and not /")
                : Optional.empty();
    }

    private static boolean isPrintable(String text) {
        return text.codePoints().noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)
                && text.getBytes(StandardCharsets.UTF_8).length <= PackageLimits.MAX_VOLUME_PATH_BYTES;
    }

    private static Optional<String> problem(String path) {
        if (path.isEmpty()) {
            return Optional.of("is the whole package, whose code an update must replace; name a directory in it");
        }
        if (("/" + path + "/").contains("/../")) {
            return Optional.of("must not have '..'; name the directory itself");
        }
        if (path.chars().anyMatch(c -> "\\$*".indexOf(c) >= 0)) {
            return Optional.of("must name one directory, with forward slashes and without variables or patterns");
        }
        if (path.startsWith("~") && !path.startsWith("~/")) {
            return Optional.of("must name a directory within the program's home, such as ~/.config");
        }
        return OF_SANDBOX.matcher(path).matches()
                ? Optional.of("belongs to the system, so no volume can be there; use a path such as data or /var/lib/app")
                : Optional.empty();
    }

    static boolean contains(String outer, String inner) {
        return (expanded(inner) + "/").startsWith(expanded(outer) + "/");
    }

    /** The home in a sandbox is its {@code /tmp}. */
    private static String expanded(String path) {
        return path.replaceFirst("^~/", "/tmp/");
    }
}
