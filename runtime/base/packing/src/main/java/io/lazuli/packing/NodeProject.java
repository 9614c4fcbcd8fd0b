package io.lazuli.packing;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigUtil;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code package.json} at the top of a folder. */
public final class NodeProject {

    static final String FILE = "package.json";
    static final String MODULES = "node_modules";

    private static final Set<String> RUNNERS = Set.of("node", "nodejs", "npm", "npx", "yarn", "pnpm");
    /** What npm runs if there is no start script. */
    private static final String DEFAULT_SERVER = "server.js";
    private static final int MAX_NAMED = 5;

    private final Tree tree;
    private final JsonNode json;

    private NodeProject(Tree tree, JsonNode json) {
        this.tree = tree;
        this.json = json;
    }

    static Optional<NodeProject> of(Tree tree) throws IOException, PackingException {
        Optional<String> text = tree.text(FILE);
        try {
            return text.isEmpty() ? Optional.empty()
                    : Optional.of(new NodeProject(tree, new ObjectMapper().readTree(text.get())));
        } catch (JsonProcessingException e) {
            throw new PackingException(FILE + " is no valid JSON"
                    + (e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr()) + ": " + e.getOriginalMessage());
        }
    }

    /** Refuses a folder without its dependencies if one of these commands uses them. They may be only for a build. */
    public static void checkModules(Tree tree, List<List<String>> commands) throws IOException, PackingException {
        Set<String> words = commands.stream().flatMap(List::stream).flatMap(text -> Stream.of(text.split("[\\s;&|()\"']+")))
                .collect(Collectors.toSet());
        Optional<NodeProject> project = words.isEmpty() ? Optional.empty() : of(tree);
        if (project.isPresent() && words.stream().anyMatch(project.get()::isOfNode)) {
            project.get().checkModules();
        }
    }

    private boolean isOfNode(String word) {
        return RUNNERS.contains(word.substring(word.lastIndexOf('/') + 1)) || word.contains(MODULES + "/")
                || word.matches(".*\\.[cm]?js") || json.path("dependencies").has(word);
    }

    /** A shell runs the script in place of npm, which a node need not have, and which ends before its script on SIGTERM. */
    Optional<FoundRoles> roles() throws PackingException {
        Optional<String> start = script("start").or(() -> tree.file(DEFAULT_SERVER).map(any -> "node " + DEFAULT_SERVER));
        if (start.isEmpty()) {
            return Optional.empty();
        }
        checkModules();
        String line = script("prestart").map(before -> "(" + before + "\n) || exit; ").orElse("") + start.get();
        StringJoiner settings = new StringJoiner(", ", "settings { ", " }");
        for (String key : List.of("name", "version")) {
            if (json.path(key).isTextual()) {
                settings.add("npm_package_" + key + " = " + ConfigUtil.quoteString(json.path(key).asText()));
            }
        }
        return Optional.of(new FoundRoles(FILE, "roles.web { kind = web, " + ShellLine.key(line) + ", " + settings + " }\n",
                FILE + ": the web role runs '" + start.get() + "'"));
    }

    /** Whether the files beside it are sources rather than a finished site. */
    boolean hasSources() {
        return script("build").isPresent() || !json.path("dependencies").isEmpty();
    }

    private Optional<String> script(String name) {
        return Optional.ofNullable(json.path("scripts").path(name).textValue()).map(String::strip)
                .filter(text -> !text.isEmpty());
    }

    private void checkModules() throws PackingException {
        List<String> missing = json.path("dependencies").properties().stream().map(Map.Entry::getKey)
                .filter(name -> !json.path("optionalDependencies").has(name) && !tree.isFolder(MODULES + "/" + name)).toList();
        // Yarn's Plug'n'Play has no such folder.
        if (!missing.isEmpty() && tree.file(".pnp.cjs").isEmpty()) {
            throw PackingException.lacksBuild(MODULES + (tree.isFolder(MODULES) ? " lacks " : " is missing, with ")
                    + String.join(", ", missing.subList(0, Math.min(MAX_NAMED, missing.size())))
                    + (missing.size() > MAX_NAMED ? " and " + (missing.size() - MAX_NAMED) + " more" : "") + ", which " + FILE
                    + " depends on; use 'lazuli deploy --build', or run 'npm install' in the folder, and do not name "
                    + MODULES + " in " + Selection.IGNORE_FILE);
        }
    }
}
