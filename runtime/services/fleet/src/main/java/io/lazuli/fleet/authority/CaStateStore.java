package io.lazuli.fleet.authority;

import io.lazuli.api.ApiException;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.keys.KeyringException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the {@link CaState} for one node. Methods block. */
record CaStateStore(Documents documents, Keyring keyring, NodeKeyFiles own) {

    static final String DOCUMENT = "fleet/authority";

    CaState read() {
        return CaState.parse(Blocking.await(documents.read(DOCUMENT)));
    }

    /** A stored CA counts only while the node uses it. Its owner may have replaced it by hand. */
    boolean isKept(CaState state) {
        return state.rotation().underWay() || own.isIssuedBy(state.ca().pin());
    }

    CaState readKept() {
        CaState state = read();
        if (!isKept(state)) {
            throw new ApiException(409, AuthorityApi.NOT_KEPT,
                    "this cloud does not keep its CA; 'lazuli certs hand-over --dir CA' gives it that");
        }
        return state;
    }

    /** @param change is called again after a conflict, and after a write whose outcome is unknown */
    CaState update(UnaryOperator<CaState> change) {
        return CaState.parse(
                Optional.of(Blocking.await(documents.update(DOCUMENT, stored -> change.apply(CaState.parse(stored)).text()))));
    }

    String seal(Issuers issuers) {
        String sealed = Blocking.await(keyring.seal(DOCUMENT, new String(ApiJson.write(issuers), StandardCharsets.UTF_8)));
        if (!Keyring.isSealed(sealed)) {
            throw new ApiException(409, "MasterKeyMissing",
                    "the cloud has no master key, so it would store the CA's key in clear; 'lazuli key create' makes one");
        }
        return sealed;
    }

    Issuers open(CaState state) {
        state.requireNoRotation();
        try {
            return ApiJson.read(Blocking.await(keyring.open(DOCUMENT, state.ca().sealedIssuers())), Issuers.class);
        } catch (KeyringException e) {
            throw e.reason() != KeyringException.Reason.LOST ? e : new ApiException(409, "MasterKeyLost",
                    "the CA's key was lost with a master key; 'lazuli certs rotate' makes a new CA");
        }
    }
}
