package io.lazuli.cli.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.deployment.ProjectName;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProjectTest {
    private static final String JDK = "/opt/R&D <$1>/jdk";

    @TempDir
    private Path root;

    @ParameterizedTest
    @EnumSource
    void aProjectHasItsRoleATestAndTheLibraries(ProjectKind kind) throws Exception {
        Path project = root.resolve("My Cafe");
        assertTrue(writer().write(project, kind).contains("my-cafe"));

        Config roles = ConfigFactory.parseFile(project.resolve("src/main/resources/META-INF/lazuli/service.conf").toFile())
                .getConfig("roles");
        String role = roles.root().keySet().stream().map(roles::getConfig)
                .filter(keys -> keys.getString("kind").equals(kind.toString()))
                .findFirst().orElseThrow().getString("class").replace('.', '/');
        for (String file : List.of("src/main/java/" + role + ".java", "src/test/java/" + role + "Test.java", ".gitignore",
                ".mvn/lazuli/io/lazuli/lazuli-role-api/1.0/api.jar")) {
            assertTrue(Files.exists(project.resolve(file)), file);
        }
        assertEquals(JDK, DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(project.resolve("pom.xml").toFile())
                .getElementsByTagName("lazuli.jdk").item(0).getTextContent());
    }

    @Test
    void theTrialNamesTheGatewayOfTheCloud() throws IOException {
        assertEquals("curl https://shop.localhost:15088/Ada\n",
                writer().write(root.resolve("shop"), ProjectKind.WEB, URI.create("https://127.0.0.1:15088")));
    }

    @Test
    void nothingIsWrittenAmongFilesOfTheUser() throws IOException {
        Path notes = file("shop/notes");
        ProjectWriter writer = writer();
        assertThrows(CliException.class, () -> writer.write(notes.getParent(), ProjectKind.WEB));
        assertThrows(CliException.class, () -> writer.write(notes, ProjectKind.WEB));
        assertEquals(List.of("notes"), List.of(notes.getParent().toFile().list()));
    }

    @Test
    void anyNameFitsQueuesAndJavaOrIsRefused() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("new", "true", "7", "A", "é", "-", "_", " ", ".", "$", "\"", "\n", "雲");
        for (int round = 0; round < 1_000; round++) {
            String given = random.ints(random.nextInt(6), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            if (given.matches("[^a-z7Aé]*")) {
                assertThrows(CliException.class, () -> ProjectName.of(given), given);
            } else {
                assertTrue(ProjectName.of(given).matches("[a-z0-9]+(-[a-z0-9]+)*"), given);
                assertTrue(SourceVersion.isName(ProjectName.javaPackage(ProjectName.of(given))), given);
            }
        }
    }

    @Test
    void onlySourcesCountAsAChangeAndRemovalsNeedACleanBuild() throws Exception {
        Path page = file("src/page.html");
        Sources first = Sources.of(root);
        file("target/shop.jar");
        file("src/.page.html.swp");
        assertEquals(first, Sources.of(root));

        Files.writeString(page, "changed");
        assertFalse(first.awaitChange().needsCleanAfter(first));
        Files.delete(page);
        assertTrue(first.awaitChange().needsCleanAfter(first));
    }

    private ProjectWriter writer() throws IOException {
        file("lazuli/repository/io/lazuli/lazuli-role-api/1.0/api.jar");
        file("lazuli/lib/pekko-actor_2.13-1.7.0.jar");
        file("lazuli/lib/jackson-annotations-2.18.6.jar");
        return new ProjectWriter(root.resolve("lazuli"), Path.of(JDK));
    }

    private Path file(String path) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.createFile(root.resolve(path));
    }
}
