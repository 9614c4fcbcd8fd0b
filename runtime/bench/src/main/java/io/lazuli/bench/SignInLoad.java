package io.lazuli.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.bench.role.Greeter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Requests through the gateway to the same handler, with sign-in and without. */
final class SignInLoad {

    private static final String CONF =
            "roles.web { kind = web, class = %s, instances = %d, sign-in = %s, settings.version = %s }";
    private static final String WITHOUT = "without sign-in";
    private static final int ANSWER_BYTES = 1_024;
    /** About what the headers of a person add. The handler's server must read them, whoever has sent them. */
    private static final int SIGNED_IN_BYTES = 1_600;

    private final LaunchedCloud cloud;
    private final Path directory;
    private final int connections;

    SignInLoad(LaunchedCloud cloud, Path directory, int connections) {
        this.cloud = cloud;
        this.directory = directory;
        this.connections = connections;
    }

    void measure(Rounds rounds, SpeedTable table) throws IOException, InterruptedException {
        cloud.up();
        deploy("open", "off");
        deploy("guarded", "required");
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put(WITHOUT, load("open", ""));
        loads.put("without sign-in, with headers as large", load("open", "X-Padding: " + "x".repeat(SIGNED_IN_BYTES) + "\r\n"));
        loads.put("with a cookie", load("guarded", BrowserSignIn.ofNewUser(cloud, "guarded", List.of())));
        loads.put("with a bearer token", load("guarded", "Authorization: Bearer " + token() + "\r\n"));
        Map<String, ClosedLoop.Result> results = rounds.medians(loads);
        results.forEach((name, result) -> table.rate(
                "gateway, 1 KiB, " + name, cloud.nodes(), result, SpeedTable.ratio(result, results.get(WITHOUT), WITHOUT)));
        cloud.remove();
    }

    private void deploy(String name, String signIn) throws IOException, InterruptedException {
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName(), cloud.nodes(), signIn, "x".repeat(ANSWER_BYTES)),
                directory.resolve(name + ".jar"));
        cloud.lazuli("deploy", jar.toString(), "--name", name);
    }

    /** A cookie counts at one port, so all loads use the first. The nodes share it. */
    private Rounds.Load load(String site, String headers) {
        return time -> ClosedLoop.run((connection, path) -> connection.request("GET", path, headers, ""),
                cloud.gateways(site, "/").subList(0, 1), connections, time);
    }

    private String token() throws IOException {
        IssuerApi.ClientSecret client = cloud.adminClient().call(
                IssuerApi.CREATE_CLIENT, new IssuerApi.CreateClient("bench", new IssuerApi.NewClient("", List.of(), List.of())));
        try (HttpConnection issuer = new HttpConnection(URI.create(client.issuer().url()))) {
            issuer.exchange(issuer.request("POST", "/adfs/oauth2/token", BrowserSignIn.FORM,
                    "grant_type=client_credentials&scope=api://guarded/.default&client_id=bench&client_secret="
                            + client.secret()));
            return new ObjectMapper().readTree(issuer.body()).path("access_token").asText();
        }
    }
}
