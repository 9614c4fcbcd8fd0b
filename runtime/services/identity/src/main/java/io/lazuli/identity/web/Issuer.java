package io.lazuli.identity.web;

import io.lazuli.identity.credential.Credentials;
import io.lazuli.identity.device.Devices;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Tickets;
import io.lazuli.identity.invite.Invitations;
import io.lazuli.identity.mail.Mailer;
import io.lazuli.identity.mail.ResetMails;
import io.lazuli.identity.outside.Providers;
import io.lazuli.identity.token.BearerTokens;
import io.lazuli.identity.token.DirectoryLease;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.identity.token.Keys;
import io.lazuli.identity.token.Session;
import io.lazuli.identity.token.SiteSignIn;
import io.lazuli.identity.token.TokenCipher;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Principal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The parts that the issuer's endpoints and pages work with.
 *
 * @param cloudName which the pages show
 * @param cookieSuffix keeps the cookies of clouds on one host apart
 * @param devicePasswords which only edge nodes have
 */
public record Issuer(IssuerAddress address, String cloudName, String cookieSuffix, TokenCipher cipher, BearerTokens tokens,
        SiteSignIn sites, Credentials credentials, Providers providers, Trail trail, Mailer mailer, ResetMails resets,
        Supplier<Devices> devicePasswords,
        Invitations invitations) {

    Keys keys() {
        return cipher.keys();
    }

    DirectoryLease lease() {
        return keys().lease();
    }

    Clock clock() {
        return keys().clock();
    }

    Randoms randoms() {
        return keys().randoms();
    }

    Tickets tickets() {
        return credentials.tickets();
    }

    /** Returns the URLs of the sites that the user owns. It blocks. */
    List<String> sitesOwnedBy(String userId) {
        return invitations.sites().ownedBy(lease().last().directory(), userId);
    }

    Clients clients() {
        return new Clients(lease(), clock());
    }

    DeviceCodes devices() {
        return new DeviceCodes(tickets(), randoms(), clock());
    }

    PasskeyForms passkeys() {
        return new PasskeyForms(this);
    }

    /** The callbacks that providers know stay at the issuer's own address when passkeys move the pages. It blocks. */
    String callbackOf(WebRequest request, String provider) {
        boolean moved = passkeys().movedOrigin().equals(Optional.of(request.origin()));
        return (moved ? address : addressOf(request)).callback(provider);
    }

    IssuerAddress addressOf(WebRequest request) {
        return address.askedAt(request.origin());
    }

    /** Nothing new is issued by a copy that misses a change. It blocks, and throws an {@link IdentityException}. */
    Principal active(Session session) {
        return Blocking.await(lease().newest()).active(session);
    }
}
