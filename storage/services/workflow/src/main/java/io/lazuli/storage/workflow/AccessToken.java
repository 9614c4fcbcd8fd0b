package io.lazuli.storage.workflow;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.SigningKey;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a bearer token for the workflow port says. Its text is {@code lzw1.ACCOUNT.HUB.RIGHTS.END.SIGNATURE}. The signature is
 * the HMAC of an account key over all that stands before it, so the token ends when that key is rolled.
 *
 * @param hub the only one that it is for; empty for all of the account
 * @param endMillis 0 for none
 */
public record AccessToken(String account, String hub, Set<Right> rights, long endMillis) {

    public static final String PREFIX = "lzw1.";

    /** No string that storage signs begins so. */
    private static final String PURPOSE = "lazuli workflow token\n";
    private static final Pattern TEXT = Pattern.compile(
            "(lzw1\\.([a-z0-9]{3,24})\\.([a-z0-9-]{0,80})\\.([a-z]{1,16})\\.([0-9]{1,18}))\\.([A-Za-z0-9_-]{43})");

    public String signedWith(SigningKey key) {
        StringBuilder letters = new StringBuilder();
        rights.stream().sorted().forEach(right -> letters.append(right.letter()));
        String said = PREFIX + account + "." + hub + "." + letters + "." + endMillis;
        return said + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(key.sign(PURPOSE + said));
    }

    /**
     * Empty unless a present key of its account has signed the text. Its end is not looked at.
     *
     * @throws io.lazuli.security.KeysUnknownException if the node does not know the accounts now
     */
    public static Optional<AccessToken> verified(String text, AccountKeys keys) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        byte[] signature = Base64.getUrlDecoder().decode(parts.group(6));
        return keys.keysOf(parts.group(2)).stream().filter(key -> key.matches(PURPOSE + parts.group(1), signature)).findAny()
                .map(key -> new AccessToken(parts.group(2), parts.group(3), Stream.of(Right.values())
                        .filter(right -> parts.group(4).indexOf(right.letter()) >= 0).collect(Collectors.toUnmodifiableSet()),
                        Long.parseLong(parts.group(5))));
    }
}
