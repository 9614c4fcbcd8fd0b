package io.lazuli.fleet.authority;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDHDecrypter;
import com.nimbusds.jose.crypto.ECDHEncrypter;
import io.lazuli.api.ApiJson;
import io.lazuli.kernel.files.MasterKey;
import io.lazuli.net.certificate.KeyProof;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.text.ParseException;

/** What a rotation brings. The master key in use may be stolen, so these are stored only as a JWE for each node's own key. */
record NewSecrets(Issuers issuers, MasterKey masterKey, String adminToken) {

    String envelopeFor(String publicKey) {
        try {
            JWEObject envelope = new JWEObject(
                    new JWEHeader(JWEAlgorithm.ECDH_ES, EncryptionMethod.A256GCM), new Payload(ApiJson.write(this)));
            envelope.encrypt(new ECDHEncrypter(KeyProof.parse(publicKey)));
            return envelope.serialize();
        } catch (JOSEException e) {
            throw new IllegalStateException("cannot encrypt to a node's key: " + e.getMessage(), e);
        }
    }

    static NewSecrets open(String envelope, PrivateKey key) throws IOException {
        try {
            JWEObject parsed = JWEObject.parse(envelope);
            parsed.decrypt(new ECDHDecrypter((ECPrivateKey) key));
            return ApiJson.read(parsed.getPayload().toBytes(), NewSecrets.class);
        } catch (JOSEException | ParseException e) {
            throw new IOException("the node's key does not open the new keys; put its former node.pem back", e);
        }
    }

    /** Without the secrets. */
    @Override
    public String toString() {
        return "NewSecrets[" + masterKey.id() + "]";
    }
}
