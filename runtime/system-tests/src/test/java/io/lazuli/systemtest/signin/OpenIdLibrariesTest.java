package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code openid-client} signs in at the issuer, and the issuer at an {@code oidc-provider}. */
@Needs(Prerequisite.NODE_JS)
@Tag(Area.ACCESS)
class OpenIdLibrariesTest {

    private static final String REDIRECT = "http://127.0.0.1:1/callback";

    @Test
    void aUserArrivesWithNameGroupsAndTheMarkOfTheAddress() throws Exception {
        Path scripts = NodePackages.installed(Path.of("js/openid"), "oidc-provider");
        try (TestCloud cloud = TestCloud.start(1)) {
            IssuerApi.Issuer issuer = cloud.admin().call(IssuerApi.ISSUER);
            Process provider = node(scripts, "provider.mjs", issuer.url() + "/signin/callback/corp");
            try (BufferedReader lines = provider.inputReader(StandardCharsets.UTF_8)) {
                String address = lines.lines().filter(line -> line.startsWith("issuer ")).findFirst().orElseThrow().split(" ")[1];
                String warning = cloud.command("provider", "add", "corp", "--issuer", address, "--client-id", "lazuli").error();
                assertTrue(warning.contains("can sign in to every client"), warning);
                cloud.admin().call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider("corp",
                        new IssuerApi.ProviderSettings(null, null, null, "secret", null, null, null)));
                String secret = cloud.command("client", "create", "app", "--redirect-uri", REDIRECT,
                        "--allow-group", "corp:Sales", "--json").json().path("secret").asText();

                Process application = node(scripts, "application.mjs", issuer.issuer(), REDIRECT, secret);
                byte[] output = application.getInputStream().readAllBytes();
                assertEquals(0, application.waitFor());
                JsonNode learned = ApiJson.read(output, JsonNode.class);
                for (String source : List.of("idToken", "userInfo", "refreshed")) {
                    assertEquals("[\"corp:eve\", \"Eve Example\", \"bob@example.org\", false, [\"corp:Sales\"]]",
                            Stream.of("preferred_username", "name", "email", "email_verified", "groups")
                                    .map(learned.path(source)::path).toList().toString(), source);
                }
                assertEquals(401, learned.path("afterRevocation").asInt());
            } finally {
                provider.destroy();
            }
        }
    }

    private static Process node(Path directory, String... arguments) throws IOException {
        return new ProcessBuilder(Stream.concat(Stream.of("node"), Stream.of(arguments)).toList()).directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }
}
