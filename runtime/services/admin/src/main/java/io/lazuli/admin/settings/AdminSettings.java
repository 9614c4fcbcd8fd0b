package io.lazuli.admin.settings;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.net.listen.PortSecurity;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code lazuli.admin.*}; each key is explained in this module's {@code reference.conf}.
 *
 * @param development whether {@code lazuli.mode} is {@code development}
 */
public record AdminSettings(
        boolean development, Supplier<Optional<String>> tokenSource, Path uploadDirectory, long maxPackageBytes,
        int maxBodyBytes, int maxUploads, int maxRequests, long requestTimeoutMillis, long uploadTimeoutMillis,
        long idleTimeoutMillis, long stopTimeoutMillis, int maxLiveStreams, long liveStreamLifetimeMillis, AdminPort port) {

    private static final int MIN_TOKEN_CHARS = 16;

    /** @throws io.lazuli.kernel.SettingsException if a value is missing or out of range */
    public static AdminSettings of(Config config) {
        Optional<String> token =
                Optional.of(new SettingsReader(config).stringOrEmpty("lazuli.admin.token")).filter(text -> !text.isEmpty());
        return of(config, PortSecurity.plain(config), () -> token);
    }

    /** The same for a port that may have TLS, and a token that may be replaced. */
    public static AdminSettings of(Config config, PortSecurity security, Supplier<Optional<String>> tokenSource) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.admin");
        Optional<String> token = tokenSource.get();
        if (token.isPresent() && token.get().length() < MIN_TOKEN_CHARS) {
            throw reader.wrong("token", "must have at least " + MIN_TOKEN_CHARS + " characters");
        }
        String directory = reader.stringOrEmpty("upload-directory");
        return new AdminSettings(
                new SettingsReader(config).oneOf("lazuli.mode", "development", "production").equals("development"),
                tokenSource,
                Path.of(directory.isEmpty() ? System.getProperty("java.io.tmpdir") : directory),
                reader.bytesIn("max-package-bytes", 1 << 10, 1L << 30),
                (int) reader.bytesIn("max-body-bytes", 1 << 10, 16 << 20),
                reader.intIn("max-uploads", 1, 64),
                reader.intIn("max-requests", 1, 10_000),
                reader.millisIn("request-timeout", 100, 600_000),
                reader.millisIn("upload-timeout", 1_000, 3_600_000),
                reader.millisIn("idle-timeout", 1_000, 3_600_000),
                reader.millisIn("stop-timeout", 0, 60_000),
                reader.intIn("max-live-streams", 1, 10_000),
                reader.millisIn("live-stream-lifetime", 5_000, 3_600_000),
                AdminPort.of(config, security));
    }

    /** The admin token as it is now. */
    public Optional<String> token() {
        return tokenSource.get();
    }
}
