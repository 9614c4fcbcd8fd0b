package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Installs with the package manager of the source, and runs its {@code build} script. */
final class NodeRecipe {

    static final String FILE = "package.json";
    private static final String TOOL_NAMES = "node|nodejs";
    private static final String[] VERSION_FILES = {".node-version", ".nvmrc"};
    /** Such a start script serves the sources for their developer, or only the files of the build. */
    private static final Pattern SITE_SERVER = Pattern.compile("(?:^|\\s)(?:(?:react-scripts|craco|docusaurus) start"
            + "|(?:ng|webpack|vue-cli-service) serve|astro dev|gatsby develop|webpack-dev-server|vite|parcel)"
            + "(?! build)(?:\\s|$)");
    /** These libraries write a server, but their starters have no start script. */
    private static final Map<String, String> SERVERS = new TreeMap<>(Map.of("nuxt", "node .output/server/index.mjs",
            "@sveltejs/adapter-node", "node build", "@astrojs/node", "node dist/server/entry.mjs"));
    private static final Map<String, String> LTS_NAMES = Map.of("lts/fermium", "14", "lts/gallium", "16", "lts/hydrogen", "18",
            "lts/iron", "20", "lts/jod", "22", "lts/krypton", "24");

    private final SourceFiles source;
    private final JsonNode json;
    private final FurtherWishes wishes;
    private final NodeManager manager;

    private NodeRecipe(SourceFiles source) throws IOException, PackingException {
        this.source = source;
        this.json = source.json(FILE);
        this.wishes = new FurtherWishes(source);
        this.manager = new NodeManager(source, json, wishes);
    }

    static boolean fits(SourceFiles source) {
        return source.hasAny(FILE);
    }

    /** @param hasCommand whether a build command installs the libraries */
    static Recipe of(SourceFiles source, boolean hasCommand) throws IOException, PackingException {
        return new NodeRecipe(source).recipe(hasCommand);
    }

    static boolean hasStartScript(SourceFiles source) throws IOException, PackingException {
        return !new NodeRecipe(source).script("start").isEmpty();
    }

    /** The program that runs a script of this source. */
    static String runtime(SourceFiles source) throws IOException, PackingException {
        return new NodeRecipe(source).manager.wantsBun() ? "bun" : "node";
    }

    private Recipe recipe(boolean hasCommand) throws IOException, PackingException {
        String start = script("start");
        boolean serves = start.isEmpty() ? source.hasAny("server.js") : !SITE_SERVER.matcher(start).find();
        String build = firstScript("heroku-postbuild", "build");
        String webLine = serves ? ""
                : SERVERS.keySet().stream().filter(this::dependsOn).map(SERVERS::get).findFirst().orElse("");
        Recipe.Start kind = (serves && !exportsNextSite()) || !webLine.isEmpty() ? Recipe.Start.PROGRAM
                : build.isEmpty() ? Recipe.Start.UNKNOWN : Recipe.Start.SITE;
        ToolchainNeed need = need();
        boolean installs = fits(source);
        Map<String, String> arguments = new TreeMap<>(manager.arguments());
        arguments.putAll(Map.of("node_installs", Boolean.toString(installs), "node_script", build,
                "node_prebuild", firstScript("heroku-prebuild"), "node_cleanup", firstScript("heroku-cleanup")));
        if (installs && !hasCommand) {
            manager.warnOfOthers();
        }
        return new Recipe("node", installs ? "Node.js with " + manager.installer() : "Node.js", List.of(need), arguments, kind,
                webLine, wishes.preferred(), wishes.warnings(), List.of());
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
        Optional<SourceFiles.Pin> pin = engine.isEmpty() ? source.pin(TOOL_NAMES, VERSION_FILES)
                : Optional.of(new SourceFiles.Pin(engine, FILE));
        ToolchainNeed need = pin.isPresent() ? read(pin.get()) : ToolchainNeed.any(Language.NODE);
        wishes.prefer(Stream.concat(wishes.pins(TOOL_NAMES, VERSION_FILES).stream(), pinsIn(json, "node")).toList(), need,
                NodeRecipe::read);
        return need;
    }

    private static ToolchainNeed read(SourceFiles.Pin pin) throws PackingException {
        String word = pin.version().toLowerCase(Locale.ROOT);
        String range = LTS_NAMES.getOrDefault(word, word);
        return range.matches("\\*|node|stable|latest|current|system|lts(/\\*)?") ? ToolchainNeed.any(Language.NODE)
                : ToolchainNeed.of(Language.NODE, range, pin.version(), pin.file());
    }

    /** The versions of a program in {@code volta}, {@code devEngines} and {@code engines}. */
    static Stream<SourceFiles.Pin> pinsIn(JsonNode json, String program) {
        Stream<String> ofDevelopers = Stream.of("runtime", "packageManager").map(json.path("devEngines")::path)
                .flatMap(entry -> entry.isArray() ? entry.valueStream() : Stream.of(entry))
                .filter(entry -> entry.path("name").asText().equals(program)).limit(1)
                .map(entry -> entry.path("version").asText("*"));
        return Stream.of(Stream.of(json.path("volta").path(program).asText("")), ofDevelopers,
                Stream.of(json.path("engines").path(program).asText(""))).flatMap(Function.identity())
                .filter(version -> !version.isBlank()).map(version -> new SourceFiles.Pin(version.strip(), FILE));
    }
}
