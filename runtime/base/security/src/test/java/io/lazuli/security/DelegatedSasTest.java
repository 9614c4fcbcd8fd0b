package io.lazuli.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DelegatedSasTest {

    private static final SigningKey SECRET = new SigningKey(new byte[32]);
    private static final String OWNER = "11111111-2222-4333-8444-555555555555";
    private static final DelegationKey KEY = new DelegationKey(OWNER, "T", "2027-01-01", "2027-01-20", "b", "2025-07-05");

    private final ManualClock clock = new ManualClock(Instant.parse("2027-01-10T00:00:00Z").toEpochMilli());
    private final DelegationVerifier verifier = new DelegationVerifier(StorageService.BLOB, clock);

    /** The forms are written from the reference. A bar stands for a line feed. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            2018-11-09, |10.0.0.1|https|2018-11-09|b||cc|cd|ce|cl|ct
            2020-02-10, |||id|10.0.0.1|https|2020-02-10|b||cc|cd|ce|cl|ct
            2020-12-06, |||id|10.0.0.1|https|2020-12-06|b|||cc|cd|ce|cl|ct
            2025-07-05, |||id|||10.0.0.1|https|2025-07-05|b|||cc|cd|ce|cl|ct
            2026-04-06, |||id|||10.0.0.1|https|2026-04-06|b|||||cc|cd|ce|cl|ct
            """)
    void eachVersionSignsItsLines(String version, String rest) {
        assertEquals("r|2027-01-02|2027-02-01|/blob/shop/box/a|" + OWNER + "|T|2027-01-01|2027-01-20|b|2025-07-05" + rest,
                read(token(version)).stringToSign("shop").replace('\n', '|'));
    }

    @Test
    void noChangeOfATokenMakesItSaySomethingElse() {
        String token = token("2026-04-06");
        Random random = new Random(1);
        assertTrue(isAccepted(token));
        for (int round = 0; round < 5_000; round++) {
            StringBuilder changed = new StringBuilder(token);
            changed.setCharAt(random.nextInt(token.length()), "0123rwb&=-".charAt(random.nextInt(10)));
            if (isAccepted(changed.toString())) {
                assertEquals(read(token), read(changed.toString()), changed::toString);
            }
        }
    }

    @Test
    void aKeyIsOnlyForItsAccountAndItsSecret() {
        String token = token("2026-04-06");
        String signature = QueryString.parse(token).first("sig");
        assertTrue(verifier.isGenuine(read(token), signature, "shop", SECRET));
        assertFalse(verifier.isGenuine(read(token), signature, "shop", SigningKey.random(new SecureRandom())));
        assertFalse(Arrays.equals(KEY.value("shop", SECRET), KEY.value("other", SECRET)));
    }

    @Test
    void aSignatureEndsWithItsKey() {
        assertTrue(isAccepted(token("2026-04-06")));
        clock.advanceMillis(Duration.ofDays(10).toMillis());
        assertFalse(isAccepted(token("2026-04-06")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"si", "saoid", "suoid", "skdutid", "sduoid", "ses", "srh", "SRQ"})
    void aLimitThatIsNotCheckedIsRefusedByName(String field) {
        String detail = assertThrows(RefusedException.class, () -> read(token("2026-04-06") + "&" + field + "=x")).detail();
        assertTrue(detail.contains("does not support " + field.toLowerCase(Locale.ROOT)), detail);
    }

    @Test
    void aFieldThatComesTwiceIsRefused() {
        assertFalse(isAccepted(token("2026-04-06") + "&ske=2030-01-01"));
    }

    private static String token(String version) {
        return new DelegatedSas(new BlobSas("b", "box", "a", version, "r", "2027-01-02", "2027-02-01", "10.0.0.1", "https",
                "", "", "", "", new BlobSas.ResponseHeaders("cc", "cd", "ce", "cl", "ct")), KEY, "id").token("shop", SECRET);
    }

    private static DelegatedSas read(String token) {
        return DelegatedSas.of(StorageService.BLOB, QueryString.parse(token), "box", "a");
    }

    private boolean isAccepted(String token) {
        try {
            QueryString query = QueryString.parse(token);
            verifier.claimedBy(read(token), () -> "10.0.0.1", true);
            return DelegatedSas.isIn(query) && verifier.isGenuine(read(token), query.first("sig"), "shop", SECRET);
        } catch (RefusedException | IllegalArgumentException refused) {
            return false;
        }
    }
}
