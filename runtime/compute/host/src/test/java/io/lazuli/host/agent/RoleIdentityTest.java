package io.lazuli.host.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lazuli.host.Identities;
import io.lazuli.host.ProjectResources;
import io.lazuli.host.code.Grant;
import io.lazuli.host.identity.Pass;
import io.lazuli.host.identity.RunIdentity;
import io.lazuli.host.identity.TokenEndpoint;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.role.CloudService;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.ManagedIdentities;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the processes of roles get for an identity or a sign-in, below a real agent. */
@EnabledOnOs(OS.LINUX)
class RoleIdentityTest extends AgentFixture {

    private static final String KEY = "shop/main/0";
    private static final String ROLE_SECRET = "5e".repeat(32);
    private static final String BLOBS = "https://127.0.0.1:1/teamdata";
    private static final String WAIT = "while :; do sleep 0.05; done";

    private static Path jar;
    private static String digest;

    /** Its tokens tell whom and what they are for. */
    private static final class Issuer implements Identities, ProjectResources {

        @Override
        public Identities identities() {
            return this;
        }

        @Override
        public StorageAccess keyless(Tenancy tenancy) {
            return new StorageAccess("", List.of(URI.create(BLOBS)), tenancy.account(), "");
        }

        @Override
        public CompletionStage<StorageAccess> storage(Tenancy tenancy) {
            return ProjectResources.NONE.storage(tenancy);
        }

        @Override
        public CompletionStage<Optional<String>> secret(String project, SecretRef secret) {
            return ProjectResources.NONE.secret(project, secret);
        }

        @Override
        public Map<CloudService, String> endpoints(Tenancy tenancy) {
            return Map.of(CloudService.BLOB, BLOBS, CloudService.ISSUER, issuer());
        }

        @Override
        public String issuer() {
            return "https://127.0.0.1:2/t/v2.0";
        }

        @Override
        public CompletionStage<ManagedIdentities.Token> token(InstanceSpec instance, String resource) {
            return switch (resource) {
                case "refused" -> CompletableFuture.failedStage(IdentityException.refused("it was removed"));
                case "away" -> CompletableFuture.failedStage(IdentityException.unavailable("no majority"));
                default -> CompletableFuture.completedStage(new ManagedIdentities.Token(
                        instance.tenancy().project() + "/" + instance.key().deployment(), 3_600_999, "own-id"));
            };
        }

        @Override
        public CompletionStage<String> roleSecret(InstanceSpec instance) {
            return CompletableFuture.completedStage(ROLE_SECRET);
        }
    }

    @BeforeAll
    static void build(@TempDir Path packages) throws Exception {
        jar = new RoleJarBuilder().source("Main", """
                import io.lazuli.role.*;
                public class Main implements WorkerRole {
                    public void run(RoleContext context) throws Exception {
                        System.out.println(System.getenv("IDENTITY_HEADER") + " " + context.url("api").getPath() + " "
                                + context.url("other", "api").getPath() + " " + context.endpoint(CloudService.BLOB));
                        try {
                            context.storageConnectionString();
                        } catch (IllegalStateException e) {
                            System.out.println(e.getMessage());
                        }
                        context.stopped().toCompletableFuture().join();
                    }
                }
                """).write(packages.resolve("shop.jar"));
        digest = digestOf(jar);
    }

    @Override
    Path jar() {
        return jar;
    }

    @Override
    String digest() {
        return digest;
    }

    @Override
    ProjectResources projectResources() {
        return new Issuer();
    }

    @Test
    void aProgramGetsTokensByItsOwnSecretUntilItEnds() throws Exception {
        assign(1, managed(0, false, "echo \"$IDENTITY_HEADER $LAZULI_ROLES_URL\"; " + WAIT));
        awaitLog(KEY, log -> log.contains("OUT [hidden] http://127.0.0.1:1/.lazuli/roles/shop@[hidden]/\n"));
        Map<String, String> variables = variablesOf(KEY);
        assertEquals(BLOBS, variables.get("AZURE_STORAGEBLOB_RESOURCEENDPOINT"));
        assertFalse(variables.containsKey("AZURE_STORAGE_CONNECTION_STRING") || variables.containsKey("LAZULI_WORKFLOW_TOKEN"));

        assertEquals(Map.of("access_token", "team/shop", "expires_on", "3600", "resource", "https://a.example/",
                "token_type", "Bearer", "client_id", "own-id"),
                ask(variables, "resource=https%3A%2F%2Fa.example%2F&client_id=OWN-ID").root().unwrapped());
        Map<String, Integer> refusals = Map.of("", 400, "resource=" + "a".repeat(257), 400, "resource=%FF", 400,
                "resource=a&client_id=other", 400, "resource=a&mi_res_id=x", 400, "resource=refused", 403, "resource=away", 503);
        refusals.forEach((query, status) -> assertEquals(status, ask(variables, query).getInt("statusCode"), query));
        assertEquals(401, ask(Map.of("IDENTITY_ENDPOINT", variables.get("IDENTITY_ENDPOINT"), "IDENTITY_HEADER", "guess"),
                "resource=a").getInt("statusCode"));

        assign(1);
        awaitGone(KEY);
        assertEquals(401, ask(variables, "resource=a").getInt("statusCode"));
    }

    @Test
    @Needs(Prerequisite.BUBBLEWRAP)
    void theInstancesOfASandboxedRoleHostShareItsSecretAndNoLogShowsIt() throws Exception {
        assign(1, managed(0, true), managed(1, true));
        for (String instance : List.of(KEY, "shop/main/1")) {
            awaitLog(instance, log -> log.contains("has identity = on, and therefore no key")
                    && log.contains("OUT [hidden] /.lazuli/roles/shop@[hidden]/api/ /.lazuli/roles/other/api/ " + BLOBS));
        }
        Map<String, String> variables = variablesOf(KEY);
        assign(1, managed(1, true));
        awaitGone(KEY);
        assertEquals("team/shop", ask(variables, "resource=a").getString("access_token"));

        assign(1);
        reports.awaitAssert(PATIENCE, () -> {
            assertTrue(ask(variables, "resource=a").hasPath("statusCode"));
            return null;
        });
    }

    @Test
    void aRoleWithoutAnIdentityKeepsItsKeyAndIsToldOfNoEndpoint() throws Exception {
        assign(1, spec(0, IdentityOptions.NONE, "echo up; " + WAIT));
        awaitLog(KEY, log -> log.contains("OUT up"));
        Map<String, String> variables = variablesOf(KEY);
        assertEquals(List.of("AZURE_STORAGE_CONNECTION_STRING"), variables.keySet().stream()
                .filter(name -> name.matches("IDENTITY.*|AZURE.*|LAZULI_(ISSUER|SIGN|SESSIONS).*")).toList());
        assertEquals("http://127.0.0.1:1/.lazuli/roles/shop/", variables.get("LAZULI_ROLES_URL"));
    }

    @Test
    void aLaterRunAddsNoNewSecretToTheMaskOfItsRoleHost() {
        RunIdentity identity = new RunIdentity(Map.of(), Optional.of(ROLE_SECRET),
                Optional.of(new Pass(new TokenEndpoint(projectResources()), managed(0, false))));
        String ofPass = identity.secrets().getLast();
        assertEquals("[hidden] " + ofPass, Grant.NONE.with(identity).maskWithoutPass().apply(ROLE_SECRET + " " + ofPass));
    }

    private Map<String, String> variablesOf(String instance) throws IOException {
        long pid = await(instance, status -> status.state() == InstanceState.READY).pid();
        return Stream.of(Files.readString(Path.of("/proc/" + pid + "/environ")).split("\0")).map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** The JSON of the answer. That of an error repeats the status. */
    private static Config ask(Map<String, String> variables, String query) {
        URI url = URI.create(variables.get("IDENTITY_ENDPOINT") + "?api-version=2019-08-01&" + query);
        assertEquals("127.0.0.1", url.getHost());
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = http.sendAsync(
                    HttpRequest.newBuilder(url).header("X-IDENTITY-HEADER", variables.get("IDENTITY_HEADER")).build(),
                    HttpResponse.BodyHandlers.ofString()).join();
            Config json = ConfigFactory.parseString(answer.body());
            assertEquals(json.hasPath("message") ? json.getInt("statusCode") : 200, answer.statusCode());
            return json;
        }
    }

    private static InstanceSpec managed(int index, boolean sandbox, String... script) {
        return spec(index, new IdentityOptions(true, SignInRule.OFF), script)
                .withTenancy(new Tenancy("team", "teamdata", sandbox)).ofDeployment(7, true);
    }

    /** Without a script it is a class in a role host. */
    private static InstanceSpec spec(int index, IdentityOptions identity, String... script) {
        List<String> command = script.length == 0 ? List.of() : List.of("sh", "-c", script[0]);
        return new InstanceSpec(new InstanceKey("shop", "main", index), 1, digest, RoleKind.WORKER, "Main",
                command.isEmpty() ? Isolation.SERVICE : Isolation.PROCESS, Map.of(), NEVER_MILLIS, 64,
                new RoleOptions(command, "", 0, 0, List.of(), true).with("identity", identity));
    }
}
