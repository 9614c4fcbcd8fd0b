package io.lazuli.certs.acme;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.Blocking;
import io.lazuli.net.certificate.Identity;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The cloud's ACME state, and a document with the certificate and key of each host. Keys are sealed. All methods block. */
record AcmeDocuments(Documents documents, Keyring keyring) {

    static final String PREFIX = "tls/acme/";

    private static final String STATE = PREFIX + "state";
    private static final String CERTIFICATES = PREFIX + "certificate/";
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    Optional<AcmeState> state() {
        return Blocking.await(documents.read(STATE)).map(AcmeDocuments::parse);
    }

    /** Does nothing if another node was quicker. */
    void create(AcmeState first) {
        String text = JSON.valueToTree(first.with(sealed(first.account()))).toString();
        Blocking.await(documents.update(STATE, stored -> stored.orElse(text)));
    }

    /** The account of a {@link #state}, with its private key opened. */
    AcmeState.Account opened(AcmeState.Account stored) {
        return stored.withPrivateKey(Blocking.await(keyring.open(STATE, stored.privateKey())));
    }

    private AcmeState.Account sealed(AcmeState.Account clear) {
        return clear.withPrivateKey(Blocking.await(keyring.seal(STATE, clear.privateKey())));
    }

    /**
     * Seals the keys that are stored in clear. Those that were lost with a master key are given up, so that new ones are made.
     *
     * @param fresh makes an account in the place of a lost one
     */
    void mend(AcmeState state, Supplier<AcmeState.Account> fresh) {
        AcmeState.Account account = state.account();
        boolean lost = isLost(STATE, account.privateKey());
        if (lost || !Keyring.isSealed(account.privateKey())) {
            AcmeState.Account mended = sealed(lost ? fresh.get() : account);
            change(present -> present.account().equals(account) ? present.with(mended) : present);
        }
        for (String host : state.hosts().keySet()) {
            String name = CERTIFICATES + host;
            String stored = Blocking.await(documents.read(name)).orElse("");
            if (isLost(name, stored)) {
                change(present -> present.without(Set.of(host)));
            } else if (!stored.isEmpty() && !Keyring.isSealed(stored)) {
                String text = Blocking.await(keyring.seal(name, stored));
                Blocking.await(documents.update(name, present -> present.filter(other -> !other.equals(stored)).orElse(text)));
            }
        }
    }

    /** Gateways answer every challenge of the cloud's account, so its key would get a thief certificates for ever. */
    void replaceKeys(long nowMillis) {
        if (state().isPresent()) {
            AcmeState.Account fresh = sealed(AcmeOrder.newAccount(nowMillis));
            change(present -> present.afterTheft(fresh));
        }
    }

    private boolean isLost(String context, String stored) {
        try {
            Blocking.await(keyring.open(context, stored));
            return false;
        } catch (KeyringException e) {
            if (e.reason() != KeyringException.Reason.LOST) {
                throw e;
            }
            return true;
        }
    }

    AcmeState change(UnaryOperator<AcmeState> change) {
        return parse(Blocking.await(
                documents.update(STATE, stored -> JSON.valueToTree(change.apply(parse(stored.orElseThrow()))).toString())));
    }

    Identity certificate(String host) throws IOException {
        String name = CERTIFICATES + host;
        try {
            return Identity.parse(
                    Blocking.await(documents.read(name).thenCompose(stored -> keyring.open(name, stored.orElse("")))));
        } catch (KeyringException e) {
            throw new IOException(e.getMessage().replace("; ", ", "), e);
        }
    }

    /** @param pem empty to forget it */
    void putCertificate(String host, String pem) {
        String text = pem.isEmpty() ? pem : Blocking.await(keyring.seal(CERTIFICATES + host, pem));
        Blocking.await(documents.update(CERTIFICATES + host, former -> text));
    }

    private static AcmeState parse(String json) {
        try {
            return JSON.readValue(json, AcmeState.class);
        } catch (JsonProcessingException e) {
            // Without the cause, which quotes the account's key.
            throw new IllegalStateException("the stored state of ACME cannot be read: " + e.getClass().getSimpleName());
        }
    }
}
