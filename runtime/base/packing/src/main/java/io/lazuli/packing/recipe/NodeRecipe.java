package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.semver4j.Semver;

/** Installs with the package manager of the source, and runs its {@code build} script. */
final class NodeRecipe {

    private static final String FILE = "package.json";
    private static final Pattern MANAGER = Pattern.compile("(npm|pnpm|yarn)@([0-9]+\\.[0-9A-Za-z.-]+)(\\+.*)?");
    /** Such a start script serves the sources for their developer, or only the files of the build. */
    private static final Pattern SITE_SERVER = Pattern.compile("(?:^|\\s)(?:(?:react-scripts|craco|docusaurus) start"
            + "|(?:ng|webpack|vue-cli-service) serve|astro dev|gatsby develop|webpack-dev-server|vite|parcel)"
            + "(?! build)(?:\\s|$)");
    /** These libraries write a server, but their starters have no start script. */
    private static final Map<String, String> SERVERS = new TreeMap<>(Map.of("nuxt", "node .output/server/index.mjs",
            "@sveltejs/adapter-node", "node build", "@astrojs/node", "node dist/server/entry.mjs"));
    private static final Map<String, String> LTS_NAMES = Map.of("lts/fermium", "14", "lts/gallium", "16", "lts/hydrogen", "18",
            "lts/iron", "20", "lts/jod", "22", "lts/krypton", "24");
    private static final Map<String, String> PNPM_BY_LOCK_VERSION = Map.of("5", "7", "6", "8");
    private static final String DEFAULT_PNPM = "10";

    private final SourceFiles source;
    private final JsonNode json;

    private NodeRecipe(SourceFiles source) throws IOException, PackingException {
        this.source = source;
        this.json = source.json(FILE);
    }

    static boolean fits(SourceFiles source) {
        return source.hasAny(FILE);
    }

    static Recipe of(SourceFiles source) throws IOException, PackingException {
        return new NodeRecipe(source).recipe();
    }

    private Recipe recipe() throws IOException, PackingException {
        String start = script("start");
        boolean serves = start.isEmpty() ? source.hasAny("server.js") : !SITE_SERVER.matcher(start).find();
        String build = firstScript("heroku-postbuild", "build");
        String webLine = serves ? ""
                : SERVERS.keySet().stream().filter(this::dependsOn).map(SERVERS::get).findFirst().orElse("");
        Recipe.Start kind = (serves && !exportsNextSite()) || !webLine.isEmpty() ? Recipe.Start.PROGRAM
                : build.isEmpty() ? Recipe.Start.UNKNOWN : Recipe.Start.SITE;
        Manager manager = manager();
        return new Recipe("node", "Node.js with " + manager.program(), List.of(need()), Map.of("node_manager", manager.program(),
                "node_manager_package", manager.npmPackage(), "node_script", build, "node_prebuild",
                firstScript("heroku-prebuild"), "node_cleanup", firstScript("heroku-cleanup")), kind, webLine);
    }

    /** The first of these names that a script has; empty if none has. */
    private String firstScript(String... names) {
        return Stream.of(names).filter(name -> !script(name).isEmpty()).findFirst().orElse("");
    }

    private String script(String name) {
        return json.path("scripts").path(name).asText("").strip();
    }

    private boolean dependsOn(String library) {
        return json.path("dependencies").has(library) || json.path("devDependencies").has(library);
    }

    private boolean exportsNextSite() throws IOException, PackingException {
        List<String> configs = source.search("next\\.config\\.m?[jt]s", 1);
        return !configs.isEmpty()
                && source.find(configs.getFirst(), "(?dm)^[^/*\\n]*(?<!\\w)output: *[\"'](export)[\"']").isPresent();
    }

    private ToolchainNeed need() throws IOException, PackingException {
        String engine = json.path("engines").path("node").asText("").strip();
        Optional<SourceFiles.Pin> pin = engine.isEmpty() ? source.pin("node|nodejs", ".node-version", ".nvmrc")
                : Optional.of(new SourceFiles.Pin(engine, FILE));
        String range = pin.map(found -> found.version().toLowerCase(Locale.ROOT)).map(word -> LTS_NAMES.getOrDefault(word, word))
                .orElse("*");
        return range.matches("\\*|node|stable|latest|current|system|lts(/\\*)?") ? ToolchainNeed.any(Language.NODE)
                : ToolchainNeed.of(Language.NODE, range, pin.orElseThrow().version(), pin.orElseThrow().file());
    }

    /** @param npmPackage that has the program; empty for the npm of the toolchain */
    private record Manager(String program, String npmPackage) {

        static Manager of(String program, String version) {
            boolean berry = program.equals("yarn") && !version.matches("[01](\\..*)?");
            return new Manager(program, program.equals("npm") ? "" : (berry ? "@yarnpkg/cli-dist" : program) + "@" + version);
        }
    }

    private Manager manager() throws IOException, PackingException {
        Matcher named = MANAGER.matcher(json.path("packageManager").asText(""));
        if (named.matches()) {
            return Manager.of(named.group(1), named.group(2));
        }
        if (source.hasAny("pnpm-lock.yaml")) {
            return Manager.of("pnpm", pnpmVersion());
        }
        if (source.hasAny("yarn.lock")) {
            return Manager.of("yarn", source.tree().head("yarn.lock").contains("__metadata:") ? "4" : "1");
        }
        return Manager.of("npm", "");
    }

    /** Of an open range it takes the version that fits the lock file, since the newest may need a newer Node.js. */
    private String pnpmVersion() throws IOException {
        Matcher lock = Pattern.compile("lockfileVersion: ['\"]?([0-9]+)").matcher(source.tree().head("pnpm-lock.yaml"));
        String usual = PNPM_BY_LOCK_VERSION.getOrDefault(lock.find() ? lock.group(1) : "", DEFAULT_PNPM);
        String range = json.at("/devEngines/packageManager/version").asText(json.at("/engines/pnpm").asText(""));
        return !ToolchainNeed.isRange(range) || Semver.coerce(usual + ToolchainNeed.HIGHEST).satisfies(range) ? usual : range;
    }
}
