package io.lazuli.identity.manage;

import io.lazuli.api.Call;
import io.lazuli.api.identity.UserApi;
import io.lazuli.identity.directory.Directory;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.mail.MailException;
import io.lazuli.identity.mail.MailTexts;
import io.lazuli.identity.mail.Mailer;
import io.lazuli.identity.token.IdentityExecutor;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * What the creation or the reset of a user has stored, before its link is mailed.
 *
 * @param directory with that change
 * @param replacesPassword false for an invitation, also a repeated one
 */
record PasswordLink(UserApi.Invited reply, Directory directory, Duration lifetime, boolean replacesPassword) {

    /** The change is stored, so a mail that fails is only a warning. It blocks. */
    UserApi.Invited mailedBy(Mailer mailer, KnownSites sites, Call call) {
        User user = directory.require(User.class, reply.user().id());
        if (reply.link() == null || !mailer.isOn(directory) || user.mail().isEmpty()
                || directory.validityOf(user.id()).disabled()) {
            return reply;
        }
        MailTexts texts = new MailTexts(mailer.senderName(directory));
        try {
            mailer.send(replacesPassword ? texts.resetByOwner(user, reply.link(), lifetime)
                    : texts.invitation(user, KnownSites.hostsOf(sites.ownedBy(directory, user.id())), reply.link(), lifetime));
        } catch (MailException e) {
            return notMailed(e.getMessage());
        } catch (RuntimeException e) {
            return notMailed(IdentityExecutor.explained(e).getMessage());
        }
        call.note("link mailed to " + user.mail());
        return new UserApi.Invited(reply.user(), reply.link(), reply.linkExpiresAtMillis(), reply.warnings(), user.mail());
    }

    private UserApi.Invited notMailed(String why) {
        return new UserApi.Invited(reply.user(), reply.link(), reply.linkExpiresAtMillis(),
                Stream.concat(reply.warnings().stream(), Stream.of("the link was not mailed: " + why)).toList(), null);
    }
}
