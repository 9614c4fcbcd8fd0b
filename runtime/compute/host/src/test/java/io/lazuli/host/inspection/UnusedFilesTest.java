package io.lazuli.host.inspection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which settings and libraries a deploy names as unused. */
class UnusedFilesTest {

    private static final String ACTOR = "roles.a { kind = actor, class = ex.A }";
    private static final String WORKER = "roles.a { kind = worker, class = ex.A }";
    private static final String HTTP = "org/apache/pekko/http/javadsl/Http.class";

    @TempDir
    Path directory;

    @Test
    void settingsAndALibraryAreNamedWithTheKey() throws Exception {
        RoleJarBuilder jar = settings("application.conf", "include required(url(\"http://127.0.0.1:1/\"))\njdbc.url = ${DB_URL}")
                .entry("lib/http.jar", classes(HTTP).bytes());
        assertEquals(List.of(
                "no actor system of the cloud gets the settings in application.conf; only ConfigFactory.load() reads them."
                        + " To apply them, set 'actor-system = own' for the role 'a' in service.conf",
                "the classes of org.apache.pekko.http.javadsl in lib/http.jar will not load, because roles get Pekko and Scala"
                        + " only from the cloud. If the code needs them, set 'actor-system = own' for the role 'a'"
                        + " in service.conf"),
                warnings(jar, ACTOR));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application.conf       | pekko { loglevel = DEBUG }       | 1
            application.json       | {"a": 1, "pekko": {"a": 2}}      | 1
            application.properties | pekko.loglevel=DEBUG             | 1
            application.conf       | shop { framework = pekko }       | 0
            application.conf       | '// pekko.loglevel = DEBUG'      | 0
            conf/application.conf  | pekko.loglevel = DEBUG           | 0
            """)
    void aWorkerIsWarnedOnlyOfSettingsForPekko(String file, String text, int expected) throws Exception {
        assertEquals(expected, warnings(settings(file, text), WORKER).size());
    }

    @Test
    void commentsAreNoSettings() throws Exception {
        assertEquals(List.of(), warnings(settings("application.conf", "# nothing yet\n{ }\n"), ACTOR));
    }

    @Test
    void modulesThatRoleHostsHaveAreNotNamedInAnyVersion() throws Exception {
        RoleJarBuilder jar = classes("org/apache/pekko/actor/Gone.class", "org/apache/pekko/actor/Actor.class")
                .entry("lib/pekko-actor_2.13-1.0.3.jar", classes("org/apache/pekko/gone/Gone.class").bytes())
                .entry("lib/streams.jar", classes("org/apache/pekko/stream/Graph.class").bytes());
        assertEquals(List.of(), warnings(jar, ACTOR));
    }

    @Test
    void shadedClassesAreNamed() throws Exception {
        String warning = warnings(classes("scala/Option.class", "scala/xml/Node.class"), WORKER).getFirst();
        assertTrue(warning.startsWith("the classes of scala.xml in the package will not load"), warning);
    }

    @Test
    void aModuleThatOnlyNodesHaveIsNamedUnlessTheRoleRunsInThem() throws Exception {
        RoleJarBuilder jar = new RoleJarBuilder().entry("lib/pekko-stream-typed_2.13-1.7.0.jar",
                classes("org/apache/pekko/stream/typed/javadsl/ActorFlow.class").bytes());
        assertEquals(1, warnings(jar, ACTOR).size());
        assertEquals(List.of(), warnings(jar, ACTOR + "\nroles.a.isolation = node"));
    }

    @Test
    void withoutActorsOnlyLibrariesNamedAfterPekkoOrScalaAreOpened() throws Exception {
        RoleJarBuilder jar = new RoleJarBuilder().entry("lib/pekko-http_2.13-1.2.0.jar", classes(HTTP).bytes())
                .entry("lib/unread.jar", "no archive".getBytes(UTF_8));
        assertEquals(1, warnings(jar, WORKER).size());
    }

    @Test
    void aSystemOrAJvmOfItsOwnUsesTheFiles() throws Exception {
        assertTrue(UnusedFiles.concern(roles(WORKER)));
        assertFalse(UnusedFiles.concern(roles(ACTOR + "\nroles.a.actor-system = own")));
        assertFalse(UnusedFiles.concern(roles("roles.a { kind = worker, command = [java, -jar, app.jar] }")));
    }

    private List<String> warnings(RoleJarBuilder jar, String conf) throws IOException, InvalidPackageException {
        return UnusedFiles.read(new ZipSource.Local(jar.write(directory.resolve("p.jar"))), roles(conf), directory)
                .warnings(roles(conf));
    }

    private static List<RoleSpec> roles(String conf) throws InvalidPackageException {
        return new PackageDescription(conf, Optional.empty(), false, false).manifest().roles().stream()
                .map(RoleManifest::spec).toList();
    }

    private static RoleJarBuilder settings(String file, String text) {
        return new RoleJarBuilder().entry(file, text.getBytes(UTF_8));
    }

    private static RoleJarBuilder classes(String... paths) {
        RoleJarBuilder jar = new RoleJarBuilder();
        for (String path : paths) {
            jar.entry(path, new byte[0]);
        }
        return jar;
    }
}
