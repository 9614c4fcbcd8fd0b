package io.lazuli.image.pull;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageJson;
import io.lazuli.packing.image.ImageReference;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * What a secret has for one registry.
 *
 * @param basic {@code USER:PASSWORD} in Base64
 * @param identityToken if it is not empty, a token server gets it in place of the password
 */
record RegistryCredentials(String secretName, String basic, String identityToken) {

    /** No two registries get the same name, because no host has an underscore. */
    static String conventionalName(String address) {
        return "registry-auth." + address.replaceAll("[:\\[\\]]", "_");
    }

    static boolean isDockerConfig(String value) {
        return value.strip().startsWith("{");
    }

    /** It is empty if the value is a config.json of other registries. No message has a part of the value. */
    static Optional<RegistryCredentials> parse(String secretName, String value, String address) throws ImageException {
        String secret = "the secret '" + secretName + "'";
        if (!isDockerConfig(value)) {
            if (value.indexOf(':') < 0) {
                throw new ImageException(secret + " must be USER:PASSWORD, or Docker's config.json");
            }
            return Optional.of(new RegistryCredentials(secretName, encoded(value.replaceFirst("\\r?\\n\\z", "")), ""));
        }
        JsonNode config = ImageJson.parse(value.getBytes(UTF_8), secret);
        if (!config.has("auths")) {
            throw new ImageException(secret + " is JSON without 'auths', so it is no config.json; set it to USER:PASSWORD");
        }
        for (Map.Entry<String, JsonNode> entry : config.path("auths").properties()) {
            if (isFor(entry.getKey(), address)) {
                return Optional.of(of(secretName, entry.getValue()).orElseThrow(() -> new ImageException(secret
                        + " has no password for " + address
                        + ", perhaps as Docker keeps it elsewhere; set it to USER:PASSWORD")));
            }
        }
        return Optional.empty();
    }

    private static Optional<RegistryCredentials> of(String secretName, JsonNode entry) {
        String basic = ImageJson.text(entry, "auth").replaceAll("\\s", "");
        if (basic.isEmpty() && entry.hasNonNull("password")) {
            basic = encoded(ImageJson.text(entry, "username") + ":" + ImageJson.text(entry, "password"));
        }
        String identityToken = ImageJson.text(entry, "identitytoken");
        return basic.matches("[A-Za-z0-9+/=]*") && !(basic.isEmpty() && identityToken.isEmpty())
                ? Optional.of(new RegistryCredentials(secretName, basic, identityToken)) : Optional.empty();
    }

    /** A key may be a URL, as that of Docker Hub is. */
    private static boolean isFor(String key, String address) {
        try {
            return ImageReference.registryOf(key.replaceFirst("^https?://", "").split("/", 2)[0]).equals(address);
        } catch (ImageException noRegistry) {
            return false;
        }
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public String toString() {
        return "the credentials in the secret '" + secretName + "'";
    }
}
