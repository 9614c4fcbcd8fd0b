package io.lazuli.identity.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.Fact.Key;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.security.SigningKey;
import java.text.ParseException;
import java.util.Base64;
import java.util.Optional;

/** One generation of the issuer's keys, with its private parts. Any thread. */
public final class OpenKey {

    private static final int RSA_BITS = 2_048;

    /**
     * The stored form.
     *
     * @param rsa a JSON Web Key, which signs tokens
     * @param seal from which the keys that encrypt cookies and codes are derived
     * @param root from which delegation keys and the secrets of roles are derived. The next generation inherits it
     */
    record Material(String rsa, String seal, String root) {}

    private final Key fact;
    private final Material material;
    private final RSAKey rsa;
    private final RSASSASigner signer;
    private final RSASSAVerifier verifier;
    private final SigningKey seal;
    private final SigningKey root;

    OpenKey(Key fact, String stored) {
        this.fact = fact;
        this.material = ApiJson.read(stored, Material.class);
        try {
            this.rsa = RSAKey.parse(material.rsa());
            this.signer = new RSASSASigner(rsa);
            this.verifier = new RSASSAVerifier(rsa);
        } catch (ParseException | JOSEException e) {
            throw new IllegalStateException("the signing key " + fact.id() + " is damaged", e);
        }
        this.seal = new SigningKey(Base64.getUrlDecoder().decode(material.seal()));
        this.root = new SigningKey(Base64.getUrlDecoder().decode(material.root()));
    }

    /** The stored form of a new generation. This takes up to a second. */
    static String generate(String id, Optional<OpenKey> predecessor, Randoms randoms) {
        try {
            RSAKey rsa = new RSAKeyGenerator(RSA_BITS).keyID(id).keyUse(KeyUse.SIGNATURE).algorithm(JWSAlgorithm.RS256)
                    .generate();
            String root = predecessor.map(before -> before.material.root()).orElseGet(randoms::secret);
            return FencedRows.text(ApiJson.write(new Material(rsa.toJSONString(), randoms.secret(), root)));
        } catch (JOSEException e) {
            throw new IllegalStateException("RSA belongs to every JDK", e);
        }
    }

    public Key fact() {
        return fact;
    }

    public JWK publicKey() {
        return rsa.toPublicJWK();
    }

    public String sign(JWTClaimsSet claims) {
        SignedJWT token =
                new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.RS256).type(JOSEObjectType.JWT).keyID(fact.id()).build(),
                        claims);
        try {
            token.sign(signer);
        } catch (JOSEException e) {
            throw new IllegalStateException("the key " + fact.id() + " does not sign", e);
        }
        return token.serialize();
    }

    boolean hasSigned(SignedJWT token) throws JOSEException {
        return JWSAlgorithm.RS256.equals(token.getHeader().getAlgorithm()) && token.verify(verifier);
    }

    /** A key of AES for one purpose. */
    byte[] sealingKey(String purpose) {
        return seal.sign(purpose);
    }

    /** 256 bits that stay the same while keys are rolled, and change when they are revoked. */
    byte[] derive(String purpose) {
        return root.sign(purpose);
    }
}
