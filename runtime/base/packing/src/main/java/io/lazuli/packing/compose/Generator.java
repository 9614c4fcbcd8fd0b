package io.lazuli.packing.compose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** How the value of a {@link GeneratedVariable} is made. */
public sealed interface Generator {

    String LOWER = "abcdefghijklmnopqrstuvwxyz";
    String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    String DIGITS = "0123456789";
    String HEX = "0123456789abcdef";

    /** Makes a new value. {@code values} gives those of its {@link #inputs} by their keys. */
    String generate(RandomGenerator random, Instant now, UnaryOperator<String> values);

    /** The keys of the variables whose values it needs. */
    default List<String> inputs() {
        return List.of();
    }

    /** Random characters. The first is a letter if the alphabet is not {@link #HEX}, because names must begin so. */
    record Characters(String alphabet, int length, String suffix) implements Generator {

        Characters(String alphabet, int length) {
            this(alphabet, length, "");
        }

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            String first = alphabet.equals(HEX) ? HEX : alphabet.replaceAll("[^A-Za-z]", "");
            return pick(first, 1, random) + pick(alphabet, length - 1, random) + suffix;
        }
    }

    /** It has each class of characters that policies ask for. Its symbols need no escape in a URL or a script. */
    record PasswordWithSymbols(int length) implements Generator {

        private static final List<String> CLASSES = List.of(LOWER, UPPER, DIGITS, "!");

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            return CLASSES.stream().map(alphabet -> pick(alphabet, 1, random)).collect(Collectors.joining())
                    + pick(LOWER + UPPER + DIGITS + "-._", length - CLASSES.size(), random);
        }
    }

    /** Random bytes in Base64. */
    record Bytes(int count) implements Generator {

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            byte[] bytes = new byte[count];
            random.nextBytes(bytes);
            return Base64.getEncoder().encodeToString(bytes);
        }
    }

    /** A UUID of version 4. */
    record Uuid() implements Generator {

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            return String.join("-", pick(HEX, 8, random), pick(HEX, 4, random), "4" + pick(HEX, 3, random),
                    pick("89ab", 1, random) + pick(HEX, 3, random), pick(HEX, 12, random));
        }
    }

    /** The time since 1970, in units of so many milliseconds. */
    record Timestamp(int unitMillis) implements Generator {

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            return Long.toString(now.toEpochMilli() / unitMillis);
        }
    }

    /**
     * A JSON Web Token, signed by HS256. Both texts may have references.
     *
     * @param claims a JSON object; any other text counts as an empty one. Without {@code exp} the token lasts 100 years
     * @param issuer for claims that name none
     */
    record Jwt(String signingKey, String claims, String issuer) implements Generator {

        private static final ObjectMapper JSON = new ObjectMapper();
        private static final String ALGORITHM = "HmacSHA256";
        private static final long LIFETIME_SECONDS = 100L * 365 * 24 * 3_600;

        @Override
        public List<String> inputs() {
            return GeneratedVariable.keysIn(signingKey + " " + claims);
        }

        @Override
        public String generate(RandomGenerator random, Instant now, UnaryOperator<String> values) {
            ObjectNode payload = JSON.createObjectNode().put("iss", issuer).put("iat", now.getEpochSecond())
                    .put("exp", now.getEpochSecond() + LIFETIME_SECONDS);
            payload.setAll(parse(GeneratedVariable.expand(claims, values)));
            String signed = encode(bytes("{\"alg\":\"HS256\",\"typ\":\"JWT\"}")) + "." + encode(bytes(payload.toString()));
            String key = signingKey.isEmpty() ? pick(HEX, 64, random) : GeneratedVariable.expand(signingKey, values);
            try {
                Mac mac = Mac.getInstance(ALGORITHM);
                // HMAC pads a key with zeros, and the JDK takes no empty one.
                mac.init(new SecretKeySpec(bytes(key.isEmpty() ? "\0" : key), ALGORITHM));
                return signed + "." + encode(mac.doFinal(bytes(signed)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JDK has " + ALGORITHM, e);
            }
        }

        private static ObjectNode parse(String text) {
            try {
                return JSON.readTree(text) instanceof ObjectNode object ? object : JSON.createObjectNode();
            } catch (JsonProcessingException noObject) {
                return JSON.createObjectNode();
            }
        }

        private static byte[] bytes(String text) {
            return text.getBytes(StandardCharsets.UTF_8);
        }

        private static String encode(byte[] bytes) {
            return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        }
    }

    private static String pick(String alphabet, int length, RandomGenerator random) {
        return random.ints(length, 0, alphabet.length()).mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
