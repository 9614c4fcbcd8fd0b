package io.lazuli.certs.acme;

import java.security.KeyPair;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds or registers the cloud's account at a server, with an external account binding (RFC 8555, 7.3.4) if set. Blocks. */
final class AcmeLogin {

    private static final Logger LOG = LoggerFactory.getLogger(AcmeLogin.class);
    /** The library would choose by the key's length, but some servers know only this one. */
    private static final String MAC_ALGORITHM = "HS256";

    private AcmeLogin() {}

    static Login of(Session session, AcmeSettings settings, KeyPair keys) throws AcmeException {
        if (settings.externalAccount().isEmpty() && !session.getMetadata().isExternalAccountRequired()) {
            // A server that knows the key answers with the account that it has.
            return registration(settings, keys).createLogin(session);
        }
        try {
            // Some servers take a binding only once.
            return new AccountBuilder().onlyExisting().useKeyPair(keys).createLogin(session);
        } catch (AcmeRateLimitedException limited) {
            throw limited;
        } catch (AcmeServerException unknown) {
            LOG.info("the ACME server has not found the cloud's account: {}", unknown.getMessage());
            return bind(session, settings, keys);
        }
    }

    private static Login bind(Session session, AcmeSettings settings, KeyPair keys) throws AcmeException {
        AcmeSettings.ExternalAccount external = settings.externalAccount().orElseThrow(() -> new AcmeException(
                "the server requires an external account, so set lazuli.tls.acme.eab-key-id and eab-hmac-key"));
        try {
            return registration(settings, keys).withKeyIdentifier(external.keyId(), external.hmacKey())
                    .withMacAlgorithm(MAC_ALGORITHM).createLogin(session);
        } catch (AcmeRateLimitedException limited) {
            throw limited;
        } catch (AcmeServerException refused) {
            throw new AcmeException("the server makes no account for lazuli.tls.acme.eab-key-id and eab-hmac-key", refused);
        }
    }

    private static AccountBuilder registration(AcmeSettings settings, KeyPair keys) {
        AccountBuilder account = new AccountBuilder().agreeToTermsOfService().useKeyPair(keys);
        settings.contact().ifPresent(account::addEmail);
        return account;
    }
}
