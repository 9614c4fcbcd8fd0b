package io.lazuli.identity.directory;

import io.lazuli.api.ApiException;
import java.net.IDN;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The domains of mail addresses, in the form in which they are compared. Pure. */
public final class MailDomains {

    private static final Pattern DOMAIN = Pattern.compile("[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63})*+");
    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]+@[A-Za-z0-9.-]+");

    private MailDomains() {}

    /** It is empty for what is no plain address. A domain in other letters than ASCII may only look like the right one. */
    public static Optional<String> of(String mail) {
        return Optional.of(mail).filter(ADDRESS.asMatchPredicate())
                .map(address -> address.substring(address.indexOf('@') + 1).toLowerCase(Locale.ROOT));
    }

    /**
     * Reads what an owner has typed, such as {@code @Example.org}.
     *
     * @throws ApiException 400 if it is no domain
     */
    public static String parse(String typed) {
        ApiException wrong = ApiException.invalid("'" + IdentityNames.cleaned(typed) + "' is no domain such as example.org;"
                + " name each subdomain by itself");
        try {
            return Optional.of(IDN.toASCII(typed.strip().replaceFirst("^@", "")).toLowerCase(Locale.ROOT))
                    .filter(DOMAIN.asMatchPredicate()).filter(IdentityNames::isText).orElseThrow(() -> wrong);
        } catch (IllegalArgumentException e) {
            wrong.addSuppressed(e);
            throw wrong;
        }
    }
}
