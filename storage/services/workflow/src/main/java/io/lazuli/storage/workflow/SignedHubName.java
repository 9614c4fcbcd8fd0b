package io.lazuli.storage.workflow;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.SigningKey;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A hub's name that is a credential too: {@code HUB.ACCOUNT.SIGNATURE}. It is the {@code TaskHub} of a program's connection
 * string, because that is all which an SDK sends for {@code Authentication=None}. It has the rights of {@link #RIGHTS}, and ends
 * when the key that has signed it is rolled. Letter case does not count.
 */
public record SignedHubName(HubName hub, String signature) {

    public static final Set<Right> RIGHTS = Set.of(Right.READ, Right.WRITE, Right.WORK);

    /** No string that storage signs begins so. */
    private static final String PURPOSE = "lazuli hub name\n";
    private static final Pattern TEXT =
            Pattern.compile("(deployment-[a-z0-9][a-z0-9-]{0,62})\\.([a-z0-9]{3,24})\\.([0-9a-f]{64})");

    /** @param hub of a deployment */
    public static SignedHubName of(HubName hub, SigningKey key) {
        return new SignedHubName(hub, HexFormat.of().formatHex(key.sign(PURPOSE + hub)));
    }

    /** It is empty for a text of another form. The signature is not checked. */
    public static Optional<SignedHubName> parse(String text) {
        return text.indexOf('.') < 0 ? Optional.empty() : Optional.of(TEXT.matcher(text.toLowerCase(Locale.ROOT)))
                .filter(Matcher::matches)
                .map(parts -> new SignedHubName(new HubName(parts.group(2), parts.group(1)), parts.group(3)));
    }

    /** @throws io.lazuli.security.KeysUnknownException if the node does not know the accounts now */
    public boolean isSignedBy(AccountKeys keys) {
        byte[] bytes = HexFormat.of().parseHex(signature);
        return keys.keysOf(hub.account()).stream().anyMatch(key -> key.matches(PURPOSE + hub, bytes));
    }

    public String text() {
        return hub.name() + "." + hub.account() + "." + signature;
    }

    /** Without the signature. */
    @Override
    public String toString() {
        return "SignedHubName[" + hub + "]";
    }
}
