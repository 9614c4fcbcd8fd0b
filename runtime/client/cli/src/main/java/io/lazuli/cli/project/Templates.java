package io.lazuli.cli.project;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a new project: the resources in {@code templates/common}, and over them those in the folder of the kind.
 * {@code {{KEY}}} stands for a value, or for the text of the file {@code KEY.part}. {@code FILE.template} becomes a file of the
 * project, at the place that Maven has for its type.
 */
final class Templates {
    private static final String FOLDER = "io/lazuli/cli/project/templates";
    private static final String FILE = ".template";
    private static final Pattern KEY = Pattern.compile("\\{\\{([a-z-]+)}}");

    private final Map<String, String> texts = new TreeMap<>();
    private final Map<String, String> values;

    Templates(ProjectKind kind, Map<String, String> values) throws IOException {
        this.values = values;
        Path classes = Path.of(URI.create(Templates.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        if (Files.isDirectory(classes)) {
            read(classes.resolve(FOLDER), kind);
        } else {
            try (FileSystem jar = FileSystems.newFileSystem(classes)) {
                read(jar.getPath(FOLDER), kind);
            }
        }
    }

    /** Texts by their paths in the project. */
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        texts.forEach((name, text) -> {
            if (name.endsWith(FILE)) {
                files.put(pathOf(name.replace(FILE, "")), fill(text));
            }
        });
        return files;
    }

    String value(String key) {
        return values.containsKey(key) ? values.get(key) : fill(Objects.requireNonNull(texts.get(key + ".part"), key));
    }

    private void read(Path templates, ProjectKind kind) throws IOException {
        for (String folder : List.of("common", kind.toString())) {
            for (Path file : DurableFiles.list(templates.resolve(folder))) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
    }

    private String pathOf(String name) {
        if (name.endsWith(".java")) {
            String tree = name.endsWith("Test.java") ? "src/test/java/" : "src/main/java/";
            return tree + value("package").replace('.', '/') + "/" + name;
        }
        return name.equals("service.conf") ? "src/main/resources/META-INF/lazuli/" + name : name;
    }

    private String fill(String text) {
        return KEY.matcher(text).replaceAll(key -> Matcher.quoteReplacement(value(key.group(1))));
    }
}
