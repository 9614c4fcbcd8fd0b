package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.Procfile;
import io.lazuli.packing.RoleFinder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the recipes of one source.
 *
 * @param recipes that of the application's own language comes first
 * @param warnings name the files of other languages, which are not built
 */
record RecipeChoice(List<Recipe> recipes, List<String> warnings) {

    private static final Pattern NODE_COMMAND = Pattern.compile("(?<!\\w)(node|npm|npx|pnpm|yarn|bunx?)(?!\\w)");
    private static final Pattern PYTHON_COMMAND =
            Pattern.compile("(?<!\\w)(python3?|gunicorn|uvicorn|daphne|celery|flask|streamlit)(?!\\w)|\\.py(?!\\w)");
    private static final String INDEX = "index.html";

    /** Whether the source has the files of a language with a recipe. It reads only names. */
    static boolean recognizes(SourceFiles source) {
        return MavenRecipe.fits(source) || PythonRecipe.fits(source) || NodeRecipe.fits(source)
                || DotnetRecipe.fitsBelowTop(source) || RecipeDefinition.ALL.stream()
                        .anyMatch(one -> one.manifest(source).or(() -> loneFile(one, source)).isPresent())
                || ((PythonRecipe.hasOnlyPipfile(source) || LoneScript.isPossible(source))
                        && Procfile.pathIn(source.tree()).isEmpty() && !source.hasAny(RoleFinder.serviceConfIn(source.tree())));
    }

    /**
     * @param command the build command; empty if there is none
     * @param declared whether the source says how it starts
     */
    static RecipeChoice of(SourceFiles source, String command, boolean declared) throws IOException, PackingException {
        RecipeChoice choice = byManifests(source, command, declared);
        if (!command.isEmpty()) {
            return choice;
        }
        List<Recipe> recipes = declared ? choice.withPipfile(source)
                : choice.startsNothing() && !RoleFinder.isFinished(source.tree()) ? choice.orLastResort(source)
                : choice.recipes();
        return new RecipeChoice(recipes, Stream.concat(choice.warnings().stream(), unusedLists(source, recipes)).toList());
    }

    private boolean startsNothing() {
        return recipes.stream().allMatch(recipe -> recipe.start() == Recipe.Start.UNKNOWN && isOf(recipe, "python", "node"));
    }

    private static boolean isOf(Recipe recipe, String... names) {
        return List.of(names).contains(recipe.name());
    }

    /** A Pipfile without a lock and a lone script come last, so they never push another language or a site aside. */
    private List<Recipe> orLastResort(SourceFiles source) throws IOException, PackingException {
        List<Recipe> ofPipfile = PythonRecipe.hasOnlyPipfile(source) ? List.of(PythonRecipe.of(source, false)) : List.of();
        if (ofPipfile.stream().anyMatch(recipe -> recipe.start() != Recipe.Start.UNKNOWN)) {
            return ofPipfile;
        }
        Optional<LoneScript> script = LoneScript.of(source);
        return script.isPresent() ? script.get().recipes() : ofPipfile.isEmpty() ? recipes : ofPipfile;
    }

    /** Adds the libraries of a Pipfile without a lock, if a role runs Python. */
    private List<Recipe> withPipfile(SourceFiles source) throws IOException, PackingException {
        String roles = source.procfile() + "\n" + source.text(RoleFinder.serviceConfIn(source.tree()));
        if (!PythonRecipe.hasOnlyPipfile(source) || recipes.stream().anyMatch(recipe -> isOf(recipe, "maven", "dotnet"))
                || !PYTHON_COMMAND.matcher(roles).find()) {
            return recipes;
        }
        List<Recipe> all = new ArrayList<>(recipes);
        all.add(all.isEmpty() || isOf(all.getFirst(), "node") ? 0 : 1, PythonRecipe.of(source, false));
        return all;
    }

    /** The lists of Python and the lock files of Node.js that no recipe reads. Maven and MSBuild call npm themselves. */
    private static Stream<String> unusedLists(SourceFiles source, List<Recipe> recipes) {
        Stream<String> python = recipes.stream().anyMatch(recipe -> isOf(recipe, "python")) ? Stream.empty()
                : Stream.of(PythonRecipe.list(source)).filter(file -> !file.isEmpty())
                        .map(file -> file + " is passed over, because no role is known to run Python");
        Stream<String> node = recipes.stream().anyMatch(recipe -> isOf(recipe, "node", "maven", "dotnet")) ? Stream.empty()
                : NodeManager.ALL_LOCKS.stream().filter(source::hasAny)
                        .map(file -> file + " is passed over, because no build script and no line of a Procfile needs Node.js");
        return Stream.concat(python, node);
    }

    private static RecipeChoice byManifests(SourceFiles source, String command, boolean declared)
            throws IOException, PackingException {
        String commands = source.procfile() + "\n" + command;
        List<Recipe> builtIn = builtIn(source, commands, !command.isEmpty());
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

    /** Such a file may be part of a static site, or of the source of one. Only a page at the top can lead a package.json. */
    private static Optional<String> loneFile(RecipeDefinition definition, SourceFiles source) {
        return definition.loneFile(source).filter(path -> NodeRecipe.fits(source)
                ? path.startsWith("index.") && !source.hasAny(INDEX, "public/" + INDEX, "src/" + INDEX)
                : !path.contains("/") || !source.hasAny(INDEX));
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
            Recipe node = NodeRecipe.of(source, false);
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
    private static List<Recipe> builtIn(SourceFiles source, String commands, boolean hasCommand)
            throws IOException, PackingException {
        if (MavenRecipe.fits(source)) {
            return List.of(MavenRecipe.of(source));
        }
        boolean python = PythonRecipe.fits(source);
        if (DotnetRecipe.fits(source) || (!python && !NodeRecipe.fits(source) && DotnetRecipe.fitsBelowTop(source))) {
            return List.of(DotnetRecipe.of(source));
        }
        List<Recipe> recipes = new ArrayList<>();
        if (python) {
            recipes.add(PythonRecipe.of(source, hasCommand));
        }
        if (NodeRecipe.fits(source)) {
            Recipe node = NodeRecipe.of(source, hasCommand);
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
