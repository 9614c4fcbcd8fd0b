package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Chooses the recipes of one source.
 *
 * @param recipes that of the application's own language comes first
 * @param warnings name the files of other languages, which are not built
 */
record RecipeChoice(List<Recipe> recipes, List<String> warnings) {

    private static final Pattern NODE_COMMAND = Pattern.compile("(?<!\\w)(node|npm|npx|pnpm|yarn)(?!\\w)");
    private static final Pattern PYTHON_COMMAND =
            Pattern.compile("(?<!\\w)(python3?|gunicorn|uvicorn|daphne|celery|flask|streamlit)(?!\\w)|\\.py(?!\\w)");
    private static final String INDEX = "index.html";

    /** Whether the source has the files of a language with a recipe. It reads only names. */
    static boolean recognizes(SourceFiles source) {
        return MavenRecipe.fits(source) || PythonRecipe.fits(source) || NodeRecipe.fits(source)
                || DotnetRecipe.fitsBelowTop(source) || RecipeDefinition.ALL.stream()
                        .anyMatch(one -> one.manifest(source).or(() -> loneFile(one, source)).isPresent());
    }

    /**
     * @param command the build command; empty if there is none
     * @param declared whether the source says how it starts
     */
    static RecipeChoice of(SourceFiles source, String command, boolean declared) throws IOException, PackingException {
        String commands = source.procfile() + "\n" + command;
        List<Recipe> builtIn = builtIn(source, commands);
        List<RecipeDefinition> fitting = RecipeDefinition.ALL.stream().filter(one -> one.manifest(source).isPresent()).toList();
        if (builtIn.stream().anyMatch(recipe -> recipe.start() == Recipe.Start.PROGRAM)) {
            return new RecipeChoice(builtIn, command.isEmpty() ? passedOver(source, fitting, builtIn.getFirst()) : List.of());
        }
        if (fitting.isEmpty() && command.isEmpty() && !declared && !PythonRecipe.fits(source)) {
            fitting = RecipeDefinition.ALL.stream().filter(one -> loneFile(one, source).isPresent()).toList();
        }
        if (fitting.isEmpty()) {
            return new RecipeChoice(builtIn, List.of());
        }
        if (!command.isEmpty()) {
            List<Recipe> recipes = new ArrayList<>(builtIn);
            recipes.addFirst(fitting.getFirst().recipeFor(source, true));
            return new RecipeChoice(recipes, List.of());
        }
        return withAssets(source, fitting, builtIn, commands);
    }

    /** Beside a page, such a file may be part of a static site. */
    private static Optional<String> loneFile(RecipeDefinition definition, SourceFiles source) {
        return definition.loneFile(source)
                .filter(path -> !source.hasAny(INDEX) || !(path.contains("/") || NodeRecipe.fits(source)));
    }

    /** Of several languages it takes the first one that knows how the source starts. */
    private static RecipeChoice withAssets(SourceFiles source, List<RecipeDefinition> fitting, List<Recipe> builtIn,
            String commands) throws IOException, PackingException {
        List<Recipe> candidates = new ArrayList<>();
        for (RecipeDefinition definition : fitting) {
            candidates.add(definition.recipeFor(source, false));
        }
        Recipe own = candidates.stream().min(Comparator.comparing(Recipe::start)).orElseThrow();
        List<RecipeDefinition> others = new ArrayList<>(fitting);
        RecipeDefinition chosen = others.remove(candidates.indexOf(own));
        List<Recipe> recipes = new ArrayList<>(List.of(own));
        if (PythonRecipe.fits(source) && PYTHON_COMMAND.matcher(commands).find()) {
            recipes.add(builtIn.getFirst());
        }
        if (NodeRecipe.fits(source)) {
            Recipe node = NodeRecipe.of(source);
            if (isUsed(node, commands) || chosen.usesNode(source)) {
                recipes.add(node);
            }
        }
        return new RecipeChoice(recipes, passedOver(source, others, own));
    }

    private static List<String> passedOver(SourceFiles source, List<RecipeDefinition> definitions, Recipe leading) {
        return definitions.stream().flatMap(one -> one.manifest(source).stream())
                .map(file -> file + " is passed over, because the application is one of " + leading.title()).toList();
    }

    /** The recipes that are Java code. Maven and MSBuild call npm themselves. */
    private static List<Recipe> builtIn(SourceFiles source, String commands) throws IOException, PackingException {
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
            if (!python || isUsed(node, commands)) {
                recipes.add(node);
            }
        }
        return recipes;
    }

    /** Beside another language, a package.json often has only the developers' tools. */
    private static boolean isUsed(Recipe node, String commands) {
        return node.start() != Recipe.Start.UNKNOWN || NODE_COMMAND.matcher(commands).find();
    }
}
