package io.lazuli.cli.project;

import io.lazuli.cli.deployment.ProjectName;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a new project. It gets a copy of the distribution's Maven repository, so it builds on machines without Lazuli. */
public final class ProjectWriter {
    static final URI DEFAULT_GATEWAY = URI.create("http://localhost:10088");

    private final Path distribution;
    private final Path jdk;

    /** @param jdk what the project uses if Maven runs on a Java that is too old */
    public ProjectWriter(Path distribution, Path jdk) {
        this.distribution = distribution;
        this.jdk = jdk;
    }

    /** For a cloud with the default ports. */
    public String write(Path project, ProjectKind kind) {
        return write(project, kind, DEFAULT_GATEWAY);
    }

    /** Replaces no file. Returns commands that try the deployed role at that gateway. */
    String write(Path project, ProjectKind kind, URI gateway) {
        String name = ProjectName.of(project);
        try {
            requireEmpty(project);
            Map<String, byte[]> files = repository();
            Templates templates = new Templates(kind, Map.of(
                    "name", name,
                    "site", gateway.getScheme() + "://" + name + ".localhost"
                            + (gateway.getPort() < 0 ? "" : ":" + gateway.getPort()),
                    "kind", kind.toString(),
                    "package", ProjectName.javaPackage(name),
                    "jdk", jdk.toString().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"),
                    "lazuli-version", version("repository/io/lazuli/lazuli-role-api", "([0-9].*)"),
                    "pekko-version", version("lib", "pekko-actor_[0-9.]+-(.+)\\.jar"),
                    "jackson-version", version("lib", "jackson-annotations-(.+)\\.jar")));
            templates.files().forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path target = project.toAbsolutePath().resolve(file.getKey());
                Files.createDirectories(target.getParent());
                Files.write(target, file.getValue(), StandardOpenOption.CREATE_NEW);
            }
            return templates.value("trial");
        } catch (IOException e) {
            throw new CliException("cannot write the project " + project + ": " + e);
        }
    }

    private static void requireEmpty(Path project) throws IOException {
        if (Files.isDirectory(project) && DurableFiles.list(project).stream().allMatch(file -> file.endsWith(".git"))) {
            return;
        }
        if (Files.exists(project)) {
            throw new CliException(project + " exists and is no empty directory; choose another name");
        }
    }

    private Map<String, byte[]> repository() throws IOException {
        Path repository = distribution.resolve("repository");
        if (!Files.isDirectory(repository)) {
            throw new CliException(repository + " is missing; 'lazuli build' makes it");
        }
        Map<String, byte[]> copies = new TreeMap<>();
        try (Stream<Path> files = Files.walk(repository)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                copies.put(".mvn/lazuli/" + repository.relativize(file), Files.readAllBytes(file));
            }
        }
        return copies;
    }

    /** The first group of the pattern, in the name of the newest file that matches. */
    private String version(String folder, String pattern) throws IOException {
        Pattern name = Pattern.compile(pattern);
        return DurableFiles.list(distribution.resolve(folder)).stream()
                .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                .map(file -> name.matcher(file.getFileName().toString())).filter(Matcher::matches).findFirst()
                .orElseThrow(() -> new CliException(distribution.resolve(folder) + " is incomplete; install Lazuli again"))
                .group(1);
    }
}
