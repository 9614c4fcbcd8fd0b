package io.lazuli.packing.recipe;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Publishes the one web project of a source, or else its one program. */
final class DotnetRecipe {

    private static final String PROJECT = "[^/]*\\.(cs|fs|vb)proj";
    private static final String SDK_FILE = "global.json";
    private static final int SEARCHED_LEVELS = 4;
    private static final Pattern FRAMEWORK = Pattern.compile("net(?:coreapp)?([0-9]+\\.[0-9]+)");
    /** The hundreds of the last number are the feature band. */
    private static final Pattern SDK_VERSION = Pattern.compile("(([0-9]+\\.[0-9]+\\.[0-9]+)[0-9]{2})(-.*)?");

    private DotnetRecipe() {}

    /** Visual Studio also writes solutions for Python and Node.js. */
    static boolean fits(SourceFiles source) {
        return !source.search("(" + PROJECT + "|[^/]*\\.slnx?)", 1).isEmpty() && fitsBelowTop(source);
    }

    static boolean fitsBelowTop(SourceFiles source) {
        return !source.search(PROJECT, SEARCHED_LEVELS).isEmpty();
    }

    static Recipe of(SourceFiles source) throws IOException, PackingException {
        List<String> projects = projects(source, "(?i)(Microsoft\\.NET\\.Sdk\\.Web)[\"']");
        if (projects.isEmpty()) {
            projects = projects(source, "(?i)(Microsoft\\.NET\\.Sdk\\.Worker|<OutputType>Exe<)");
        }
        List<ToolchainNeed> needs = new ArrayList<>();
        needs.add(projects.isEmpty() ? ToolchainNeed.any(Language.DOTNET) : runtime(source, projects.getFirst()));
        JsonNode sdk = source.json(SDK_FILE).path("sdk");
        if (sdk.has("version")) {
            needs.add(sdk(sdk.path("version").asText(), sdk.path("rollForward").asText("")));
        }
        return new Recipe("dotnet", ".NET", needs, Map.of("dotnet_project", projects.size() == 1 ? projects.getFirst() : "",
                "dotnet_candidates", String.join(", ", projects)), Recipe.Start.PROGRAM, "");
    }

    private static List<String> projects(SourceFiles source, String pattern) throws IOException, PackingException {
        List<String> found = new ArrayList<>();
        for (String path : source.search(PROJECT, SEARCHED_LEVELS)) {
            if (source.find(path, pattern).isPresent() && !source.text(path).contains("Microsoft.NET.Test.Sdk")) {
                found.add(path);
            }
        }
        return found;
    }

    private static ToolchainNeed runtime(SourceFiles source, String project) throws IOException, PackingException {
        for (String file : List.of(project, "Directory.Build.props")) {
            Optional<String> target = source.element(file, "TargetFramework");
            if (target.isPresent()) {
                Matcher framework = FRAMEWORK.matcher(target.get());
                if (!framework.matches()) {
                    throw new PackingException(file + " is for " + target.get() + ", which no node runs; name a framework such"
                            + " as net10.0");
                }
                boolean orNewer = source.element(file, "RollForward").filter(rule -> rule.endsWith("Major")).isPresent();
                return ToolchainNeed.of(Language.DOTNET, (orNewer ? ">=" : "") + framework.group(1), framework.group(1), file);
            }
        }
        return ToolchainNeed.any(Language.DOTNET);
    }

    private static ToolchainNeed sdk(String written, String rollForward) throws PackingException {
        Matcher version = SDK_VERSION.matcher(written);
        if (!version.matches()) {
            throw ToolchainNeed.unreadable(Language.DOTNET, written, SDK_FILE);
        }
        String range = switch (rollForward.toLowerCase(Locale.ROOT).replace("latest", "")) {
            case "disable" -> version.group(1);
            case "feature" -> "~" + version.group(1);
            case "minor" -> "^" + version.group(1);
            case "major" -> ">=" + version.group(1);
            default -> version.group(1) + " - " + version.group(2) + "99";
        };
        return ToolchainNeed.of(Language.DOTNET, range, "SDK " + range, SDK_FILE);
    }
}
