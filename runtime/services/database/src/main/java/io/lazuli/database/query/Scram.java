package io.lazuli.database.query;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** The client's side of one exchange of SCRAM-SHA-256 (RFC 7677), for a password of ASCII and without channel binding. */
record Scram(String user, String password, String nonce) {

    static final String MECHANISM = "SCRAM-SHA-256";

    private static final Pattern CHALLENGE = Pattern.compile("r=([^,]+),s=([A-Za-z0-9+/]+=*),i=([1-9]\\d{0,5})");
    private static final int KEY_BITS = 256;

    /** @param expected what a server that knows the password answers to the message */
    record Proof(String message, String expected) {}

    String first() {
        return "n,," + firstBare();
    }

    Proof prove(String challenge) throws IOException {
        Matcher parts = CHALLENGE.matcher(challenge);
        if (!parts.matches() || !parts.group(1).startsWith(nonce)) {
            throw new IOException("the server's challenge is not one of " + MECHANISM);
        }
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(new PBEKeySpec(
                    password.toCharArray(), Base64.getDecoder().decode(parts.group(2)), Integer.parseInt(parts.group(3)),
                    KEY_BITS)).getEncoded();
            String last = "c=biws,r=" + parts.group(1);
            String exchange = firstBare() + "," + challenge + "," + last;
            byte[] proof = hmac(salted, "Client Key");
            byte[] signature = hmac(MessageDigest.getInstance("SHA-256").digest(proof), exchange);
            for (int i = 0; i < proof.length; i++) {
                proof[i] ^= signature[i];
            }
            Base64.Encoder base64 = Base64.getEncoder();
            return new Proof(last + ",p=" + base64.encodeToString(proof),
                    "v=" + base64.encodeToString(hmac(hmac(salted, "Server Key"), exchange)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("the server's challenge cannot be answered", e);
        }
    }

    @Override
    public String toString() {
        return "the login of " + user;
    }

    private String firstBare() {
        return "n=" + user + ",r=" + nonce;
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }
}
