package io.lazuli.packing.recipe;

import com.typesafe.config.Config;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A key that a framework needs, and that must stay the same over all deploys.
 *
 * @param variable in which the roles get it
 * @param unlessSet variables that show that the application has the key from elsewhere
 * @param prefix stands before the encoded bytes
 */
public record GeneratedSecret(String variable, List<String> unlessSet, String prefix, int randomBytes, Encoding encoding) {

    /** How the random bytes are written. */
    public enum Encoding { HEX, BASE64 }

    static GeneratedSecret of(Config entry) {
        return new GeneratedSecret(entry.getString("variable"), entry.getStringList("unless-set"), entry.getString("prefix"),
                entry.getInt("bytes"), entry.getEnum(Encoding.class, "encoding"));
    }

    public String newValue(RandomGenerator random) {
        byte[] bytes = new byte[randomBytes];
        random.nextBytes(bytes);
        return prefix + switch (encoding) {
            case HEX -> HexFormat.of().formatHex(bytes);
            case BASE64 -> Base64.getEncoder().encodeToString(bytes);
        };
    }
}
