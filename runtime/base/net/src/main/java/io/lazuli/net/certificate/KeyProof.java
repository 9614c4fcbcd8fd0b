package io.lazuli.net.certificate;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** Proves that a machine has the private half of an EC key. The public half alone proves nothing, since certificates show it. */
public final class KeyProof {

    private static final String ALGORITHM = "SHA256withECDSA";
    private static final String CONTEXT = "lazuli join:";

    private KeyProof() {}

    /** As X.509 in Base64. */
    public static String text(PublicKey key) {
        return Base64.getEncoder().encodeToString(key.getEncoded());
    }

    /** @throws IllegalArgumentException unless it is the {@link #text} of an EC key */
    public static ECPublicKey parse(String text) {
        try {
            return (ECPublicKey) KeyFactory.getInstance("EC")
                    .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(text)));
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key is no EC key", e);
        }
    }

    /** The signature in Base64. */
    public static String sign(String secret, PrivateKey key) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initSign(key);
            signature.update((CONTEXT + secret).getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key cannot sign", e);
        }
    }

    /** False also for a malformed key or signature. */
    public static boolean verify(String secret, String publicKey, String signed) {
        try {
            Signature signature = Signature.getInstance(ALGORITHM);
            signature.initVerify(parse(publicKey));
            signature.update((CONTEXT + secret).getBytes(StandardCharsets.UTF_8));
            return signature.verify(Base64.getDecoder().decode(signed));
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }
}
