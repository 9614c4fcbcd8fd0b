package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DokployTemplateTest extends ComposeFolderFixture {

    private static final String COMPOSE = """
            services:
              app: {image: x, env_file: .env, environment: ["HOOK=http://${HOST}/hook"]}
              db:
                image: x
                environment: ["PASSWORD=${DB_PASSWORD}", "NAME=${DB_NAME:-postgres}"]
                volumes: ["../files/db.conf:/etc/db.conf:ro", "../files/data:/data"]
            """;
    private static final String TOML = """
            [variables]
            main_domain = "${domain}"
            password = "${password:24}"
            unused = "${uuid}"

            [config]
            env = [
              "# a comment",
              "HOST=${main_domain}",
              "DB_PASSWORD=${password}",
              "DB_NAME='shop' # its name",
              "USERNAME=admin",
              "URL=postgres://app:${password}@db/${DB_NAME}?x=$y",
              "MAIL=admin@${main_domain}",
              { KEY = "base64:${base64:32}", WORKERS = 2 },
            ]

            [[config.domains]]
            serviceName = "app"
            port = 8_000
            host = "${main_domain}"

            [[config.domains]]
            serviceName = "app"
            port = 9000
            host = "files.${main_domain}"
            path = "/"

            [[config.mounts]]
            filePath = "/db.conf"
            content = "secret ${password} ${OTHER}"

            [[config.mounts]]
            filePath = "data/init.sql"
            content = "select 1"

            [[config.mounts]]
            """;

    private ComposeFile read(DeployTarget target) throws Exception {
        write("template.toml", TOML);
        return read(COMPOSE, OPTIONS, target);
    }

    @Test
    void theEntriesOfTheTemplateAreTheFileOfVariablesWithTheCloudsSchemeAndPort() throws Exception {
        ComposeFile file = read(new DeployTarget() {
            @Override
            public URI url(String deployment, String listener, Optional<String> host) {
                return URI.create("https://shop.example.org:8443/");
            }
        });
        assertEquals(Map.of("HOST", "shop.example.org:8443", "HOOK", "https://shop.example.org:8443/hook",
                "MAIL", "admin@shop.example.org", "DB_PASSWORD", "$(secret:TEMPLATE_password)", "DB_NAME", "shop",
                "USERNAME", "admin", "URL", "postgres://app:$(secret:TEMPLATE_password)@db/shop?x=$y",
                "KEY", "base64:$(secret:TEMPLATE_KEY)", "WORKERS", "2"), file.settings().get("app"));
        assertEquals(List.of("password", "KEY"), file.generatedVariables().stream().map(GeneratedVariable::name).toList());
        assertEquals(List.of("files.shop.example.org"), roles(file).getStringList("app.endpoints.app-9000.routes"));
    }

    @Test
    void aPathOfTheTemplateIsAnInlineFileAFileBesideItOrAVolume() throws Exception {
        ComposeFile file = read(DeployTarget.UNKNOWN);
        Config db = roles(file).getConfig("db");
        assertEquals(Map.of("/etc/db.conf", "inline/db.conf", "/data/init.sql", "inline/data/init.sql"),
                db.getObject("files").unwrapped());
        assertEquals("/data", db.getString("volumes.files-data.path"));
        assertEquals("secret $(secret:TEMPLATE_password) ${OTHER}", packedFiles(file).get("inline/db.conf"));
        write("../files/logo.svg", "<svg/>");
        assertEquals(Map.of("template-files/logo.svg", "<svg/>"), packedFiles(read(
                "services: {app: {image: x, volumes: ['../files/logo.svg:/logo.svg:ro']}}", OPTIONS, DeployTarget.UNKNOWN)));
        Files.createSymbolicLink(folder.resolve("../files/out"), write("../private.txt", ""));
        assertRefused("services: {app: {image: x, volumes: ['../files/out:/a:ro', '../files/../private.txt:/b:ro']}}",
                "1: ../files/../private.txt is a path of the host", "1: ../files/out is a path of the host");
    }

    @Test
    void aValueThatIsGivenForAnEntryHoldsWhereverItsVariableIs() throws Exception {
        write(".env", "DB_PASSWORD=mine\nmain_domain=shop.example.org\nWORKERS=3");
        ComposeFile file = read(DeployTarget.UNKNOWN);
        assertEquals(Optional.of("mine"), file.generatedVariables().getFirst().given());
        assertFalse(file.settings().toString().contains("mine"));
        assertEquals("3", file.settings().get("app").get("WORKERS"));
        assertEquals("http://shop.example.org/hook", file.settings().get("app").get("HOOK"));
        assertEquals(List.of("/", "shop.example.org"), roles(file).getStringList("app.routes"));
    }

    @Test
    void aDeploymentThatWasMadeWithoutTheTemplateKeepsTheDefaultsOfItsComposeFile() throws Exception {
        ComposeFile file = read(new DeployTarget() {
            @Override
            public Set<String> roles() {
                return Set.of("app", "db");
            }
        });
        assertEquals("postgres", roles(file).getString("db.settings.NAME"));
        assertFalse(roles(file).hasPath("db.settings.COMPOSE_TEMPLATE"));
        assertFalse(file.isPublic());
        assertEquals("dokploy", roles(read(DeployTarget.UNKNOWN)).getString("db.settings.COMPOSE_TEMPLATE"));
    }

    @Test
    void aFaultOfTheTemplateIsNamedWithItsFileAndLine() throws Exception {
        write("template.toml", "[config]\nenv = [\n");
        assertTrue(assertThrows(ComposeException.class, () -> read(COMPOSE, OPTIONS, DeployTarget.UNKNOWN)).getMessage()
                .matches(".*template.toml:\\d: this is not valid TOML: .*"));
    }

    @Test
    void anyTextOfATemplateIsTranslatedOrRefused() throws Exception {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("${", "}", "${a}", "${b}", "${domain}", "${jwt:a:b}", "${jwt:", "${password:0}", "$", ":",
                "${hash:99999999999}", "${timestamps:x}", "${timestampms:+999999999-01-01}",
                "/", "..", "\\u0000", "'", "#", " ", "=", "http://", "@", "${A:?}", "é");
        for (int i = 0; i < 300; i++) {
            Object[] texts = random.ints(6).mapToObj(any -> random.ints(random.nextInt(4), 0, parts.size()).mapToObj(parts::get)
                    .collect(Collectors.joining())).toArray();
            String toml = """
                    variables = {a = "%s", b = "%s"}
                    config.env = ["A=%s"]
                    config.domains = [{serviceName = "app", port = 1, host = "%s"}]
                    config.mounts = [{filePath = "%s", content = "%s"}]
                    """.formatted(texts);
            write("template.toml", toml);
            try {
                assertTrue(read("services: {app: {image: x, env_file: .env, volumes: ['../files:/f']}}", OPTIONS,
                        DeployTarget.UNKNOWN).serviceConf().contains("kind = web"), toml);
            } catch (ComposeException e) {
                assertTrue(e.getMessage().matches("(?s).*(template.toml|compose.yaml):\\d+: .*"), toml);
            }
        }
    }
}
