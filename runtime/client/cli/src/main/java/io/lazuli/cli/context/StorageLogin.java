package io.lazuli.cli.context;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.IssuerClient;
import io.lazuli.cli.context.LoginFile.Login;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.storage.client.Credential;
import io.lazuli.storage.client.StorageAnswer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Tokens for storage, from the sign-in of {@code lazuli login}. They stay in memory. The refresh token changes with each use, so
 * it is read and written under the lock of its file. A sign-in that has ended is replaced by the next {@code lazuli login}.
 */
public final class StorageLogin implements Credential {

    private static final String SCOPE = "https://storage.azure.com/.default";
    /** Between two tries. A refresh token whose answer was lost works for one more minute. */
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final LoginFile file;
    private final AdminClient cloud;
    private final LongSupplier nowMillis;
    private String token;
    private long renewAtMillis;
    private long triedAtMillis;
    private RuntimeException trouble;

    public StorageLogin(LoginFile file, AdminClient cloud, LongSupplier nowMillis) {
        this.file = file;
        this.cloud = cloud;
        this.nowMillis = nowMillis;
    }

    /** While the issuer is away, the token in hand may still be good. Without one it throws what the issuer has said. */
    public synchronized String token() {
        long now = nowMillis.getAsLong();
        if (now >= renewAtMillis && Math.abs(now - triedAtMillis) >= PAUSE.toMillis()) {
            try {
                Login fresh = file.file().locked(this::renewed);
                token = fresh.accessToken();
                renewAtMillis = fresh.renewAtMillis();
            } catch (CliException e) {
                trouble = e;
            } catch (AdminException e) {
                trouble = AdminException.signedOut(e.getMessage());
                token = null;
            }
            triedAtMillis = nowMillis.getAsLong();
        }
        if (token == null) {
            throw trouble;
        }
        return token;
    }

    private Login renewed() {
        Login stored = file.read().orElseThrow(() -> new CliException("you have signed out; run 'lazuli login'"));
        Login fresh = SavedLogin.next(IssuerClient.of(cloud), SCOPE, stored.client(), stored.secret(), nowMillis.getAsLong());
        file.write(new Login(stored.client(), fresh.secret(), stored.accessToken(), stored.renewAtMillis()));
        return fresh;
    }

    @Override
    public Signed sign(String method, URI uri, Map<String, String> headers) {
        return Credential.bearer(this::token).sign(method, uri, headers);
    }

    @Override
    public synchronized boolean learnsFrom(StorageAnswer answer) {
        boolean refused = answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED;
        if (refused) {
            renewAtMillis = 0;
        }
        return refused;
    }
}
