package io.lazuli.host.unsaved;

import io.lazuli.spec.agent.UnsavedPath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells data from the other files that a run of an image has written. Paths are absolute. Pure. */
record ImageLayout(long startedSeconds, List<String> volumes) {

    /** Nothing in them counts. */
    static final List<String> SYSTEM_DIRECTORIES = List.of("/dev", "/run", "/tmp", "/var/cache", "/var/lock", "/var/log",
            "/var/run", "/var/tmp", "/var/lib/apt", "/var/lib/dpkg", "/var/lib/apache2", "/var/lib/nginx", "/var/lib/php",
            "/lib/apk", "/etc/ssl");

    /** For so long an entrypoint may prepare what it prepares again at the next start. */
    private static final long START_SECONDS = 60;
    /** In a directory of this name, s6 and runit note whether a service runs. */
    private static final String SUPERVISOR_STATE = "supervise";
    private static final Pattern CONFIGURATION = Pattern.compile("(?s).*\\.(conf|cnf|cfg|ini|env|properties)");
    private static final Pattern PREPARED = Pattern.compile("""
            /(usr|bin|sbin|lib)/.* | .*/(etc|\\.?conf(ig)?|conf\\.d|webapps|static|assets)/.* | .*/\\.[^/]*
            | .*\\.(json|ya?ml|toml|xml|pem|crt|key|map)
            """, Pattern.COMMENTS | Pattern.DOTALL);
    private static final Pattern DATABASE = Pattern.compile("(?s).*\\.(db|sqlite3?|rdb|aof)(-wal)?");
    private static final Pattern DATA_DIRECTORY =
            Pattern.compile("(?s)(/var/lib/[^/]+|.*?/(data|db|files|media|state|storage|uploads))/");

    /** What stands for the file in a warning; empty if nobody would miss it. */
    Optional<UnsavedPath> placeOf(String file, long modifiedSeconds, long changedSeconds) {
        if (isDisposable(file) || isPrepared(file, modifiedSeconds, changedSeconds)) {
            return Optional.empty();
        }
        Matcher data = DATA_DIRECTORY.matcher(file);
        String directory = data.lookingAt() && canBeVolume(data.group(1)) ? data.group(1)
                : file.substring(0, file.lastIndexOf('/'));
        return Optional.of(canBeVolume(directory) ? new UnsavedPath(directory, UnsavedPath.Kind.DIRECTORY)
                : new UnsavedPath(file, UnsavedPath.Kind.FILE));
    }

    private boolean canBeVolume(String directory) {
        return !directory.isEmpty() && !directory.equals("/etc")
                && volumes.stream().noneMatch(volume -> volume.startsWith(directory + "/"));
    }

    private static boolean isDisposable(String file) {
        List<String> names = List.of(file.split("/", -1));
        return DisposableFiles.isFile(names.getLast()) || names.subList(1, names.size() - 1).stream()
                .anyMatch(name -> name.endsWith("_temp") || name.equals(SUPERVISOR_STATE)
                        || DisposableFiles.isDirectory(name, name));
    }

    /** A file that is older than the run was only copied, or given to another owner. */
    private boolean isPrepared(String file, long modifiedSeconds, long changedSeconds) {
        boolean isConfiguration = CONFIGURATION.matcher(file).matches();
        if (changedSeconds > startedSeconds + START_SECONDS) {
            return isConfiguration && file.startsWith("/etc/");
        }
        return modifiedSeconds < startedSeconds || isConfiguration || PackageLayout.isCode(file)
                || (PREPARED.matcher(file).matches() && !DATABASE.matcher(file).matches()
                        && !DATA_DIRECTORY.matcher(file).lookingAt());
    }
}
