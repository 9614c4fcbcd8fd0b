package io.lazuli.packing.recipe;

import com.typesafe.config.ConfigObject;
import io.lazuli.packing.BuildNeed;
import io.lazuli.packing.BuildOutput;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.ServiceConfText;
import io.lazuli.packing.SourceFolder;
import io.lazuli.packing.Tree;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the build of a source that is not built by a Dockerfile. The command line and the nodes decide alike. */
public final class Recipes {

    private Recipes() {}

    public static BuildNeed needOf(SourceFolder folder) throws IOException {
        return folder.need(Recipes::recognizes);
    }

    /** Whether it has the files of a language with a recipe. It reads only names. */
    public static boolean recognizes(Tree tree) {
        return RecipeChoice.recognizes(new SourceFiles(tree));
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
        RecipeChoice choice = RecipeChoice.of(source, command, declared);
        List<Recipe> recipes = choice.recipes();
        Optional<Recipe> leading = recipes.stream().min(Comparator.comparing(Recipe::start));
        Recipe.Start start = leading.map(Recipe::start).orElse(Recipe.Start.UNKNOWN);
        if (command.isEmpty() && start == Recipe.Start.UNKNOWN && !declared && !recipes.isEmpty()) {
            throw new PackingException("found nothing that starts the application; add a Procfile with a line 'web: COMMAND'");
        }
        // A command for such a language may write a program as well as a site.
        boolean mayBeProgram =
                !command.isEmpty() && RecipeDefinition.ALL.stream().anyMatch(one -> one.manifest(source).isPresent());
        BuildOutput.Kind kind = recipes.isEmpty() && command.isEmpty() ? BuildOutput.Kind.SOURCE
                : !declared && !mayBeProgram && start == Recipe.Start.SITE ? BuildOutput.Kind.SITE : BuildOutput.Kind.APPLICATION;
        List<String> warnings = Stream.concat(choice.warnings().stream(), ofAll(recipes, Recipe::warnings).stream()).toList();
        // The assets are built first, because the application's own language collects them.
        String script = ScriptText.of(recipes.reversed(), Map.of("build_command", command,
                "has_roles", Boolean.toString(declared), "is_site", Boolean.toString(kind == BuildOutput.Kind.SITE),
                "web_line", declared ? "" : leading.map(Recipe::webLine).orElse(""), "warnings", String.join("\n", warnings)));
        String title = !command.isEmpty() ? BuildPlan.COMMAND : recipes.isEmpty() ? "files as they are"
                : recipes.stream().map(Recipe::title).collect(Collectors.joining(", and "));
        return new BuildPlan(title, ofAll(recipes, Recipe::needs), ofAll(recipes, Recipe::preferred), script,
                BuildOutput.of(kind, tree), warnings, ofAll(recipes, Recipe::secrets));
    }

    private static <T> List<T> ofAll(List<Recipe> recipes, Function<Recipe, List<T>> part) {
        return recipes.stream().map(part).flatMap(List::stream).toList();
    }
}
