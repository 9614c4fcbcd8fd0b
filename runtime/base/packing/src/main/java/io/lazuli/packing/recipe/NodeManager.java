package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;

/**
 * Chooses the package manager of a source. Bun and most versions are only wishes: the script goes on without one that it
 * cannot install, and warns.
 */
final class NodeManager {

    private static final String NPM = "npm";
    private static final String PNPM = "pnpm";
    private static final String YARN = "yarn";
    private static final String BUN = "bun";
    private static final String PNPM_LOCK = "pnpm-lock.yaml";
    private static final String YARN_LOCK = "yarn.lock";
    private static final Map<String, List<String>> LOCKS = Map.of(NPM, List.of("npm-shrinkwrap.json", "package-lock.json"),
            PNPM, List.of(PNPM_LOCK), YARN, List.of(YARN_LOCK), BUN, List.of("bun.lock", "bun.lockb"));
    static final List<String> ALL_LOCKS =
            Stream.concat(LOCKS.values().stream().flatMap(List::stream), Stream.of("deno.lock")).sorted().toList();

    private static final Pattern NAMED = Pattern.compile("(npm|pnpm|yarn|bun)@([0-9]+\\.[0-9A-Za-z.-]+)(\\+.*)?");
    private static final Map<String, String> PNPM_BY_LOCK_VERSION = Map.of("5", "7", "6", "8");
    private static final Map<String, String> YARN_BY_LOCK_VERSION = Map.of("4", "2", "5", "3", "6", "3");
    private static final String DEFAULT_PNPM = "10";
    private static final String DEFAULT_BUN = "1";

    private final SourceFiles source;
    private final JsonNode json;
    private final FurtherWishes wishes;
    /** What {@code packageManager} says. Both are empty if it says nothing that can be read. */
    private final String namedProgram;
    private final String namedVersion;
    /** It installs the libraries, unless Bun does. */
    private final String program;

    NodeManager(SourceFiles source, JsonNode json, FurtherWishes wishes) {
        this.source = source;
        this.json = json;
        this.wishes = wishes;
        Matcher named = NAMED.matcher(json.path("packageManager").asText(""));
        this.namedProgram = named.matches() ? named.group(1) : "";
        this.namedVersion = named.matches() ? named.group(2) : "";
        this.program = !namedProgram.isEmpty() && !namedProgram.equals(BUN) ? namedProgram
                : source.hasAny(PNPM_LOCK) ? PNPM : source.hasAny(YARN_LOCK) ? YARN : NPM;
    }

    /** The program that is meant to install the libraries. */
    String installer() throws IOException {
        // Bun can keep a yarn.lock beside its own, and says so in it.
        boolean otherLock = hasLock(NPM) || hasLock(PNPM)
                || (hasLock(YARN) && !source.tree().head(YARN_LOCK).contains("# bun ./bun.lock"));
        return namedProgram.equals(BUN) || (namedProgram.isEmpty() && !otherLock && wantsBun()) ? BUN : program;
    }

    /** Beside the lock file of another manager, Bun may still run the scripts. */
    boolean wantsBun() throws IOException {
        return hasLock(BUN) || !asked(BUN).isEmpty();
    }

    private boolean hasLock(String manager) {
        return LOCKS.get(manager).stream().anyMatch(source::hasAny);
    }

    /** The variables of the script. A package is empty for the npm of the toolchain, and for a wish that nobody has. */
    Map<String, String> arguments() throws IOException, PackingException {
        String version = program.equals(namedProgram) ? namedVersion : program.equals(PNPM) ? pnpmVersion()
                : source.tree().head(YARN_LOCK).contains("__metadata:") ? "4" : "1";
        String npmPackage = program.equals(NPM) ? ""
                : (program.equals(YARN) && !version.matches("[01](\\..*)?") ? "@yarnpkg/cli-dist" : program) + "@" + version;
        String wished = program.equals(NPM) || program.equals(namedProgram) ? "" : wishedPackage(npmPackage, version);
        String bun = !wantsBun() ? "" : ranges(BUN).stream().findFirst().map(SourceFiles.Pin::version).orElse(DEFAULT_BUN);
        return Map.of("node_manager", program, "node_manager_package", npmPackage, "node_wished_package", wished,
                "node_bun_version", bun, "node_installer", installer(), "node_asked_versions", askedVersions());
    }

    /** Of an open range it takes the version that fits the lock file, since the newest may need a newer Node.js. */
    private String pnpmVersion() throws IOException {
        Matcher lock = Pattern.compile("lockfileVersion: ['\"]?([0-9]+)").matcher(source.tree().head(PNPM_LOCK));
        String usual = PNPM_BY_LOCK_VERSION.getOrDefault(lock.find() ? lock.group(1) : "", DEFAULT_PNPM);
        String range = json.at("/devEngines/packageManager/version").asText(json.at("/engines/pnpm").asText(""));
        return !ToolchainNeed.isRange(range) || isNewestOf(usual, range) ? usual : range;
    }

    private static boolean isNewestOf(String major, String range) {
        return Semver.coerce(major + ToolchainNeed.HIGHEST).satisfies(range);
    }

    /** Another major version may refuse the lock file, so a wish must fit that. */
    private String wishedPackage(String usual, String version) throws IOException, PackingException {
        Optional<String> range = ranges(program).stream().findFirst().map(SourceFiles.Pin::version);
        if (range.isEmpty() || !version.matches("[0-9]{1,6}") || range.get().equals(version)
                || isNewestOf(version, range.get())) {
            return "";
        }
        ToolchainNeed wish = ToolchainNeed.of(Language.NODE, range.get(), range.get(), NodeRecipe.FILE);
        Matcher lock = Pattern.compile("__metadata:\\s++version: ([0-9]++)").matcher(source.tree().head(YARN_LOCK));
        String major = program.equals(YARN) && lock.find() ? YARN_BY_LOCK_VERSION.getOrDefault(lock.group(1), version) : version;
        return wish.mayAccept(major) ? usual.substring(0, usual.lastIndexOf('@') + 1) + range.get() : "";
    }

    /** Lines of the form {@code PROGRAM FILE RANGE}, which the script compares with what it has installed. */
    private String askedVersions() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String manager : List.of(installer(), BUN)) {
            ranges(manager).forEach(pin -> lines.add(manager + " " + pin.file() + " " + pin.version()));
        }
        return String.join("\n", lines.stream().distinct().toList());
    }

    private List<SourceFiles.Pin> ranges(String manager) throws IOException {
        return asked(manager).stream().filter(pin -> isRange(pin.version())).toList();
    }

    /** npm would take a word for a tag, and some ranges for a file. */
    private static boolean isRange(String text) {
        return ToolchainNeed.isRange(text) && text.matches("[v0-9*<>=^~].*");
    }

    /** All versions of a manager that the source names. Exact ones tend to come first. */
    private List<SourceFiles.Pin> asked(String manager) throws IOException {
        List<SourceFiles.Pin> pins = new ArrayList<>();
        if (namedProgram.equals(manager)) {
            pins.add(new SourceFiles.Pin(namedVersion, NodeRecipe.FILE));
        }
        pins.addAll(manager.equals(BUN) ? wishes.pins(manager, ".bun-version") : wishes.pins(manager));
        NodeRecipe.pinsIn(json, manager).forEach(pins::add);
        return pins.stream().map(pin -> pin.version().equals("latest") ? new SourceFiles.Pin("*", pin.file()) : pin).toList();
    }

    /** Names the lock files and versions that the installation does not follow. */
    void warnOfOthers() throws IOException {
        String installer = installer();
        Optional<String> used = LOCKS.get(installer).stream().filter(source::hasAny).findFirst();
        wishes.passOver(ALL_LOCKS.stream().filter(lock -> !used.equals(Optional.of(lock))).toList(),
                installer + " installs the libraries" + used.map(" of "::concat).orElse(""));
        if (namedProgram.isEmpty() && json.has("packageManager")) {
            wishes.warn("packageManager of package.json is passed over, because it is no npm, pnpm, yarn or bun with a version"
                    + " such as @4.1.0");
        }
        for (String manager : List.of(NPM, PNPM, YARN, BUN)) {
            for (SourceFiles.Pin pin : asked(manager)) {
                boolean installed = manager.equals(installer) || manager.equals(BUN);
                // A text such as 'please-use-pnpm' keeps other managers away.
                if (installed != isRange(pin.version())) {
                    wishes.warn("the version of " + manager + " in " + pin.file() + " is passed over, because "
                            + (installed ? "it is no version number or range" : installer + " installs the libraries"));
                }
            }
        }
    }
}
