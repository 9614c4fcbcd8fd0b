package io.lazuli.storage.protocol.http;

import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Delegations;

/** What a front end asks about bearer tokens and user delegation keys. */
public record StorageIdentities(Authenticator tokens, Delegations delegations) {

    /** The value of {@code WWW-Authenticate}. SDKs split it at spaces, and fail on quotes and commas. */
    String challenge() {
        return "Bearer authorization_uri=" + tokens.url() + "/" + tokens.tenantId() + "/oauth2/authorize resource_id="
                + Audiences.STORAGE;
    }
}
