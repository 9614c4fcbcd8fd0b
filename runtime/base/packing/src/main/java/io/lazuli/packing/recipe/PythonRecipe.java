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

/** Installs the libraries into the folder, and collects Django's static files. */
final class PythonRecipe {

    static final String PROJECT_FILE = "pyproject.toml";
    /** The first of these that a source has names its libraries. */
    private static final List<String> LISTS = List.of("uv.lock", "poetry.lock", "requirements.txt", "Pipfile.lock", PROJECT_FILE);
    private static final List<String> MAIN_MODULES = List.of("app", "main", "application", "app/main");
    private static final String GUNICORN = "gunicorn --bind \"$LAZULI_LISTEN\" --threads 8 ";

    private PythonRecipe() {}

    static boolean fits(SourceFiles source) {
        return LISTS.stream().anyMatch(source::hasAny);
    }

    static Recipe of(SourceFiles source) throws IOException, PackingException {
        JsonNode toml = source.toml(PROJECT_FILE);
        String list = LISTS.stream().filter(source::hasAny).findFirst().orElseThrow();
        if (list.equals(PROJECT_FILE) && toml.at("/tool/poetry").has("dependencies")) {
            list = "poetry.lock";
        }
        String manage = source.search("manage\\.py", 2).stream().findFirst().orElse("");
        String webLine = manage.isEmpty() ? moduleServer(source) : djangoServer(source, manage);
        Recipe.Start start = !webLine.isEmpty() ? Recipe.Start.PROGRAM
                : source.hasAny("mkdocs.yml") ? Recipe.Start.SITE : Recipe.Start.UNKNOWN;
        return new Recipe("python", "Python with " + list, List.of(PythonVersions.need(source, toml)), Map.of(
                "python_list", list, "python_manage", manage, "python_relocate", ScriptText.resource("relocate.py"),
                "python_libraries", toml.at("/project/dependencies").valueStream().map(JsonNode::asText)
                        .collect(Collectors.joining("\n")),
                "python_installs_itself", Boolean.toString(!list.equals("requirements.txt") && installsItself(source, toml))),
                start, webLine);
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
