package io.lazuli.storage.client;

import io.lazuli.security.SigningKey;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;

/**
 * Shared access signatures made with an account's key: for backups, for what the command line does itself, and for people to pass
 * on. Sources: "Create an account SAS", "Create a service SAS" of the Azure Storage REST reference.
 */
public final class AccountSignature {

    private static final String VERSION = StorageClient.VERSION;
    /** Start times are left out and expiries are generous, so that clocks may differ. */
    private static final long OWN_HOURS = 48;

    private final String account;
    private final SigningKey key;

    /** @param key Base64 */
    public AccountSignature(String account, String key) {
        this.account = account;
        byte[] bytes = Base64.getDecoder().decode(key);
        // Emulators allow shorter keys than Lazuli does. HMAC fills a key up with zeros anyway (RFC 2104, section 2).
        this.key = new SigningKey(Arrays.copyOf(bytes, Math.max(bytes.length, SigningKey.MIN_KEY_BYTES)));
    }

    /** For everything in the account's blob service, for two days. */
    public String ofEverything() {
        String expiry = text(Instant.now().plus(OWN_HOURS, ChronoUnit.HOURS));
        String permissions = "rwdlactfx";
        String signed = String.join("\n", account, permissions, "b", "sco", "", expiry, "", "", VERSION, "") + "\n";
        return "sv=" + VERSION + "&ss=b&srt=sco&sp=" + permissions + "&se=" + encode(expiry)
                + "&sig=" + encode(key.signBase64(signed));
    }

    /** @param blob null for all blobs of the container */
    public String of(String container, String blob, String permissions, Instant until) {
        String expiry = text(until);
        String kind = blob == null ? "c" : "b";
        String resource = "/blob/" + account + "/" + container + (blob == null ? "" : "/" + blob);
        String signed = String.join(
                "\n", permissions, "", expiry, resource, "", "", "", VERSION, kind, "", "", "", "", "", "", "");
        return "sv=" + VERSION + "&sr=" + kind + "&sp=" + permissions + "&se=" + encode(expiry)
                + "&sig=" + encode(key.signBase64(signed));
    }

    private static String encode(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
