package io.lazuli.systemtest.support;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;

/** Chromium's own authenticator for tests. It keeps the passkeys of one page, and answers without a dialog. */
public record VirtualAuthenticator(CDPSession session, String id) {

    private static final String OPTIONS = """
            {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true, "hasUserVerification": true,
            "isUserVerified": true}}""";

    public static VirtualAuthenticator addTo(Page page) {
        CDPSession session = page.context().newCDPSession(page);
        session.send("WebAuthn.enable");
        JsonObject added = session.send("WebAuthn.addVirtualAuthenticator", JsonParser.parseString(OPTIONS).getAsJsonObject());
        return new VirtualAuthenticator(session, added.get("authenticatorId").getAsString());
    }

    public void loseAllPasskeys() {
        JsonObject which = new JsonObject();
        which.addProperty("authenticatorId", id);
        session.send("WebAuthn.clearCredentials", which);
    }
}
