package io.lazuli.admin.access;

import io.lazuli.admin.tokens.AccessTable;
import io.lazuli.api.ApiJson;
import io.lazuli.security.identity.BrowserSignIn;
import java.util.List;

/** What a request presents. It is checked as far as that needs no store. */
public sealed interface Credential {

    /** How {@code whoami} names it. */
    String word();

    /** The owner of the cloud, whom only a new admin token revokes. */
    enum Owner implements Credential {
        TOKEN,
        LOOPBACK;

        @Override
        public String word() {
            return ApiJson.word(this);
        }
    }

    /** A text that has the form of a named token. */
    record NamedToken(String hash) implements Credential {

        @Override
        public String word() {
            return "token";
        }
    }

    /** What only the cloud's issuer can check. */
    sealed interface OfIssuer extends Credential {}

    /** A text that is meant as a JWT. */
    record AccessToken(String text) implements OfIssuer {

        @Override
        public String word() {
            return "sign-in";
        }

        @Override
        public String toString() {
            return "AccessToken";
        }
    }

    /** The console's cookie after a sign-in at the issuer. */
    record IssuerCookie(BrowserSignIn.Site site, String value) implements OfIssuer {

        @Override
        public String word() {
            return "session";
        }

        @Override
        public String toString() {
            return "IssuerCookie[" + site + "]";
        }
    }

    /** Cookies that name tokens. Only the table tells whether one of them is a {@link Session}. */
    record NamedCookies(List<Sessions.Cookie> cookies) implements Credential {

        @Override
        public String word() {
            return "session";
        }
    }

    /**
     * A cookie with a right signature.
     *
     * @param tokenId of the token that has begun the session, or {@link AccessTable#ADMIN}
     */
    record Session(String tokenId, long endMillis) implements Credential {

        @Override
        public String word() {
            return "session";
        }
    }
}
