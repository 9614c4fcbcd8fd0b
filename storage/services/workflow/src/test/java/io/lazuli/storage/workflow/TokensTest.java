package io.lazuli.storage.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.security.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TokensTest {

    private static final String ALPHABET = "ab.-:/ 09\u00e4\u4e16";
    private static final SigningKey KEY = new SigningKey(new byte[32]);
    private static final SigningKey OTHER_KEY = new SigningKey("another key of enough bytes".getBytes(StandardCharsets.UTF_8));

    private final SplittableRandom random = Seeds.random();

    @Test
    void aWorkTokenIsReadAsItWasWritten() {
        for (int round = 0; round < 1_000; round++) {
            WorkToken token = new WorkToken(random.nextLong(), random.nextLong(), random.nextLong(), random.nextLong(),
                    random.nextInt(-1, 100), "x" + text());
            assertEquals(Optional.of(token), WorkToken.parse(token.toString()));
        }
    }

    @Test
    void anyTextIsAWorkTokenOrNone() {
        for (int round = 0; round < 10_000; round++) {
            WorkToken.parse(text()).ifPresent(token -> assertEquals(Optional.of(token), WorkToken.parse(token.toString())));
        }
    }

    @Test
    void anAccessTokenCountsWhileEitherKeyOfItsAccountHasSignedIt() {
        AccessToken token = new AccessToken("photos", "orders", Set.of(Right.READ, Right.WORK), 17);
        String text = token.signedWith(KEY);

        assertEquals(Optional.of(token), AccessToken.verified(text, account -> List.of(OTHER_KEY, KEY)));
        assertEquals(Optional.empty(), AccessToken.verified(text, account -> List.of(OTHER_KEY)));
        assertEquals(Optional.empty(), AccessToken.verified(text, account -> List.of()));
    }

    @Test
    void noChangeOfAnAccessTokenMakesItSaySomethingElse() {
        AccessToken token = new AccessToken("photos", "", Set.of(Right.READ), 1_000);
        String text = token.signedWith(KEY);
        for (int round = 0; round < 10_000; round++) {
            int at = random.nextInt(text.length());
            String changed = text.substring(0, at) + (char) random.nextInt(' ', '{') + text.substring(at + random.nextInt(2));
            assertEquals(token, AccessToken.verified(changed, account -> List.of(KEY)).orElse(token), changed);
        }
    }

    private String text() {
        return random.ints(random.nextInt(30), 0, ALPHABET.length()).mapToObj(at -> ALPHABET.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
