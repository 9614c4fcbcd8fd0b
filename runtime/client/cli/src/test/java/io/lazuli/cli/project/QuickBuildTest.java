package io.lazuli.cli.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each doubt leaves the build to Maven. {@link ProjectBuildTest} compares the results. */
class QuickBuildTest {

    private static final String PATHS = "-d /a b/target/classes -classpath /a b/target/classes:/c d/e.jar: -sourcepath "
            + "/a b/src/main/java:/a b/target/generated-sources/annotations: -s /a b/target/generated-sources/annotations ";
    private static final String OPTIONS = "-g --release 25 -encoding UTF-8 -XDuseUnsharedTable=true";

    @TempDir
    private Path project;

    @ParameterizedTest
    @EnumSource
    void aNewProjectIsPlain(ProjectKind kind) throws Exception {
        PlainPom.check(write(project.resolve("pom.xml"), pomOfNewProject(kind)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            </modelVersion>  | <parent/>                                                            | <parent>
            </modelVersion>  | <modules/>                                                           | <modules>
            </modelVersion>  | <packaging>war</packaging>                                           | packaging war
            </modelVersion>  | <unclosed>                                                           | cannot be read
            <build>          | <resources/>                                                         | <resources>
            <build>          | <extensions/>                                                        | <extensions>
            <plugins>        | <plugin><artifactId>maven-shade-plugin</artifactId></plugin>         | maven-shade-plugin
            <plugin>         | <groupId>other</groupId>                                             | the plug-in
            <goals>          | <goal>unpack</goal>                                                  | goal unpack
            </forceCreation> | <excludes/>                                                          | <excludes>
            <properties>     | <mine>2-SNAPSHOT</mine>                                              | 2-SNAPSHOT
            <dependencies>   | <dependency><version>[1,)</version></dependency>                     | [1,)
            <profiles>       | <profile><activation><file><exists/></file></activation></profile>   | depends on a file
            """)
    void aPomThatMayDoMoreIsLeftToMaven(String after, String added, String reason) throws IOException {
        Path pom = write(project.resolve("pom.xml"), pomOfNewProject(ProjectKind.WEB).replace(after, after + added));
        assertNeedsMaven(reason, () -> PlainPom.check(pom));
    }

    @Test
    void testsAndExtensionsAreLeftToMaven() throws IOException {
        assertNeedsMaven("--test", new MavenBuild(project, project, true)::checkPlain);
        write(project.resolve(".mvn/extensions.xml"), "");
        assertNeedsMaven("extensions.xml", new MavenBuild(project.resolve("module"), project, false)::checkPlain);
    }

    @Test
    void onlyAKnownCallOfTheCompilerIsRepeated() throws Exception {
        assertEquals(new JavacCall(List.of(Path.of("/c d/e.jar")), List.of(OPTIONS.split(" "))),
                JavacCall.parse(PATHS + OPTIONS));
        assertEquals(JavacCall.parse(PATHS + OPTIONS),
                JavacCall.parse(PATHS.replace(":/a b/target/generated-sources/annotations:", ":") + OPTIONS));
        assertNeedsMaven("-proc:full", () -> JavacCall.parse(PATHS + "-proc:full " + OPTIONS));
        assertNeedsMaven("options", () -> JavacCall.parse(PATHS + "-g -encoding UTF-8"));
        assertNeedsMaven("paths", () -> JavacCall.parse(PATHS.replace("java:", "java:/more:") + OPTIONS));
        Path processor = zip("processor.jar", Map.of("META-INF/services/javax.annotation.processing.Processor", new byte[0]));
        assertNeedsMaven("annotation processor", new JavacCall(List.of(processor), List.of())::checkLibraries);
    }

    @Test
    void changesBeyondPlainSourcesAreLeftToMaven() throws Exception {
        Path source = write(project.resolve("src/main/java/A.java"), "class A {}");
        JavacCall javac = new JavacCall(List.of(zip("library.jar", Map.of())), List.of());
        Map<String, byte[]> entries = new HashMap<>(javac.compile(List.of(source)).classes());
        entries.put("META-INF/MANIFEST.MF",
                ("Build-Jdk-Spec: " + Runtime.version().feature() + "\n").getBytes(StandardCharsets.UTF_8));
        Path jar = zip("a.jar", entries);
        QuickBuild quick = new QuickBuild(Sources.of(project), javac, jar);

        for (String path : List.of("pom.xml", "Procfile", "src/main/resources/new.txt", "src/main/java/module-info.java",
                "src/main/java/b/package-info.java", "src/main/proto/a.proto")) {
            Path added = write(project.resolve(path), "");
            assertNeedsMaven(path, () -> quick.update(Sources.of(project)));
            Files.delete(added);
        }
        write(source, "class A { int editedWhileMavenRan; }");
        assertNeedsMaven("does not match", () -> new QuickBuild(Sources.of(project), javac, jar));
        zip("library.jar", entries);
        assertNeedsMaven("a library has changed", () -> quick.update(Sources.of(project)));
    }

    private static void assertNeedsMaven(String reason, Executable step) {
        String told = assertThrows(NeedsMavenException.class, step).getMessage();
        assertTrue(told.contains(reason), told);
    }

    private Path zip(String name, Map<String, byte[]> entries) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(project.resolve(name)))) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return project.resolve(name);
    }

    static String pomOfNewProject(ProjectKind kind) throws IOException {
        return new Templates(kind, Map.of("name", "shop", "site", "", "kind", "", "package", "shop", "jdk", "/jdk",
                "lazuli-version", "1", "pekko-version", "1", "jackson-version", "1")).files().get("pom.xml");
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
