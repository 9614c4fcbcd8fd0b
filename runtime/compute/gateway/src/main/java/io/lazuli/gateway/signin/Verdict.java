package io.lazuli.gateway.signin;

import io.lazuli.gateway.http.Page;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;

/** What becomes of a request to a role with sign-in. */
public sealed interface Verdict {

    /** It passes, and the application learns nothing of its sender. */
    record Anonymous() implements Verdict {}

    record SignedIn(Login login, Principal principal, String assertion) implements Verdict {}

    /** The gateway answers it. */
    record Answered(Page page) implements Verdict {}
}
