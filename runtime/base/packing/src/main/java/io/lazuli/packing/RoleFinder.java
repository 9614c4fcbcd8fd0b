package io.lazuli.packing;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the roles of a folder. They depend on nothing but its files, and no code of it runs. */
public final class RoleFinder {

    /** Of a WAR that has no service.conf. */
    public static final String WAR_ROLES = "roles.web { kind = web, war = \".\" }\n";

    /** It hides all other files that can give roles. */
    public static final String SERVICE_CONF = "service.conf";

    /** The files whose commands become roles if there is no service.conf. The first hides the second. */
    public static final List<String> FILES_WITH_COMMANDS = List.of(Procfile.NAME, NodeProject.FILE);

    static final List<String> SERVICE_CONFS =
            List.of(JavaArchive.SERVICE_CONF, SERVICE_CONF, JavaArchive.BOOT_SERVICE_CONF, JavaArchive.WAR_SERVICE_CONF);
    static final String INDEX = "index.html";
    private static final List<String> BUILD_FOLDERS = List.of("target", "build/libs");
    private static final Pattern BUILT =
            Pattern.compile("(?!original-).*(?<!-plain|-sources|-javadoc|-tests)\\.[jw]ar", Pattern.CASE_INSENSITIVE);
    private static final List<String> SITE_FOLDERS = List.of("dist", "build", "out", "_site", "public", "site", "www");
    /** At the top of a folder these tell that it is a program or the source of one. */
    private static final Pattern OF_PROGRAM = Pattern.compile("pom\\.xml|build\\.gradle(\\.kts)?|requirements\\.txt|Pipfile"
            + "|pyproject\\.toml|composer\\.json|Gemfile|go\\.mod|Cargo\\.toml|META-INF|.*\\.(py|php|rb|go|java|csproj)");

    private RoleFinder() {}

    /** Of a folder that was packed. Of one with a built jar, that jar has become the package. */
    public static FoundRoles find(Tree tree) throws IOException, PackingException {
        return find(tree, ProcfileRules.PLAIN);
    }

    public static FoundRoles find(Tree tree, ProcfileRules rules) throws IOException, PackingException {
        Optional<FoundRoles> declared = declared(tree, rules);
        return declared.isPresent() ? declared.get() : site(tree);
    }

    /** {@link #SERVICE_CONF} or one of {@link #FILES_WITH_COMMANDS}, if a file at this path of a folder counts as that. */
    public static Optional<String> roleFileAt(String path) {
        return SERVICE_CONFS.contains(path) ? Optional.of(SERVICE_CONF)
                : path.equalsIgnoreCase(Procfile.NAME) ? Optional.of(Procfile.NAME)
                : Optional.of(path).filter(NodeProject.FILE::equals);
    }

    /** The path of the service.conf that counts, also if there is none. */
    public static String serviceConfIn(Tree tree) {
        return SERVICE_CONFS.stream().filter(tree::isFile).findFirst().orElse(SERVICE_CONF);
    }

    /** Whether the folder is an unpacked WAR or a static site, or has a built jar or WAR. */
    public static boolean isFinished(Tree tree) throws IOException {
        if (tree.isFolder("WEB-INF") || !builtFiles(tree).isEmpty() || !builtFilesOfModules(tree).isEmpty()) {
            return true;
        }
        try {
            site(tree);
            return true;
        } catch (PackingException noSite) {
            return false;
        }
    }

    /** What goes before a built jar. */
    static Optional<FoundRoles> declared(Tree tree) throws IOException, PackingException {
        return declared(tree, ProcfileRules.PLAIN);
    }

    private static Optional<FoundRoles> declared(Tree tree, ProcfileRules rules) throws IOException, PackingException {
        for (String path : SERVICE_CONFS) {
            Optional<String> text = tree.text(path);
            if (text.isPresent()) {
                return Optional.of(new FoundRoles(path, text.get(), "the roles in " + path));
            }
        }
        Optional<String> procfile = Procfile.pathIn(tree);
        if (procfile.isPresent()) {
            return Optional.of(Procfile.roles(tree.text(procfile.get()).orElseThrow(), rules));
        }
        Optional<NodeProject> node = NodeProject.of(tree);
        Optional<FoundRoles> started = node.isPresent() ? node.get().roles() : Optional.empty();
        return started.or(() -> tree.isFolder("WEB-INF")
                ? Optional.of(new FoundRoles("WEB-INF", WAR_ROLES, "WEB-INF: the web role is an unpacked WAR"))
                : Optional.empty());
    }

    /** The jars and WARs that a build has made, without those that only accompany them. */
    static List<String> builtFiles(Tree tree) {
        return builtFiles(tree, BUILD_FOLDERS);
    }

    /** Those of the modules directly below the top. A link is no module, since each would list the same files again. */
    static List<String> builtFilesOfModules(Tree tree) {
        return builtFiles(tree, tree.list("").stream().flatMap(module -> BUILD_FOLDERS.stream().map((module + "/")::concat))
                .filter(folder -> tree.at(folder) instanceof Item.Folder).toList());
    }

    private static List<String> builtFiles(Tree tree, List<String> folders) {
        return folders.stream().flatMap(folder -> tree.list(folder).stream().filter(BUILT.asMatchPredicate())
                .map(name -> folder + "/" + name)).filter(path -> tree.file(path).isPresent()).toList();
    }

    /** The last possibility. All files of a site are public, so it refuses what looks like the sources of a program. */
    static FoundRoles site(Tree tree) throws IOException, PackingException {
        if (tree.list("").isEmpty()) {
            throw PackingException.lacksBuild("found no roles: the folder is empty, or all its files are ignored");
        }
        if (tree.file(INDEX).isEmpty()) {
            throw PackingException.lacksBuild("found no roles: there is no service.conf (at the top or in META-INF/lazuli), "
                    + "no Procfile, "
                    + "no package.json with a start script, no executable jar or WAR in target/ or build/libs/, and no " + INDEX
                    + advice(tree).or(() -> recipeAdvice(tree)).or(() -> scriptAdvice(tree))
                            .map(advice -> "; " + advice).orElse(""));
        }
        Optional<String> sign = NodeProject.of(tree).filter(NodeProject::hasSources).map(any -> NodeProject.FILE)
                .or(() -> tree.list("").stream().filter(OF_PROGRAM.asMatchPredicate()).findFirst());
        if (sign.isPresent()) {
            throw PackingException.lacksBuild("found " + INDEX + " beside " + sign.get()
                    + ", so a static site would publish sources; "
                    + advice(tree).orElse("build the site and deploy the folder of the result, or add a Procfile")
                    + "; to publish all files, add a service.conf with: roles.web { kind = web, site = \".\" }");
        }
        return new FoundRoles(INDEX, "roles.web { kind = web, site = \".\" }\n", INDEX + ": the web role is a static site");
    }

    private static Optional<String> recipeAdvice(Tree tree) {
        return tree.list("").stream().filter(OF_PROGRAM.asMatchPredicate()).filter(name -> !name.matches(".*\\.py|META-INF"))
                .findFirst().map(file -> "'lazuli deploy --build' builds a folder with " + file);
    }

    private static Optional<String> scriptAdvice(Tree tree) {
        return tree.list("").stream().filter(name -> name.matches("(app|main|server|index)\\.(py|m?js)")).findFirst()
                .map(name -> "to run " + name + ", add a Procfile with the line 'web: "
                        + (name.endsWith(".py") ? "python3 " : "node ") + name + "'");
    }

    private static Optional<String> advice(Tree tree) {
        if (tree.file("META-INF/application.xml").isPresent()) {
            return Optional.of("this is an EAR, which needs a full Jakarta EE server; a WAR of it may run alone");
        }
        return buildAdvice(tree).or(() -> composeAdvice(tree));
    }

    /** For a folder with a compose file, which a deploy of the folder does not read. */
    public static Optional<String> composeAdvice(Tree tree) {
        return tree.list("").stream().filter(name -> name.matches("(docker-)?compose\\.ya?ml")).findFirst()
                .map(name -> "to run the services of " + name + ", deploy that file");
    }

    private static Optional<String> buildAdvice(Tree tree) {
        Optional<String> loose = tree.list("").stream().filter(BUILT.asMatchPredicate()).findFirst();
        if (loose.isPresent()) {
            return Optional.of("to run " + loose.get() + ", deploy that file");
        }
        List<String> built = builtFiles(tree);
        if (!built.isEmpty()) {
            return Optional.of(built.getFirst() + " has no Main-Class; build one executable jar with all dependencies");
        }
        if (tree.list("").stream().anyMatch(name -> name.equals("pom.xml") || name.startsWith("build.gradle"))) {
            return Optional.of("build the project first, or let the cloud do that with 'lazuli deploy --build'");
        }
        return tree.list("").stream().filter(name -> name.matches("(?i)(service\\.conf|procfile|index\\.html?)(\\.txt)?"))
                .filter(name -> !name.equals(INDEX)).findFirst().map(name -> "'" + name + "' must have exactly such a name")
                .or(() -> SITE_FOLDERS.stream().filter(folder -> tree.file(folder + "/" + INDEX).isPresent()).findFirst()
                        .map(folder -> "if " + folder + "/ is the site, deploy that folder"));
    }
}
