package io.lazuli.host.inspection;

import io.lazuli.host.inspection.UnusedFiles.Library;
import io.lazuli.host.inspection.UnusedFiles.Settings;
import io.lazuli.host.process.RoleHostLibraries;
import io.lazuli.host.process.RoleHostLibraries.Presence;
import io.lazuli.packing.ZipIndex;
import io.lazuli.packing.ZipSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the {@link UnusedFiles} in the archives of one package. It only searches the text of settings, because a parser would
 * follow their includes. It compares Java packages and not classes, because another version of a module has other classes.
 */
final class UnusedFileScan {

    private static final Set<String> SETTINGS = Set.of("application.conf", "application.json", "application.properties");
    private static final int MAX_SETTINGS_BYTES = 256 << 10;
    private static final Pattern PEKKO_KEY = Pattern.compile("(^|[{,])\\s*+\"?pekko\"?\\s*+[.{:=]|^\\s*+pekko\\s*+$");
    private static final Pattern COMMENT = Pattern.compile("\\s*+(#|//|!)");
    private static final Pattern SHARED_CLASS = Pattern.compile("(org/apache/pekko|scala)/.{1,300}\\.class");
    /** The name of a module's jar, with the versions of Scala and of the module. */
    private static final Pattern MODULE_JAR = Pattern.compile("((?:pekko|scala)-[a-z0-9-]+?)(_[0-9.]+)?(-[0-9].*)?\\.jar");
    /** Each asks all jars of the node. */
    private static final int MAX_LOOK_UPS = 20_000;

    private final List<Settings> settings = new ArrayList<>();
    private final List<Library> libraries = new ArrayList<>();
    private final RoleHostLibraries host = new RoleHostLibraries();
    private int lookUps;

    /** @param archive the library's path; empty for the package itself */
    void read(String archive, ZipSource zip) throws IOException {
        boolean ofHost = isModuleOfHost(archive);
        Map<String, ZipIndex.Entry> files = new TreeMap<>();
        Map<String, Presence> packages = new HashMap<>();
        ZipIndex.read(zip, false, (name, entry) -> {
            if (SETTINGS.contains(name)) {
                files.put(name, entry);
            } else if (!ofHost && lookUps < MAX_LOOK_UPS && SHARED_CLASS.matcher(name).matches()) {
                packages.compute(name.substring(0, name.lastIndexOf('/')), (directory, known) -> lookUp(name, known));
            }
        });
        for (Map.Entry<String, ZipIndex.Entry> file : files.entrySet()) {
            addSettings(archive.isEmpty() ? file.getKey() : file.getKey() + " of " + archive, file.getValue());
        }
        packages.entrySet().stream().filter(one -> one.getValue() != Presence.IN_ROLE_HOST)
                .min(Map.Entry.<String, Presence>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey()))
                .ifPresent(one -> libraries.add(new Library(
                        archive, one.getKey().replace('/', '.'), one.getValue() == Presence.IN_NODE)));
    }

    UnusedFiles result() {
        return new UnusedFiles(List.copyOf(settings), List.copyOf(libraries));
    }

    /** @param known of other classes of the same Java package; null if there were none */
    private Presence lookUp(String classFile, Presence known) {
        if (known == Presence.IN_ROLE_HOST) {
            return known;
        }
        lookUps++;
        Presence found = host.find(classFile);
        return known == null || found.compareTo(known) > 0 ? found : known;
    }

    private boolean isModuleOfHost(String archive) {
        String module = moduleOf(archive.substring(archive.indexOf('/') + 1));
        return !module.isEmpty() && host.jarNames().stream().map(UnusedFileScan::moduleOf).anyMatch(module::equals);
    }

    private static String moduleOf(String jarName) {
        Matcher matcher = MODULE_JAR.matcher(jarName);
        return matcher.matches() ? matcher.group(1) : "";
    }

    private void addSettings(String file, ZipIndex.Entry entry) throws IOException {
        List<String> lines = new String(entry.head(MAX_SETTINGS_BYTES), StandardCharsets.UTF_8).lines()
                .filter(line -> !COMMENT.matcher(line).lookingAt() && line.chars().anyMatch(Character::isLetterOrDigit)).toList();
        if (!lines.isEmpty()) {
            settings.add(new Settings(file, lines.stream().anyMatch(line -> PEKKO_KEY.matcher(line).find())));
        }
    }
}
