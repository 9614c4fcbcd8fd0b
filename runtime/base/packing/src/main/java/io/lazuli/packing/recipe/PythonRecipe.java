package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.kernel.config.ShellQuoting;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Installs the libraries into the folder, and collects Django's static files. */
final class PythonRecipe {

    static final String PROJECT_FILE = "pyproject.toml";
    /** The first of these that a source has names its libraries. */
    private static final List<String> LISTS = List.of("uv.lock", "poetry.lock", "requirements.txt", "Pipfile.lock", PROJECT_FILE);
    private static final String PIPFILE = "Pipfile";
    private static final List<String> UNREAD_LOCKS =
            List.of("pdm.lock", "pylock.toml", "requirements.lock", "pixi.lock", "conda-lock.yml", "environment.yml");
    private static final List<String> MAIN_MODULES = List.of("app", "main", "application", "app/main");
    private static final String GUNICORN = "gunicorn --bind \"$LAZULI_LISTEN\" --threads 8 ";

    private PythonRecipe() {}

    static boolean fits(SourceFiles source) {
        return LISTS.stream().anyMatch(source::hasAny);
    }

    /** Such a source is one of Python only where {@link RecipeChoice} finds that it must be. */
    static boolean hasOnlyPipfile(SourceFiles source) {
        return source.hasAny(PIPFILE) && !fits(source);
    }

    /** The file that names the libraries; empty if there is none. */
    static String list(SourceFiles source) {
        return Stream.concat(LISTS.stream(), Stream.of(PIPFILE)).filter(source::hasAny).findFirst().orElse("");
    }

    /** @param hasCommand whether a build command installs the libraries */
    static Recipe of(SourceFiles source, boolean hasCommand) throws IOException, PackingException {
        JsonNode toml = source.toml(PROJECT_FILE);
        String list = list(source);
        if (list.equals(PROJECT_FILE) && toml.at("/tool/poetry").has("dependencies")) {
            list = "poetry.lock";
        } else if (list.equals(PROJECT_FILE) && source.hasAny(PIPFILE) && !toml.has("project") && !toml.has("build-system")) {
            // It has only the settings of tools.
            list = PIPFILE;
        }
        String manage = list.isEmpty() ? "" : source.search("manage\\.py", 2).stream().findFirst().orElse("");
        String webLine = manage.isEmpty() ? moduleServer(source) : djangoServer(source, manage);
        Recipe.Start start = !webLine.isEmpty() ? Recipe.Start.PROGRAM
                : !list.isEmpty() && source.hasAny("mkdocs.yml") ? Recipe.Start.SITE : Recipe.Start.UNKNOWN;
        // Such a source may run with the libraries of the machine, so none of its versions may refuse it.
        ToolchainNeed need = hasOnlyPipfile(source) ? ToolchainNeed.any(Language.PYTHON) : PythonVersions.need(source, toml);
        FurtherWishes wishes = new FurtherWishes(source);
        PythonVersions.prefer(wishes, toml, need);
        if (!hasCommand) {
            warnOfOthers(wishes, list);
        }
        String libraries = list.isEmpty() ? frameworkOf(webLine)
                : toml.at("/project/dependencies").valueStream().map(JsonNode::asText).collect(Collectors.joining("\n"));
        return new Recipe("python", list.isEmpty() ? "Python" : "Python with " + list, List.of(need), Map.of(
                "python_list", list, "python_manage", manage, "python_relocate", ScriptText.resource("relocate.py"),
                "python_libraries", libraries,
                "python_installs_itself", Boolean.toString(!list.equals("requirements.txt") && installsItself(source, toml))),
                start, webLine, wishes.preferred(), wishes.warnings(), List.of());
    }

    private static String frameworkOf(String webLine) {
        return webLine.isEmpty() ? "" : webLine.startsWith(GUNICORN) ? "flask" : "fastapi";
    }

    private static void warnOfOthers(FurtherWishes wishes, String list) {
        String reason = list.isEmpty() ? "no recipe reads it; add a requirements.txt" : "the libraries are those of " + list;
        wishes.passOver(Stream.concat(LISTS.stream(), Stream.of(PIPFILE)).filter(file -> !file.equals(list)
                && !file.equals(PROJECT_FILE) && !list.equals(file + ".lock")).toList(), reason);
        wishes.passOver(UNREAD_LOCKS, list.equals(PROJECT_FILE) ? reason + "; export it as requirements.txt" : reason);
    }

    /** Most applications run from their folder, and many are no valid package. */
    private static boolean installsItself(SourceFiles source, JsonNode toml) {
        return toml.at("/project/dynamic").valueStream().anyMatch(key -> key.asText().equals("dependencies"))
                || toml.path("project").has("scripts") || toml.at("/tool/poetry").has("scripts")
                || (toml.has("build-system") && source.tree().isFolder("src")
                        && toml.at("/tool/poetry/package-mode").asBoolean(true));
    }

    private static String djangoServer(SourceFiles source, String manage) {
        String folder = manage.substring(0, manage.lastIndexOf('/') + 1);
        List<String> packages = source.tree().list(folder).stream()
                .filter(name -> name.matches("\\w+") && source.hasAny(folder + name + "/wsgi.py")).toList();
        return packages.size() != 1 ? ""
                : GUNICORN + (folder.isEmpty() ? "" : "--chdir " + ShellQuoting.quote(folder) + " ") + packages.getFirst()
                        + ".wsgi";
    }

    private static String moduleServer(SourceFiles source) throws IOException, PackingException {
        for (String module : MAIN_MODULES) {
            Matcher made =
                    Pattern.compile("(?m)^(\\w++) *= *(?:\\w++\\.)?(Flask|FastAPI)\\(").matcher(source.text(module + ".py"));
            if (made.find()) {
                return (made.group(2).equals("Flask") ? GUNICORN : "uvicorn --host \"$HOST\" --port \"$PORT\" ")
                        + module.replace('/', '.') + ":" + made.group(1);
            }
        }
        return "";
    }
}
