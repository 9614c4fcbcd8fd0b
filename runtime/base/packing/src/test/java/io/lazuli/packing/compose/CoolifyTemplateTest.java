package io.lazuli.packing.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CoolifyTemplateTest extends ComposeFolderFixture {

    private static final String TEMPLATE = """
            # port: 3000
            services:
              jobs:
                image: x
                environment: [SERVICE_URL_APP, "DB=${DB_NAME}", "KEY=$SERVICE_OPENAI_KEY"]
                command: work --password ${SERVICE_PASSWORD_DB} --cache $$SERVICE_HEX_64_CACHE
              app:
                image: x
                environment:
                  - SERVICE_URL_APP
                  - SERVICE_URL_METRICS_9090
                  - URL=postgres://$SERVICE_USER_DB:${SERVICE_PASSWORD_DB}@db/${DB_NAME:-shop}
                  - HOSTS=${SERVICE_FQDN_APP} ${SERVICE_URL_METRICS_9090}
                volumes: ["files:/files"]
              api: {image: x, environment: {SERVICE_URL_APP_8000: /api}}
              db: {image: x, environment: [SERVICE_PASSWORD_DB]}
            """;
    private static final String ORDINARY = """
            services:
              app: {image: x, environment: [SERVICE_URL_APP_3000, "PASSWORD=$SERVICE_PASSWORD_DB", "URL=$SERVICE_URL_APP"]}
            """;
    private static final DeployTarget WITH_SECRETS = new DeployTarget() {
        @Override
        public boolean hasSecretOf(Collection<GeneratedVariable> variables) {
            return true;
        }
    };

    private ComposeFile read(String text) throws Exception {
        return read(text, OPTIONS, DeployTarget.UNKNOWN);
    }

    @Test
    void generatedValuesAreOnlyReferencesAndEachServiceGetsThoseThatItUses() throws Exception {
        ComposeFile file = read(TEMPLATE);
        assertEquals("postgres://$(secret:SERVICE_USER_DB):$(secret:SERVICE_PASSWORD_DB)@db/shop",
                file.settings().get("app").get("URL"));
        assertEquals(Map.of("SERVICE_URL_APP", "http://shop.localhost", "DB", "shop",
                "COMPOSE_COMMAND_2_SECRET", "$(secret:SERVICE_PASSWORD_DB)"), file.settings().get("jobs"));
        assertEquals(Map.of("api", Set.of(), "db", Set.of("SERVICE_PASSWORD_DB"),
                "app", Set.of("SERVICE_USER_DB", "SERVICE_PASSWORD_DB"),
                "jobs", Set.of("SERVICE_PASSWORD_DB", "SERVICE_HEX_64_CACHE")), file.secretKeys());
        assertEquals(Map.of(), file.settings().get("db"));
        assertTrue(roles(file).getBoolean("db.embed-secrets"));
        assertFalse(roles(file).hasPath("api.embed-secrets"));
        assertLines(file.warnings(), "5: the variable SERVICE_OPENAI_KEY is not set");
    }

    @Test
    void addressVariablesBecomeRoutesAndHaveTheRealAddress() throws Exception {
        ComposeFile file = read(TEMPLATE);
        Config roles = roles(file);
        assertEquals("worker", roles.getString("jobs.kind"));
        assertEquals(3000, roles.getInt("app.port"));
        assertEquals(List.of("/"), roles.getStringList("app.routes"));
        assertEquals(9090, roles.getInt("app.endpoints.app-9090.port"));
        assertEquals(List.of("/api"), roles.getStringList("api.routes"));
        assertEquals("shop.localhost http://app-9090-shop.localhost", file.settings().get("app").get("HOSTS"));
        assertEquals("http://shop.localhost/api", file.settings().get("api").get("SERVICE_URL_APP_8000"));
    }

    @Test
    void aGivenValueIsNeverReplacedAndAGivenAddressBecomesARoute() throws Exception {
        write(".env", "SERVICE_PASSWORD_DB=mine\nSERVICE_URL_APP=https://Shop.example.org\nSERVICE_USER_DB=");
        ComposeFile file = read(TEMPLATE);
        assertEquals(Map.of("SERVICE_PASSWORD_DB", Optional.of("mine"), "SERVICE_HEX_64_CACHE", Optional.empty()),
                Map.of(file.generatedVariables().getFirst().key(), file.generatedVariables().getFirst().given(),
                        file.generatedVariables().getLast().key(), file.generatedVariables().getLast().given()));
        assertEquals("postgres://:$(secret:SERVICE_PASSWORD_DB)@db/shop", file.settings().get("app").get("URL"));
        assertEquals("https://Shop.example.org", file.settings().get("app").get("SERVICE_URL_APP"));
        assertEquals(List.of("/api", "shop.example.org/api"), roles(file).getStringList("api.routes"));
    }

    @Test
    void withAllValuesGivenItNeedsNoSecretUnlessItHasOne() throws Exception {
        write(".env", "SERVICE_PASSWORD_DB=mine\nSERVICE_URL_APP=http://localhost:8080");
        assertEquals(Map.of("PASSWORD", "mine", "URL", "http://localhost:8080"), read(ORDINARY).settings().get("app"));
        assertEquals(List.of(), read(ORDINARY).generatedVariables());
        assertEquals(1, read(ORDINARY, OPTIONS, WITH_SECRETS).generatedVariables().size());
    }

    @Test
    void anEarlierCloudGetsWhatHasAllItsPasswordsAsAnOrdinaryFile() throws Exception {
        write(".env", "SERVICE_PASSWORD_DB=mine");
        write("template.toml", "[config.env]\nSERVICE_URL_APP = 'other'");
        ComposeFile file = read(ORDINARY, OPTIONS, EARLIER_CLOUD);
        assertEquals(Map.of("PASSWORD", "mine"), file.settings().get("app"));
        assertFalse(file.isPublic());
    }

    @Test
    void anEmptyValueDoesNotDisplaceASecret() throws Exception {
        write(".env", "SERVICE_PASSWORD_DB=");
        assertEquals("", read(ORDINARY).settings().get("app").get("PASSWORD"));
        assertEquals(Optional.empty(), read(ORDINARY, OPTIONS, WITH_SECRETS).generatedVariables().getFirst().given());
    }

    @Test
    void aLiveRoleKeepsItsPublicPortsOrStaysPrivate() throws Exception {
        ComposeFile file = read(TEMPLATE, OPTIONS, new DeployTarget() {
            @Override
            public Set<String> roles() {
                return Set.of("app", "api");
            }

            @Override
            public List<WebPort> webPorts() {
                return List.of(new WebPort("app", 8080, WebPort.MAIN, "/"));
            }
        });
        assertEquals("worker", roles(file).getString("api.kind"));
        assertEquals(8080, roles(file).getInt("app.port"));
        assertFalse(roles(file).hasPath("app.endpoints"));
        assertEquals("http://shop.localhost", file.settings().get("app").get("SERVICE_URL_APP"));
    }

    @Test
    void aPlainFileWithSuchNamesIsNoTemplate() throws Exception {
        ComposeFile file = read("""
                # port: 80
                services:
                  a:
                    image: x
                    environment:
                      - SERVICE_URL_AUTH_8080=http://auth:8080
                      - SERVICE_URL_PREFIX=/api
                      - PASSWORD=${SERVICE_PASSWORD_DB:-fixed}
                """);
        assertFalse(file.isPublic());
        assertEquals(List.of(), file.generatedVariables());
        write(".env", "SERVICE_URL_AUTH=http://auth.example.org");
        assertFalse(read("services: {a: {image: x, environment: [SERVICE_URL_AUTH, ID=$SERVICE_USER_ID]}}").isPublic());
        write("template.toml", "name = {{ name }}");
        assertRefused("services: {a: {image: x, volumes: ['data:/data']}}", "1: 'data' is not defined");
    }

    @Test
    void anInlineFileGetsPasswordsAndAddressesAndKeepsOtherVariables() throws Exception {
        write(".env", "SERVICE_PASSWORD_DB=mine");
        ComposeFile file = read("""
                services:
                  reader: {image: x, volumes: ["./start.sh:/start.sh:ro"]}
                  app:
                    image: x
                    environment: [SERVICE_URL_APP_80]
                    volumes:
                      - {type: bind, source: ./start.sh, target: /start.sh,
                         content: "run ${SERVICE_PASSWORD_DB} $SERVICE_URL_APP $1 ${X}"}
                      - {type: bind, source: ./old.db, target: /old.db, is_directory: true}
                """);
        assertEquals(Map.of("inline/start.sh", "run $(secret:SERVICE_PASSWORD_DB) http://shop.localhost $1 ${X}"),
                packedFiles(file));
        assertEquals(Set.of("SERVICE_PASSWORD_DB"), file.secretKeys().get("reader"));
        assertEquals(1, roles(file).getObject("app.volumes").size());
    }

    @Test
    void noKeyThatIsStoredInClearGetsAGeneratedValue() throws Exception {
        write("Dockerfile", "FROM scratch");
        for (String key : List.of("build: {args: [KEY=$V]}", "user: $V", "hostname: $V", "volumes: ['./$V:/a']")) {
            assertRefused("services: {a: {image: x, " + key.replace("$V", "$SERVICE_USER_A") + "}}", "1: a generated value is");
        }
    }
}
