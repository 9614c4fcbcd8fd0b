package io.lazuli.identity.token;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import io.lazuli.api.ApiJson;
import io.lazuli.identity.directory.StoredNames;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.kernel.Blocking;
import java.text.ParseException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts records that travel through browsers and clients: cookies, codes, refresh tokens. Each kind of record has a key of its
 * own, so none passes for another. It blocks.
 */
public record TokenCipher(Keys keys) {

    private static final int MAX_LENGTH = 32 << 10;
    private static final Logger LOG = LoggerFactory.getLogger(TokenCipher.class);

    /** @param keyId of the key under which it was sealed */
    public record Opened<T>(T value, String keyId) {}

    /** The result is a JWE, which needs no escaping in a URL or a cookie. */
    public String seal(Tickets.Ticket value) {
        OpenKey key = keys.signer();
        JWEObject sealed = new JWEObject(
                new JWEHeader.Builder(JWEAlgorithm.DIR, EncryptionMethod.A256GCM).keyID(key.fact().id()).build(),
                new Payload(ApiJson.write(value)));
        try {
            sealed.encrypt(new DirectEncrypter(key.sealingKey(StoredNames.of(value.getClass()))));
        } catch (JOSEException e) {
            throw new IllegalStateException("AES-GCM belongs to every JDK", e);
        }
        return sealed.serialize();
    }

    /** Empty if the text is no such record of this cloud, or if it has expired. */
    public <T extends Tickets.Ticket> Optional<T> open(Class<T> kind, String text) {
        return openWithKey(kind, text).map(Opened::value);
    }

    <T extends Tickets.Ticket> Optional<Opened<T>> openWithKey(Class<T> kind, String text) {
        JWEObject sealed;
        try {
            sealed = JWEObject.parse(text.length() > MAX_LENGTH ? "" : text);
        } catch (ParseException | RuntimeException e) {
            LOG.debug("a text is no sealed {}: {}", StoredNames.of(kind), e.getClass().getSimpleName());
            return Optional.empty();
        }
        String keyId = sealed.getHeader().getKeyID();
        return find(keyId).filter(key -> decrypts(sealed, key.sealingKey(StoredNames.of(kind))))
                .map(key -> ApiJson.read(sealed.getPayload().toBytes(), kind))
                .filter(value -> value.expiresAtMillis() > keys.clock().epochMillis()).map(value -> new Opened<>(value, keyId));
    }

    /** Another node may have made the key within the lease. */
    Optional<OpenKey> find(String keyId) {
        return Blocking.await(keys.lease().leased()).key(keyId).or(() -> Blocking.await(keys.lease().newest()).key(keyId));
    }

    private static boolean decrypts(JWEObject sealed, byte[] key) {
        try {
            sealed.decrypt(new DirectDecrypter(key));
            return true;
        } catch (JOSEException e) {
            LOG.debug("a sealed text does not open: {}", e.getClass().getSimpleName());
            return false;
        }
    }
}
