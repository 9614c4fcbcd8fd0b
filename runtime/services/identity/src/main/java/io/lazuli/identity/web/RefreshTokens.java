package io.lazuli.identity.web;

import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.StoredName;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Session;
import io.lazuli.identity.token.TokenCipher;
import io.lazuli.security.identity.Principal;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Refresh tokens. Each use gives the next of its chain. If an earlier one of a public client comes back, somebody has a copy, and
 * the chain ends. It blocks.
 */
record RefreshTokens(TokenCipher cipher, Tickets tickets) {

    static final long MAX_SESSION_MILLIS = TimeUnit.DAYS.toMillis(90);
    /** For so long the token before the newest still works, because an answer may have been lost. */
    static final long GRACE_MILLIS = 60_000;

    @StoredName("RefreshToken")
    record RefreshToken(String chain, long number, Consent consent, long expiresAtMillis) implements Tickets.Ticket {}

    /** @param number of the newest token; it is negative for a chain that was ended */
    @StoredName("Chain")
    record Chain(long number, long advancedAtMillis, long expiresAtMillis) implements Tickets.Ticket {

        /** Pure. */
        Chain usedBy(long presented, boolean confidential, long nowMillis, long endMillis) {
            if (number >= 0 && (presented == number || confidential)) {
                return new Chain(number + 1, nowMillis, endMillis);
            }
            return presented == number - 1 && nowMillis < advancedAtMillis + GRACE_MILLIS ? this
                    : new Chain(-1, 0, expiresAtMillis);
        }
    }

    String begin(String chain, Consent consent, Principal user) {
        long endMillis = endMillis(consent, user);
        tickets.add(Chain.class, chain, new Chain(0, 0, endMillis));
        return cipher.seal(new RefreshToken(chain, 0, consent, endMillis));
    }

    Optional<RefreshToken> open(String text, Client client) {
        return cipher.open(RefreshToken.class, text).filter(token -> token.consent().clientId().equals(client.id()));
    }

    /** @throws OAuthException if its chain has ended */
    String next(RefreshToken token, Client client, Principal user) {
        long nowMillis = cipher.keys().clock().epochMillis();
        long endMillis = endMillis(token.consent(), user);
        UnaryOperator<Optional<Chain>> use =
                known -> known.map(chain -> chain.usedBy(token.number(), client.confidential(), nowMillis, endMillis));
        Chain chain = use.apply(tickets.getAndUpdate(Chain.class, token.chain(), use)).filter(now -> now.number() >= 0)
                .orElseThrow(() -> OAuthException.invalidGrant("this refresh token was revoked or used before; sign in again"));
        return cipher.seal(new RefreshToken(token.chain(), chain.number(), token.consent(), endMillis));
    }

    /** It also keeps a chain of that name from beginning. */
    void end(String chain) {
        long endMillis = cipher.keys().clock().epochMillis() + Keys.MAX_USE_MILLIS;
        tickets.getAndUpdate(Chain.class, chain,
                known -> known.filter(ended -> ended.number() < 0).or(() -> Optional.of(new Chain(-1, 0, endMillis))));
    }

    /** Only a new sign-in tells whether an outside user still has an account and groups. */
    private long endMillis(Consent consent, Principal user) {
        Session session = consent.session();
        return Math.min(cipher.keys().clock().epochMillis() + Keys.MAX_USE_MILLIS,
                user.isOutside() ? session.endMillis() : session.beganAtMillis() + MAX_SESSION_MILLIS);
    }
}
