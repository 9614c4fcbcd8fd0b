package io.lazuli.cli.project;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.testsupport.Area;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The builds of {@code dev} against those of the real Maven, with the pom of a new project. */
@Tag(Area.COMMANDS)
class ProjectBuildTest {

    private static final Path JDK = Path.of(System.getProperty("java.home"));

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final Console console = new Console(out, out, false, 80);
    private Path project;
    private ProjectBuild build;

    @Test
    void aBuildWithoutMavenGivesWhatMavenWould(@TempDir Path root) throws Exception {
        writeProject(root.resolve("my shop"));
        build = new ProjectBuild(new MavenBuild(project, JDK, false), console);
        byte[] first = Files.readAllBytes(build());
        assertEquals("Building " + project + ".\n", printed(), "the compiler's log is not shown");

        write("java/shop/Prices.java", "package shop; class Prices { static final int TEA = four; }");
        assertThrows(CliException.class, this::build);
        assertTrue(printed().contains("[ERROR] " + project + "/src/main/java/shop/Prices.java:[1,53]"), this::printed);
        assertArrayEquals(first, Files.readAllBytes(project.resolve("target/shop.jar")));

        write("java/shop/Prices.java", "package shop; class Prices { static final int TEA = 40; }");
        write("resources/page.html", "${project.version}");
        byte[] withOtherConstant = Files.readAllBytes(buildWithoutMaven());
        // Such a file may change anything, so Maven builds the same sources.
        Files.createFile(Files.createDirectory(project.resolve(".mvn")).resolve("jvm.config"));
        assertArrayEquals(Files.readAllBytes(buildWithMaven("its settings have changed")), withOtherConstant);

        Files.delete(project.resolve("src/main/java/shop/old/Gone.java"));
        write("java/shop/young/deep/Added.java", "package shop.young.deep; record Added(int x) { enum Inner { A { } } }");
        Path jar = buildWithoutMaven();
        Map<String, String> withOtherFiles = entries(jar);
        Files.delete(jar);
        assertEquals(entries(buildWithMaven("shop.jar has changed")), withOtherFiles);

        write("resources/other.html", "new");
        write("java/shop/Prices.java", "package shop; class Prices { static final int TEA = five; }");
        assertThrows(CliException.class, this::build);
        assertTrue(printed().contains("Maven runs, because src/main/resources/other.html has changed"), this::printed);
        assertTrue(printed().contains("Prices.java:[1,53]") && !printed().contains("DEBUG"), this::printed);
    }

    /** Lazuli's libraries are in no repository yet, so another one stands in for them. */
    private void writeProject(Path folder) throws IOException {
        project = Files.createDirectory(folder);
        Files.writeString(project.resolve("pom.xml"), QuickBuildTest.pomOfNewProject(ProjectKind.WEB).replaceFirst(
                "(?s)<dependencies>.*</dependencies>", "<dependencies><dependency><groupId>info.picocli</groupId><artifactId>"
                        + "picocli</artifactId><version>" + CommandLine.VERSION + "</version></dependency></dependencies>"));
        write("java/shop/package-info.java", "package shop;");
        write("java/shop/Prices.java", "package shop; class Prices { static final int TEA = 3; }");
        write("java/shop/Till.java", """
                package shop;
                class Till { Runnable bill(picocli.CommandLine line) { return () -> line.execute("€" + Prices.TEA); } }""");
        write("java/shop/old/Gone.java", "package shop.old; class Gone { class Inner {} }");
        write("resources/page.html", "first");
    }

    private Path buildWithoutMaven() throws InterruptedException {
        Object classes = Sources.fingerprints(List.of(project.resolve("target/classes")));
        Path jar = build();
        assertEquals(classes, Sources.fingerprints(List.of(project.resolve("target/classes"))), this::printed);
        return jar;
    }

    private Path buildWithMaven(String reason) throws InterruptedException {
        Path jar = build();
        assertTrue(printed().contains("Maven runs, because " + reason), this::printed);
        return jar;
    }

    private Path build() throws InterruptedException {
        printed.reset();
        build.start(Sources.of(project));
        try {
            return build.awaitPackage();
        } finally {
            System.out.print(printed());
            build.prepareNext();
        }
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    private void write(String path, String text) throws IOException {
        QuickBuildTest.write(project.resolve("src/main/" + path), text);
    }

    private static Map<String, String> entries(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream()
                    .collect(Collectors.toMap(ZipEntry::getName, entry -> entry.getCrc() + " " + entry.getTimeLocal()));
        }
    }
}
