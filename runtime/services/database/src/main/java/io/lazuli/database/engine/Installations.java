package io.lazuli.database.engine;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the machine's PostgreSQL. Each call looks again, but asks a program for its version only once. Any thread; it blocks. */
public final class Installations {

    public static final int OLDEST_MAJOR_VERSION = 15;

    private static final Logger LOG = LoggerFactory.getLogger(Installations.class);
    private static final String KEY = "lazuli.database.bin-dir";
    private static final List<String> PROGRAMS = List.of("postgres", "initdb", "pg_basebackup", "pg_rewind", "pg_controldata");
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) (\\d{1,3})");
    private static final long VERSION_TIMEOUT_SECONDS = 20;
    /** Of Debian, Red Hat and Homebrew. Each has a folder {@code bin}. */
    private static final List<String> USUAL_PLACES = List.of("/usr/lib/postgresql/*", "/usr/pgsql-*",
            "/opt/homebrew/opt/postgresql*", "/usr/local/opt/postgresql*", "/home/linuxbrew/.linuxbrew/opt/postgresql*");

    private record Known(FileTime modified, int majorVersion) {}

    private final String binDir;
    private final Map<Path, Path> extensionFolders = new ConcurrentHashMap<>();
    private final Map<Path, Known> known = new ConcurrentHashMap<>();

    public Installations(Config config) {
        SettingsReader settings = new SettingsReader(config);
        binDir = settings.has(KEY) ? settings.stringOrEmpty(KEY) : "";
        if (!binDir.isEmpty() && !new File(binDir).isAbsolute()) {
            throw settings.wrong(KEY, "must be empty or an absolute path, not '" + binDir + "'");
        }
    }

    /** Ascending. */
    public List<Integer> majorVersions() {
        return List.copyOf(find().keySet());
    }

    /** @param name such as {@code pg_dump} */
    public Optional<Path> program(int majorVersion, String name) {
        return Optional.ofNullable(find().get(majorVersion)).map(bin -> bin.resolve(name)).filter(Files::isExecutable);
    }

    /** The folder with the control files of the installation that has this program. */
    Path extensionFolder(Path postgres) throws IOException, InterruptedException {
        Path folder = extensionFolders.get(postgres);
        if (folder == null) {
            Path bin = postgres.getParent();
            List<Path> shares = new ArrayList<>();
            if (Files.isExecutable(bin.resolve("pg_config"))) {
                Child.run(List.of(bin.resolve("pg_config").toString(), "--sharedir")).tail().stream()
                        .filter(line -> line.startsWith("/")).forEach(line -> shares.add(Path.of(line)));
            }
            // Some systems have pg_config only in their package for developers.
            shares.addAll(List.of(Path.of("/usr/share/postgresql/" + majorVersion(postgres)),
                    bin.resolveSibling("share/postgresql"), bin.resolveSibling("share/pgsql"), bin.resolveSibling("share")));
            folder = shares.stream().map(share -> share.resolve("extension"))
                    .filter(each -> Files.exists(each.resolve("plpgsql.control"))).findFirst()
                    .orElseThrow(() -> new IOException("the extensions of " + postgres + " are not found; install pg_config"));
            extensionFolders.put(postgres, folder);
        }
        return folder;
    }

    /** The library from which servers take upper and lower case, with its version. */
    static String localeLibrary() throws IOException, InterruptedException {
        return Child.run(List.of("/bin/sh", "-c", "getconf GNU_LIBC_VERSION")).tail().stream()
                .filter(line -> line.matches("glibc [0-9.]+")).findFirst()
                .orElse(System.getProperty("os.name") + (isMac() ? " " + System.getProperty("os.version") : ""));
    }

    static boolean isMac() {
        return System.getProperty("os.name").startsWith("Mac");
    }

    /** Says that a version is missing, and what helps. With 0, any version would do. */
    public String missing(int majorVersion) {
        boolean any = majorVersion == 0;
        String what = "PostgreSQL " + (any ? OLDEST_MAJOR_VERSION + " or newer" : majorVersion);
        if (!binDir.isEmpty()) {
            what += " is not in " + binDir + " (" + KEY + "); correct that setting, or remove it and run";
        } else {
            what += " is not installed; run";
        }
        if (Files.exists(Path.of("/etc/redhat-release"))) {
            return what + " 'sudo dnf install postgresql" + (any ? "" : majorVersion) + "-server'";
        }
        if (isMac()) {
            return what + " 'brew install postgresql" + (any ? "" : "@" + majorVersion) + "'";
        }
        return what + " 'sudo apt-get install postgresql" + (any ? "" : "-" + majorVersion) + "'";
    }

    private SortedMap<Integer, Path> find() {
        SortedMap<Integer, Path> found = new TreeMap<>();
        for (Path candidate : candidates()) {
            try {
                if (Files.isExecutable(candidate.resolve("postgres"))) {
                    Path server = candidate.resolve("postgres").toRealPath();
                    if (PROGRAMS.stream().map(server::resolveSibling).allMatch(Files::isExecutable)) {
                        found.putIfAbsent(majorVersion(server), server.getParent());
                    }
                }
            } catch (IOException e) {
                LOG.debug("cannot use the PostgreSQL in {}", candidate, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return found.tailMap(OLDEST_MAJOR_VERSION);
    }

    private List<Path> candidates() {
        if (!binDir.isEmpty()) {
            return List.of(Path.of(binDir));
        }
        List<Path> candidates = new ArrayList<>(searchPath());
        for (String place : USUAL_PLACES) {
            Path glob = Path.of(place);
            if (Files.isDirectory(glob.getParent())) {
                try (DirectoryStream<Path> homes = Files.newDirectoryStream(glob.getParent(), glob.getFileName().toString())) {
                    homes.forEach(home -> candidates.add(home.resolve("bin")));
                } catch (IOException e) {
                    LOG.debug("cannot list {}", glob.getParent(), e);
                }
            }
        }
        return candidates;
    }

    /** A program of the operating system, such as {@code setsid}. */
    static Optional<Path> systemProgram(String name) {
        return searchPath().stream().map(bin -> bin.resolve(name)).filter(Files::isExecutable).findFirst();
    }

    private static List<Path> searchPath() {
        return Pattern.compile(":").splitAsStream(System.getenv().getOrDefault("PATH", "") + ":/usr/bin:/bin")
                .filter(entry -> entry.startsWith("/") && new File(entry).isDirectory()).map(Path::of).toList();
    }

    private int majorVersion(Path server) throws IOException, InterruptedException {
        FileTime modified = Files.getLastModifiedTime(server);
        Known before = known.get(server);
        if (before != null && before.modified().equals(modified)) {
            return before.majorVersion();
        }
        Process process = new ProcessBuilder(server.toString(), "--version").redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            if (!process.waitFor(VERSION_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException(server + " does not tell its version");
            }
            String text = new String(output.readNBytes(output.available()), StandardCharsets.UTF_8);
            Matcher version = VERSION.matcher(text);
            if (!version.find()) {
                throw new IOException(server + " does not tell its version: " + text);
            }
            int majorVersion = Integer.parseInt(version.group(1));
            known.put(server, new Known(modified, majorVersion));
            return majorVersion;
        } finally {
            process.destroyForcibly();
        }
    }
}
