package io.lazuli.api;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One sending of a request that its client may repeat. A handler stores a mark with what it creates, in place of a random
 * number. So a repetition tells the request's own work from somebody else's, at any node.
 *
 * @param request the same in all attempts of one caller's request
 * @param number counts from 1
 */
public record Attempt(long request, int number) {

    /** Its value is {@code ID/NUMBER}. */
    public static final String HEADER = "Lazuli-Attempt";

    private static final Pattern FORM = Pattern.compile("([A-Za-z0-9_-]{16,64})/([1-9][0-9]{0,5})");

    /** @throws ApiException if the header is malformed */
    public static Attempt of(String header, String principal, String uri) {
        Matcher parts = FORM.matcher(header);
        if (!parts.matches()) {
            throw ApiException.invalid(HEADER + " must be 16 to 64 letters, digits, _ and -, a slash, and a number from 1");
        }
        byte[] named = String.join("\n", parts.group(1), uri, principal).getBytes(StandardCharsets.UTF_8);
        try {
            return new Attempt(ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(named)).getLong(),
                    Integer.parseInt(parts.group(2)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 belongs to every JDK", e);
        }
    }

    /** For something with a secret that only the answer shows, so that a repetition must replace it. */
    public long mark() {
        return request + number;
    }

    /** Whether the mark is of this attempt or an earlier one. One that comes late must not void a secret that was shown. */
    public boolean mayReplace(long mark) {
        return mark - request >= 1 && mark - request <= number;
    }

    /** The same for a mark of which only the lower 32 bits are stored. Those can be forged, so also compare who has made it. */
    public boolean mayReplaceShort(int mark) {
        int distance = mark - (int) request;
        return distance >= 1 && distance <= number;
    }
}
