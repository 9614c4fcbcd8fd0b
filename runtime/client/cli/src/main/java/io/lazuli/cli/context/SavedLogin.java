package io.lazuli.cli.context;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.IssuerClient;
import io.lazuli.cli.admin.RenewedToken;
import io.lazuli.cli.context.LoginFile.Login;
import io.lazuli.cli.terminal.CliException;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/** The access token of {@code lazuli login}. Commands that run at the same time renew it once, and share the result. */
public final class SavedLogin implements RenewedToken {

    /** A token is renewed when this part of its life is left. */
    private static final int LAST_PART = 6;
    /** After a try, the token in hand serves so long, even if the cloud refuses it. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final LoginFile file;
    private final AdminClient cloud;
    private final LongSupplier nowMillis;
    private Login held;
    private long pausedUntilMillis;
    private CliException trouble;

    public SavedLogin(LoginFile file, AdminClient cloud, LongSupplier nowMillis) {
        this.file = file;
        this.cloud = cloud;
        this.nowMillis = nowMillis;
    }

    /** What the issuer's answer with tokens leaves to be kept. */
    public static Login of(String client, String secret, JsonNode tokens, long nowMillis) {
        if (!tokens.path("access_token").isTextual()) {
            throw new CliException("the issuer has answered without a token; check lazuli.identity.url of the nodes");
        }
        long lifeMillis = Duration.ofSeconds(tokens.path("expires_in").asInt()).toMillis();
        return new Login(client, tokens.path("refresh_token").asText(secret), tokens.get("access_token").textValue(),
                nowMillis + lifeMillis - lifeMillis / LAST_PART);
    }

    /** Asks the issuer with the refresh token of a person, or with the secret of a client. */
    public static Login next(IssuerClient issuer, String client, String secret, long nowMillis) {
        return next(issuer, issuer.issuer().managementScope(), client, secret, nowMillis);
    }

    static Login next(IssuerClient issuer, String scope, String client, String secret, long nowMillis) {
        return of(client, secret, issuer.post("token", client.equals(IssuerApi.COMMAND_LINE_CLIENT)
                ? Map.of("grant_type", "refresh_token", "client_id", client, "refresh_token", secret,
                        "scope", scope + " offline_access")
                : Map.of("grant_type", "client_credentials", "client_id", client, "client_secret", secret, "scope", scope)),
                nowMillis);
    }

    /** While the issuer is away, the token in hand may still be good. */
    @Override
    public synchronized String text() {
        if (held == null) {
            held = stored();
        }
        if (nowMillis.getAsLong() >= held.renewAtMillis()) {
            tryToRenew();
        }
        return held.accessToken();
    }

    @Override
    public synchronized boolean renew(String refused) {
        if (text().equals(refused)) {
            tryToRenew();
        }
        if (trouble != null) {
            throw new CliException("your sign-in cannot be renewed: " + trouble.getMessage());
        }
        return !held.accessToken().equals(refused);
    }

    private void tryToRenew() {
        if (nowMillis.getAsLong() < pausedUntilMillis) {
            return;
        }
        try {
            held = file.file().locked(this::renewed);
            trouble = null;
        } catch (CliException e) {
            trouble = e;
        }
        pausedUntilMillis = nowMillis.getAsLong() + PAUSE.toMillis();
    }

    private Login renewed() {
        Login stored = stored();
        long now = nowMillis.getAsLong();
        if (!stored.equals(held) && now < stored.renewAtMillis()) {
            return stored;
        }
        try {
            return file.write(next(IssuerClient.of(cloud), stored.client(), stored.secret(), now));
        } catch (AdminException e) {
            throw AdminException.signedOut(e.getMessage());
        }
    }

    private Login stored() {
        return file.read().orElseThrow(() -> AdminException.signedOut("another command has signed out"));
    }
}
