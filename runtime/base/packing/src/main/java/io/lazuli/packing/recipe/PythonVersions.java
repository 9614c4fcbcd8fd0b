package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the version of Python that a source asks for. It reads the specifiers of PEP 440 and those of Poetry. */
final class PythonVersions {

    private static final Pattern PINNED =
            Pattern.compile("(?i)(?:c?python[-@]?)?([0-9]+(?:\\.[0-9]+){0,2})(?:\\.x|[-/+a-z].*)?");
    private static final Pattern CLAUSE = Pattern.compile(
            "(~=|===?|!=|[<>]=?) *([0-9]{1,6}(?:\\.[0-9]{1,6}){0,2})(?:(\\.\\*)|\\.?(?:a|b|rc|dev)[0-9]*)?");
    private static final String TOOL_NAME = "python";
    private static final String[] VERSION_FILES = {".python-version", "runtime.txt"};
    private static final int MAX_CLAUSES = 32;
    private static final int PARTS = 3;

    private PythonVersions() {}

    static ToolchainNeed need(SourceFiles source, JsonNode project) throws IOException, PackingException {
        Optional<SourceFiles.Pin> pin = source.pin(TOOL_NAME, VERSION_FILES);
        ToolchainNeed pinned = pin.isPresent() ? read(pin.get()) : ToolchainNeed.any(Language.PYTHON);
        return !pinned.wanted().isEmpty() || specifier(project).isBlank() ? pinned : parse(specifier(project));
    }

    /** Adds all versions that the source names beside the required one. */
    static void prefer(FurtherWishes wishes, JsonNode project, ToolchainNeed required) throws IOException {
        List<SourceFiles.Pin> pins = new ArrayList<>(wishes.pins(TOOL_NAME, VERSION_FILES));
        for (String key : List.of("python_version", "python_full_version")) {
            wishes.find("Pipfile", "(?m)^[ \\t]*+" + key + " *+= *+[\"']([^\"'\\n]++)").ifPresent(pins::add);
            wishes.find("Pipfile.lock", "\"" + key + "\": *+\"([^\"\\n]++)").ifPresent(pins::add);
        }
        wishes.prefer(pins, required, PythonVersions::read);
        if (!specifier(project).isBlank()) {
            wishes.prefer(List.of(new SourceFiles.Pin(specifier(project), PythonRecipe.PROJECT_FILE)), required,
                    pin -> parse(pin.version()));
        }
    }

    private static ToolchainNeed read(SourceFiles.Pin pin) throws PackingException {
        Matcher pinned = PINNED.matcher(pin.version());
        if (pinned.matches()) {
            return ToolchainNeed.of(Language.PYTHON, pinned.group(1), pinned.group(1), pin.file());
        }
        // A word that begins with a letter names a virtual environment on the developer's machine.
        if (!pin.version().isEmpty() && !Character.isLetter(pin.version().charAt(0))) {
            throw ToolchainNeed.unreadable(Language.PYTHON, pin.version(), pin.file());
        }
        return ToolchainNeed.any(Language.PYTHON);
    }

    private static String specifier(JsonNode project) {
        return project.at("/project/requires-python").asText(project.at("/tool/poetry/dependencies/python").asText(""));
    }

    static ToolchainNeed parse(String specifier) throws PackingException {
        List<String> ranges = new ArrayList<>();
        List<String> excluded = new ArrayList<>();
        for (String text : specifier.split(",", MAX_CLAUSES)) {
            Matcher clause = CLAUSE.matcher(text.strip());
            if (!clause.matches()) {
                // Poetry's other forms are those of npm.
                ranges.add(text.strip());
                continue;
            }
            String version = clause.group(2);
            String exact = clause.group(3) != null ? version : version + ".0".repeat(PARTS - version.split("\\.", -1).length);
            switch (clause.group(1)) {
                case "!=" -> excluded.add(exact);
                case "==", "===" -> ranges.add(exact);
                case "~=" -> ranges.add((version.equals(exact) ? "~" : "^") + exact);
                default -> ranges.add(clause.group(1) + exact);
            }
        }
        String range = ranges.isEmpty() ? "*" : String.join(" ", ranges).strip();
        return ToolchainNeed.of(Language.PYTHON, range, specifier, PythonRecipe.PROJECT_FILE).without(excluded);
    }
}
