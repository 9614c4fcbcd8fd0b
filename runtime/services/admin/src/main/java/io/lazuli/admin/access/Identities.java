package io.lazuli.admin.access;

import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.BrowserSignIn;

/** How the server checks those who sign in at the cloud's issuer: by bearer tokens, and in the console. */
public record Identities(Authenticator tokens, BrowserSignIn browsers) {}
