package io.lazuli.packing;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether a folder is built although nobody has asked for it. A folder that deploys as it is never is. */
public enum BuildNeed {

    /** It has neither a Dockerfile nor the files of a recipe. */
    NONE,
    /** It could be built, but deploys as it is, or is refused for another reason. */
    OPTIONAL,
    /** Its {@code service.conf} has a build command, or it would be refused for lacking libraries or a build. */
    REQUIRED;

    /** Of a {@code service.conf}. */
    public static final String COMMAND_KEY = "build";

    static BuildNeed of(Item.Folder top, Predicate<Tree> hasRecipe) throws IOException {
        boolean possible = false;
        try {
            Tree outline = Selection.of(top, FolderFingerprints::isOutsideLibraries).tree();
            possible = outline.isFile(SourceFolder.DOCKERFILE) || hasRecipe.test(outline);
            // The links of pnpm lead into the folders that the outline skips.
            if (ServiceConfText.ofSource(outline).containsKey(COMMAND_KEY)
                    || (possible && lacksBuild(outline) && lacksBuild(Selection.of(top, any -> true).tree()))) {
                return REQUIRED;
            }
            return possible ? OPTIONAL : NONE;
        } catch (PackingException | ConfigException explainedByPackerOrNode) {
            return possible ? OPTIONAL : NONE;
        }
    }

    /** Repeats the checks of the packer and of a node, without writing the package. */
    private static boolean lacksBuild(Tree tree) throws IOException, PackingException {
        try {
            if (RoleFinder.declared(tree).isEmpty() && !RoleFinder.builtFiles(tree).isEmpty()) {
                return false;
            }
            List<Config> roles = List.copyOf(ServiceConfText.roles(RoleFinder.find(tree).serviceConf()).values());
            NodeProject.checkModules(tree, roles.stream().map(BuildNeed::command).toList());
            TreeCheck.check(tree);
            return roles.stream().flatMap(BuildNeed::paths).anyMatch(path -> !tree.isFile(path) && !tree.isFolder(path));
        } catch (PackingException e) {
            if (e.lacksBuild()) {
                return true;
            }
            throw e;
        }
    }

    private static List<String> command(Config role) {
        return role.hasPath("command") && !role.hasPath("image") ? role.getStringList("command") : List.of();
    }

    /** Those that a node looks for in the package. */
    private static Stream<String> paths(Config role) {
        return Stream.concat(Stream.of("site", "war").filter(role::hasPath).map(role::getString),
                command(role).stream().limit(1).filter(program -> program.contains("/") && !program.matches(".*( |\\$\\().*")))
                .filter(path -> !path.startsWith("/"));
    }
}
