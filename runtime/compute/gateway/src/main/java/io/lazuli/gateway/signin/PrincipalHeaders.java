package io.lazuli.gateway.signin;

import io.lazuli.security.identity.Principal;
import io.netty.util.AsciiString;
import java.util.IdentityHashMap;
import java.util.Map;

/** The header lines that tell an application who is signed in. Used by one event loop. */
public final class PrincipalHeaders {

    /** About 2 KiB each. Those of earlier states of the directory stay until it is full. */
    private static final int MAX_KEPT = 2_048;

    private record Kept(String assertion, AsciiString lines) {}

    private final Map<Principal, Kept> kept = new IdentityHashMap<>();

    /** Each with its line end. */
    public CharSequence of(Verdict.SignedIn signedIn) {
        Kept known = kept.get(signedIn.principal());
        if (known == null || !known.assertion().equals(signedIn.assertion())) {
            if (kept.size() == MAX_KEPT) {
                kept.clear();
            }
            known = new Kept(signedIn.assertion(), new AsciiString(
                    Claims.headerLines(signedIn.principal()) + "X-Lazuli-Assertion: " + signedIn.assertion() + "\r\n"));
            kept.put(signedIn.principal(), known);
        }
        return known.lines();
    }
}
