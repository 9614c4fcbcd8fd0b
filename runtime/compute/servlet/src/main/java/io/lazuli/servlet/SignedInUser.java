package io.lazuli.servlet;

import io.lazuli.security.PercentCoding;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.Subject;

/** Whom the gateway has signed in for a request. Its headers count only in a role with a sign-in. */
public record SignedInUser(String name, List<String> groups) implements Principal {

    /** What {@code getAuthType} gives. */
    public static final String AUTH_TYPE = "OPENID";

    /** A claim as the gateway writes it. No string can hold this form, because its quotation marks would be escaped. */
    private static final Pattern GROUP = Pattern.compile("\\{\"typ\":\"groups\",\"val\":\"((?:[^\"\\\\]++|\\\\.)*+)\"}");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

    /** @param headers gives the value of a header of the request, or null */
    public static Optional<SignedInUser> of(UnaryOperator<String> headers) {
        String name = headers.apply("X-MS-CLIENT-PRINCIPAL-NAME");
        String principal = headers.apply("X-MS-CLIENT-PRINCIPAL");
        if (name == null || principal == null) {
            return Optional.empty();
        }
        String json = new String(Base64.getDecoder().decode(principal), StandardCharsets.UTF_8);
        return Optional.of(new SignedInUser(PercentCoding.decode(name), GROUP.matcher(json).results()
                .map(claim -> ESCAPE.matcher(claim.group(1)).replaceAll(SignedInUser::unescaped)).toList()));
    }

    private static String unescaped(MatchResult escape) {
        int control = escape.group(2) == null ? -1 : "bfnrt".indexOf(escape.group(2));
        return Matcher.quoteReplacement(escape.group(1) != null ? Character.toString(Integer.parseInt(escape.group(1), 16))
                : control < 0 ? escape.group(2) : "\b\f\n\r\t".substring(control, control + 1));
    }

    @Override
    public String getName() {
        return name;
    }

    public Subject subject() {
        return new Subject(true, Set.of(this), Set.of(), Set.of());
    }

    /** The roles of the servlet API. */
    public String[] roles() {
        return groups.toArray(String[]::new);
    }

    @Override
    public String toString() {
        return name;
    }
}
