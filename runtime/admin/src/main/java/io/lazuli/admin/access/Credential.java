package io.lazuli.admin.access;

import io.lazuli.admin.tokens.AccessTable;
import io.lazuli.api.ApiJson;
import java.util.List;

/** What a request presents. It is checked as far as that needs no store. */
public sealed interface Credential {

    /** How {@code whoami} names it. */
    String word();

    /** The owner of the cloud, whom nothing revokes while the node runs. */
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
