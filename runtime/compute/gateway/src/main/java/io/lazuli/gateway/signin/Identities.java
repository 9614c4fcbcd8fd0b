package io.lazuli.gateway.signin;

import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;
import io.lazuli.security.identity.ManagedIdentities;

/** What the gateway asks who somebody is. */
public record Identities(Authenticator tokens, BrowserSignIn browsers, ManagedIdentities deployments) {}
