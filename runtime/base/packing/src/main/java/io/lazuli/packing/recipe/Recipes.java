package io.lazuli.packing.recipe;

import com.typesafe.config.ConfigObject;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.BuildOutput;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the recipes of a source that is not built by a Dockerfile. The command line and the nodes decide alike. */
public final class Recipes {

    private static final Pattern NODE_COMMAND = Pattern.compile("(?<!\\w)(node|npm|npx|pnpm|yarn)(?!\\w)");

    private Recipes() {}

    public static BuildNeed needOf(SourceFolder folder) throws IOException {
        return folder.need(Recipes::recognizes);
    }

    /** Whether it has the files of a language with a recipe. It reads only names. */
    public static boolean recognizes(Tree tree) {
        SourceFiles source = new SourceFiles(tree);
        return MavenRecipe.fits(source) || PythonRecipe.fits(source) || NodeRecipe.fits(source)
                || DotnetRecipe.fitsBelowTop(source);
    }

    /** The key {@code build} of its {@code service.conf}. */
    public static Optional<String> configuredCommand(Tree tree) throws IOException, PackingException {
        ConfigObject conf = ServiceConfText.ofSource(tree);
        if (!conf.containsKey(BuildNeed.COMMAND_KEY)) {
            return Optional.empty();
        }
        if (conf.get(BuildNeed.COMMAND_KEY).unwrapped() instanceof String command && !command.isBlank()) {
            return Optional.of(command);
        }
        throw new PackingException("service.conf: 'build' must be one command in quotation marks, as in: build = \"make\"");
    }

    /**
     * @param given the build command of the deploy, which goes before that of the source
     * @throws PackingException if the source cannot be built, or its result could not run
     */
    public static BuildPlan plan(Tree tree, Optional<String> given) throws IOException, PackingException {
        SourceFiles source = new SourceFiles(tree);
        String command = given.isPresent() ? given.get() : configuredCommand(tree).orElse("");
        boolean declared = !source.procfile().isBlank() || ServiceConfText.ofSource(tree).containsKey("roles");
        List<Recipe> recipes = recipes(source, source.procfile() + "\n" + command);
        Optional<ToolchainNeed> other = OtherLanguages.need(source);
        Optional<Recipe> leading = recipes.stream().min(Comparator.comparing(Recipe::start));
        Recipe.Start start = leading.map(Recipe::start).orElse(Recipe.Start.UNKNOWN);
        if (command.isEmpty()) {
            refuseWithoutCommand(start, other, declared || recipes.isEmpty());
        }
        BuildOutput.Kind kind = recipes.isEmpty() && command.isEmpty() ? BuildOutput.Kind.SOURCE
                : !declared && other.isEmpty() && start == Recipe.Start.SITE ? BuildOutput.Kind.SITE
                : BuildOutput.Kind.APPLICATION;
        List<ToolchainNeed> needs = Stream.concat(other.filter(any -> start != Recipe.Start.PROGRAM).stream(),
                recipes.stream().flatMap(recipe -> recipe.needs().stream())).toList();
        // Django collects the assets that Node.js has built.
        String script = ScriptText.of(recipes.reversed(), Map.of("build_command", command,
                "has_roles", Boolean.toString(declared), "is_site", Boolean.toString(kind == BuildOutput.Kind.SITE),
                "web_line", declared ? "" : leading.map(Recipe::webLine).orElse("")));
        String title = !command.isEmpty() ? "build command" : recipes.isEmpty() ? "files as they are"
                : recipes.stream().map(Recipe::title).collect(Collectors.joining(", and "));
        return new BuildPlan(title, needs, script, BuildOutput.of(kind, tree));
    }

    private static void refuseWithoutCommand(Recipe.Start start, Optional<ToolchainNeed> other, boolean mayHaveRoles)
            throws PackingException {
        if (other.isPresent() && start != Recipe.Start.PROGRAM) {
            String tool = other.get().language() == Language.JAVA ? "Gradle" : other.get().language().title();
            throw new PackingException("there is no recipe for " + tool + "; add a Dockerfile, or give --build-command");
        }
        if (start == Recipe.Start.UNKNOWN && !mayHaveRoles) {
            throw new PackingException("found nothing that starts the application; add a Procfile with a line 'web: COMMAND'");
        }
    }

    /** That of the application's own language comes first. Maven and MSBuild call npm themselves. */
    private static List<Recipe> recipes(SourceFiles source, String commands) throws IOException, PackingException {
        if (MavenRecipe.fits(source)) {
            return List.of(MavenRecipe.of(source));
        }
        boolean python = PythonRecipe.fits(source);
        if (DotnetRecipe.fits(source) || (!python && !NodeRecipe.fits(source) && DotnetRecipe.fitsBelowTop(source))) {
            return List.of(DotnetRecipe.of(source));
        }
        List<Recipe> recipes = new ArrayList<>();
        if (python) {
            recipes.add(PythonRecipe.of(source));
        }
        if (NodeRecipe.fits(source)) {
            Recipe node = NodeRecipe.of(source);
            // Beside Python, a package.json often has only the developers' tools.
            if (!python || node.start() != Recipe.Start.UNKNOWN || NODE_COMMAND.matcher(commands).find()) {
                recipes.add(node);
            }
        }
        return recipes;
    }
}
