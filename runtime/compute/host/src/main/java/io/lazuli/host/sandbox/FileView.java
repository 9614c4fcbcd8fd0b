package io.lazuli.host.sandbox;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which files a sandbox sees. Each has the path that it has outside. Of the rules for a file and its directories the innermost
 * holds, so a key below a shown directory stays hidden, and a package below a hidden one is shown. Blocks; for one thread.
 */
final class FileView {

    private enum Access { READ, WRITE, NONE }

    private record Rule(Access access, Path source) {}

    private static final List<String> SYSTEM = List.of(
            "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32", "/sys/devices/system/cpu");
    /** What libraries and runtimes read. The rest of {@code /etc} belongs to services, and may have their passwords. */
    private static final List<String> ETC = List.of(
            "alternatives", "ca-certificates", "crypto-policies", "fonts", "gai.conf", "group", "host.conf", "hosts",
            "ld.so.cache", "libreoffice", "locale.alias", "localtime", "mime.types", "nsswitch.conf", "os-release", "passwd",
            "perl", "php", "pki/ca-trust", "pki/java", "pki/tls/cert.pem", "pki/tls/certs/ca-bundle.crt", "pki/tls/openssl.cnf",
            "protocols", "resolv.conf", "services", "ssl/ca-bundle.pem", "ssl/cert.pem", "ssl/certs", "ssl/openssl.cnf",
            "terminfo", "timezone");
    private static final String ETC_OF_RUNTIMES = "{java,java-*,python3*,ld-musl-*}";
    /** The {@code /etc} and {@code /var} of what was installed by hand. */
    private static final List<String> LOCAL_STATE = List.of("/usr/local/etc", "/usr/local/var");
    private static final List<String> OF_KERNEL = List.of("/proc", "/dev", "/sys");
    /** Never hidden as a whole, because nothing runs without them. */
    private static final Pattern ESSENTIAL = Pattern.compile(
            "/|/etc/ssl/certs|(/usr(/local)?)?(/(s?bin|lib(32|64|x32|exec)?|share))?");

    /** By real paths. A directory comes before what is in it. */
    private final Map<Path, Rule> rules = new TreeMap<>();
    private final Map<Path, Path> links = new TreeMap<>();

    void readSystem() throws IOException {
        for (String path : LOCAL_STATE) {
            hide(Path.of(path));
        }
        for (String path : SYSTEM) {
            read(Path.of(path));
        }
        for (String name : ETC) {
            read(Path.of("/etc", name));
        }
        try (DirectoryStream<Path> ofRuntimes = Files.newDirectoryStream(Path.of("/etc"), ETC_OF_RUNTIMES)) {
            for (Path path : ofRuntimes) {
                read(path);
            }
        }
    }

    /** Does nothing if the path does not exist or is hidden itself. */
    void read(Path path) throws IOException {
        if (Files.exists(path)) {
            Path real = linked(path);
            rules.putIfAbsent(real, new Rule(Access.READ, real));
        }
    }

    /** Shows the directory {@code source} in the place of {@code path}. Both exist. */
    void write(Path path, Path source) throws IOException {
        rules.put(linked(path), new Rule(Access.WRITE, source.toRealPath()));
    }

    /** As {@link #write}, for a place that the machine may lack. It has no link in its path. */
    void mount(Path place, Path source, boolean readOnly) throws IOException {
        rules.put(place, new Rule(readOnly ? Access.READ : Access.WRITE, source.toRealPath()));
    }

    /** Why nothing can be mounted there. No mount may lie below it, or bubblewrap would follow the links that code has left. */
    Optional<String> mountProblem(Path place) throws IOException {
        if (OF_KERNEL.stream().anyMatch(place::startsWith)) {
            return Optional.of("that path belongs to the kernel");
        }
        Optional<Path> needed = Stream.concat(
                rules.keySet().stream().filter(path -> path.startsWith(place))
                        .filter(path -> rules.get(path).access() != Access.NONE),
                links.keySet().stream().filter(link -> link.startsWith(place) || place.startsWith(link))).findFirst();
        if (needed.isPresent()) {
            return Optional.of("the sandbox needs " + needed.get());
        }
        return isRead(place) && !(Files.isDirectory(place) && place.toRealPath().equals(place))
                ? Optional.of("the sandbox shows that part of the machine read-only, and it has no such directory")
                : Optional.empty();
    }

    /** Shows the file {@code source} read-only in the place of {@code path}, which the machine may lack. */
    void replace(Path path, Path source) throws IOException {
        rules.put(Files.exists(path) ? linked(path) : path, new Rule(Access.READ, source.toRealPath()));
    }

    /** A file is hidden with its directory. A cover on the file alone would fall off when the file is replaced. */
    void hide(Path path) throws IOException {
        if (Files.exists(path)) {
            Path real = path.toRealPath();
            List<Path> all = Files.isDirectory(real) ? List.of(real)
                    : List.of(real, real.getParent(), path.toAbsolutePath().getParent().toRealPath());
            all.stream().filter(one -> !ESSENTIAL.matcher(one.toString()).matches())
                    .forEach(one -> rules.put(one, new Rule(Access.NONE, one)));
        }
    }

    /** Whether the sandbox has this very file. */
    boolean shows(Path path) {
        try {
            Path real = path.toRealPath();
            return around(real).filter(rule -> rule.access() != Access.NONE && real.startsWith(rule.source())).isPresent();
        } catch (IOException missing) {
            return false;
        }
    }

    /** The options of bubblewrap. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>();
        List<String> covers = new ArrayList<>();
        rules.forEach((path, rule) -> {
            String place = path.toString();
            boolean shown = isRead(path.getParent());
            if (rule.access() == Access.WRITE) {
                arguments.addAll(List.of("--bind", rule.source().toString(), place));
            } else if (rule.access() == Access.READ && !(shown && rule.source().equals(path))) {
                arguments.addAll(List.of("--ro-bind", rule.source().toString(), place));
            } else if (rule.access() == Access.NONE && shown && Files.isDirectory(path)) {
                arguments.addAll(List.of("--tmpfs", place));
                covers.addAll(List.of("--remount-ro", place));
            } else if (rule.access() == Access.NONE && shown) {
                arguments.addAll(List.of("--ro-bind", "/dev/null", place));
            }
        });
        links.forEach((link, target) -> {
            if (!isRead(link) && links.keySet().stream().noneMatch(other -> !other.equals(link) && link.startsWith(other))) {
                arguments.addAll(List.of("--symlink", target.toString(), link.toString()));
            }
        });
        arguments.addAll(covers);
        return arguments;
    }

    /** Returns the real path, to which the given one will lead. */
    private Path linked(Path path) throws IOException {
        Path given = path.toAbsolutePath().normalize();
        Path real = path.toRealPath();
        if (!given.equals(real)) {
            links.put(given, real);
        }
        return real;
    }

    private boolean isRead(Path path) {
        return around(path).filter(rule -> rule.access() == Access.READ).isPresent();
    }

    private Optional<Rule> around(Path path) {
        return Stream.iterate(path, Objects::nonNull, Path::getParent).map(rules::get).filter(Objects::nonNull).findFirst();
    }
}
