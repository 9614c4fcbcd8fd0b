package io.lazuli.identity.mail;

import io.lazuli.identity.directory.Fact.User;
import java.time.Duration;

/**
 * What the cloud writes to its users. Pure.
 *
 * @param sender what the mails call the cloud
 */
public record MailTexts(String sender) {

    /** @param ownedSites the hosts of the sites that the user owns; may be empty */
    public Mail invitation(User user, String ownedSites, String link, Duration lifetime) {
        return withLink(user, "Your account at " + sender, "An account at " + sender + " is waiting for you."
                + (ownedSites.isEmpty() ? "" : " You are an owner of " + ownedSites + "."), link, lifetime,
                "After that, ask your administrator for a new one.");
    }

    public Mail resetByOwner(User user, String link, Duration lifetime) {
        return withLink(user, "Choose a new password for " + sender, "An administrator has reset your password at " + sender
                + ".", link, lifetime, "After that, ask your administrator for a new one.");
    }

    Mail selfReset(User user, String link, Duration lifetime) {
        return withLink(user, "Reset your password for " + sender, "Somebody has asked to reset your password at " + sender
                + ". If it was not you, ignore this mail: your password stays as it is.", link, lifetime,
                "A new password signs you out everywhere, and you must connect your drives again.");
    }

    public Mail test(String to, String issuerUrl) {
        return new Mail(to, "Test mail from " + sender,
                "The mail server works. Links in invitations and password resets lead to:\n\n" + issuerUrl + "\n");
    }

    private static Mail withLink(User user, String subject, String reason, String link, Duration lifetime, String closing) {
        String span = lifetime.toDays() > 1 ? lifetime.toDays() + " days"
                : lifetime.toHours() > 1 ? lifetime.toHours() + " hours" : "one hour";
        return new Mail(user.mail(), subject, """
                Hello %s,

                %s

                Your user name is %s. Choose your password here:

                %s

                The link works once, within %s. %s
                """.formatted(user.displayName().isEmpty() ? user.name() : user.displayName(), reason, user.name(), link, span,
                closing));
    }
}
