package io.lazuli.packing.recipe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.Procfile;
import io.lazuli.packing.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the files by which a source describes itself. A missing file is an empty one. They come from strangers, so each pattern
 * must take linear time. Java's word boundary does not: it looks back over all combining marks.
 */
record SourceFiles(Tree tree) {

    private static final Set<String> NEVER_SEARCHED = Set.of("node_modules", "bin", "obj", "venv", "vendor");
    private static final int MAX_FOUND = 200;

    boolean hasAny(String... paths) {
        return Stream.of(paths).anyMatch(tree::isFile);
    }

    String text(String path) throws IOException, PackingException {
        return tree.text(path).orElse("");
    }

    /** The first group of the pattern's first match. */
    Optional<String> find(String path, String pattern) throws IOException, PackingException {
        return Pattern.compile(pattern).matcher(text(path)).results().findFirst().map(found -> found.group(1).strip());
    }

    /** The text of the first of these XML elements that the file has outside its comments, unless that is a variable. */
    Optional<String> element(String path, String... names) throws IOException, PackingException {
        String xml = text(path).replaceAll("(?s)<!--.*?(-->|\\z)", "");
        return Stream.of(names).flatMap(name -> Pattern.compile("<" + Pattern.quote(name) + ">([^<$]*+)<").matcher(xml).results())
                .map(found -> found.group(1).strip()).findFirst();
    }

    JsonNode json(String path) throws IOException, PackingException {
        return parse(path, "JSON", JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build());
    }

    JsonNode toml(String path) throws IOException, PackingException {
        return parse(path, "TOML", new TomlMapper());
    }

    private JsonNode parse(String path, String format, ObjectMapper mapper) throws IOException, PackingException {
        try {
            return mapper.readTree(text(path));
        } catch (JsonProcessingException e) {
            throw new PackingException(path + " is no valid " + format
                    + (e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr()) + ": " + e.getOriginalMessage());
        }
    }

    /** The files with such a name in the top {@code levels} of folders. Those nearer to the top come first. */
    List<String> search(String namePattern, int levels) {
        Predicate<String> wanted = Pattern.compile("(.*/)?" + namePattern).asMatchPredicate();
        List<String> found = new ArrayList<>();
        List<String> folders = List.of("");
        for (int level = 0; level < levels; level++) {
            List<String> paths = folders.stream().flatMap(folder -> tree.list(folder).stream()
                    .filter(name -> !name.startsWith(".") && !NEVER_SEARCHED.contains(name)).map(folder::concat)).toList();
            paths.stream().filter(wanted).filter(tree::isFile).limit(MAX_FOUND - found.size()).forEach(found::add);
            folders = paths.stream().filter(path -> tree.isFolder(path) && tree.resolve(path).equals(Optional.of(path)))
                    .map(path -> path + "/").toList();
        }
        return found;
    }

    /** A version as a file writes it. */
    record Pin(String version, String file) {}

    /** The first line of the first of these files, or else the tool's line in {@code .tool-versions}. */
    Optional<Pin> pin(String toolPattern, String... paths) throws IOException, PackingException {
        for (String path : paths) {
            Optional<String> version = find(path, "(?m)^[ \\t]*+([^#\\s]+)");
            if (version.isPresent()) {
                return Optional.of(new Pin(version.get(), path));
            }
        }
        return find(".tool-versions", "(?m)^(?:" + toolPattern + ")[ \\t]++([^#\\s]+)")
                .map(version -> new Pin(version, ".tool-versions"));
    }

    /** It is empty without a Procfile. */
    String procfile() throws IOException, PackingException {
        Optional<String> path = Procfile.pathIn(tree);
        return path.isPresent() ? text(path.get()) : "";
    }
}
