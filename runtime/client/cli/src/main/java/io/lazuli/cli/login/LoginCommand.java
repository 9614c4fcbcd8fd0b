package io.lazuli.cli.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.IssuerClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.context.LoginFile;
import io.lazuli.cli.context.LoginFile.Login;
import io.lazuli.cli.context.SavedLogin;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.Keyboard;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli login}. A person signs in by the device code flow of RFC 8628. */
@Command(name = "login", description = {
    "Signs you in at the cloud's issuer, in a browser on any device.",
    "Commands for this cloud then run with your grants, unless they have --token."})
public final class LoginCommand extends CloudCommand {

    private static final String SECRET_VARIABLE = "LAZULI_CLIENT_SECRET";
    private static final int MAX_SECRET_BYTES = 4 << 10;
    /** Between two questions, unless the issuer says otherwise. So much is added when it asks to slow down. */
    private static final int INTERVAL_SECONDS = 5;

    @Option(names = "--client", paramLabel = "NAME",
            description = "Sign in as this client, with the secret in $" + SECRET_VARIABLE + " or on standard input.")
    private String client;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        AdminClient cloud = adminWithoutLogin();
        IssuerClient issuer = IssuerClient.of(cloud);
        if (issuer.isInClear()) {
            console().note("lazuli: warning: the issuer at " + issuer.issuer().url() + " has no TLS, so secrets travel in clear");
        }
        Login login = client == null ? asPerson(issuer) : SavedLogin.next(issuer, client, secret(), System.currentTimeMillis());
        LoginFile file = loginFile();
        file.file().locked(() -> file.write(login));
        print(cloud.withToken(login.accessToken()).ask(AccessApi.WHOAMI), json, who -> Console.plain("Signed in as "
                + who.principal() + "." + (!who.grants().isEmpty() ? ""
                        : " You have no grant. An owner gives one with 'lazuli grant " + who.principal() + " ROLE'.")));
        return 0;
    }

    private Login asPerson(IssuerClient issuer) throws InterruptedException {
        JsonNode device = issuer.post("devicecode", Map.of("client_id", IssuerApi.COMMAND_LINE_CLIENT,
                "scope", issuer.issuer().managementScope() + " offline_access"));
        console().note("Open " + device.path("verification_uri").asText() + " in a browser, and enter the code "
                + device.path("user_code").asText());
        Map<String, String> question = Map.of("grant_type", "urn:ietf:params:oauth:grant-type:device_code",
                "client_id", IssuerApi.COMMAND_LINE_CLIENT, "device_code", device.path("device_code").asText());
        long endNanos = System.nanoTime() + Duration.ofSeconds(device.path("expires_in").asInt()).toNanos();
        Duration interval = Duration.ofSeconds(Math.max(1, device.path("interval").asInt(INTERVAL_SECONDS)));
        while (System.nanoTime() - endNanos < 0) {
            Thread.sleep(interval);
            JsonNode tokens;
            try {
                tokens = IssuerClient.of(issuer.cloud()).post("token", question);
            } catch (AdminException e) {
                if (e.code().equals("slow_down")) {
                    interval = interval.plusSeconds(INTERVAL_SECONDS);
                } else if (!e.code().equals("authorization_pending")) {
                    throw e;
                }
                continue;
            } catch (CliException e) {
                console().progress("Still waiting, but " + e.getMessage());
                continue;
            }
            return SavedLogin.of(IssuerApi.COMMAND_LINE_CLIENT, "", tokens, System.currentTimeMillis());
        }
        throw new CliException("the code was not confirmed in time; run 'lazuli login' again");
    }

    private String secret() {
        String secret = Optional.ofNullable(options().environment().get(SECRET_VARIABLE)).filter(text -> !text.isBlank())
                .or(() -> Keyboard.find().map(keyboard -> keyboard.readHidden("Secret of the client (it is not shown): ")))
                .orElseGet(LoginCommand::standardInput).strip();
        if (secret.isEmpty()) {
            throw new CliException("give the client's secret in $" + SECRET_VARIABLE + " or on standard input");
        }
        return secret;
    }

    private static String standardInput() {
        try {
            return TextEncoding.decode(System.in.readNBytes(MAX_SECRET_BYTES));
        } catch (IOException e) {
            throw new CliException("the client's secret cannot be read from standard input: " + e.getMessage());
        }
    }
}
