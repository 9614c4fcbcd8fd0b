package io.lazuli.identity.web;

import io.lazuli.identity.token.Session;

/**
 * What a person has let one client do.
 *
 * @param nonce of the request, for the id token; perhaps empty
 */
record Consent(String clientId, Session session, Scopes scopes, String nonce) {}
