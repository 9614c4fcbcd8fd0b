package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import io.lazuli.packing.RoleFinder;
import io.lazuli.packing.ServiceConfText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A script at the top of a source that nothing else starts. It is the web role if its code serves, and else a worker. */
record LoneScript(SourceFiles source, String file) {

    private static final String PYTHON = "main.py";
    private static final String SERVER = "server.js";
    private static final String INDEX = "index.js";
    private static final String PAGE = "index.html";
    private static final int SEARCHED_LEVELS = 3;
    private static final Pattern OF_TESTS = Pattern.compile("(?:^|[/._])(?:tests?|specs?|examples?|docs?)[/._]");
    private static final Pattern NODE_SERVES = Pattern.compile("env(?:\\.|\\[[\"'])PORT(?!\\w)|(?<!\\w)createServer\\("
            + "|(?:[aA]pp|[sS]erver|http|fastify|\\))\\.listen\\(|(?<!\\w)serve\\(");
    private static final Pattern PYTHON_SERVES = Pattern.compile("(?:environ\\[|environ\\.get\\(|getenv\\()[\"']PORT[\"']"
            + "|(?<!\\w)(?:serve_forever|serve|run_app|uvicorn\\.run|Flask|FastAPI|FastHTML|Bottle|Quart|Sanic|Starlette)\\("
            + "|\\.listen\\([^)\"']");

    /** It reads only names. Beside a page, JavaScript may be that of the browser. */
    static boolean isPossible(SourceFiles source) {
        return source.hasAny(PYTHON) || (source.hasAny(SERVER, INDEX) && !source.hasAny(PAGE));
    }

    /** Of several, one goes first whose language has a list of libraries. */
    static Optional<LoneScript> of(SourceFiles source) throws IOException, PackingException {
        List<LoneScript> scripts = Stream.of(PYTHON, SERVER, INDEX).filter(source::hasAny)
                .map(file -> new LoneScript(source, file)).sorted(Comparator.comparing(script -> !script.hasList())).toList();
        for (LoneScript script : scripts) {
            if (script.isPython() || (!NodeRecipe.hasStartScript(source) && (!source.hasAny(PAGE) || script.serves()))) {
                return Optional.of(script);
            }
        }
        return Optional.empty();
    }

    private boolean isPython() {
        return file.equals(PYTHON);
    }

    private boolean hasList() {
        return isPython() ? PythonRecipe.fits(source) || PythonRecipe.hasOnlyPipfile(source) : NodeRecipe.fits(source);
    }

    /** That of its language, and the one that starts it unless the first does. */
    List<Recipe> recipes() throws IOException, PackingException {
        Recipe language = isPython() ? PythonRecipe.of(source, false) : NodeRecipe.of(source, false);
        return language.start() == Recipe.Start.PROGRAM && (isPython() || NodeRecipe.fits(source)) ? List.of(language)
                : List.of(language, starter());
    }

    private Recipe starter() throws IOException, PackingException {
        String program = isPython() ? "python3" : NodeRecipe.runtime(source);
        boolean web = serves();
        String confPath = RoleFinder.serviceConfIn(source.tree());
        String conf = web ? "" : ServiceConfText.with(source.text(confPath), "roles.worker",
                "{ kind = worker, command = [" + program + ", \"" + file + "\"] }");
        return new Recipe("lone", file + (web ? " as the web role" : " as a worker"), List.of(),
                Map.of("lone_program", program, "lone_file", file, "lone_conf", conf, "lone_conf_path", confPath),
                Recipe.Start.PROGRAM, "");
    }

    /** The server may be in a module that the script imports. */
    private boolean serves() throws IOException {
        if (file.equals(SERVER)) {
            return true;
        }
        List<String> paths = new ArrayList<>(List.of(file));
        source.search(isPython() ? "[^/]*\\.py" : "[^/]*\\.[cm]?[jt]s", SEARCHED_LEVELS).stream()
                .filter(path -> !OF_TESTS.matcher(path).find()).forEach(paths::add);
        for (String path : paths) {
            if ((isPython() ? PYTHON_SERVES : NODE_SERVES).matcher(FurtherWishes.textOf(source, path)).find()) {
                return true;
            }
        }
        return false;
    }
}
