package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.identity.credential.WebAuthn;
import io.lazuli.identity.directory.Fact.User;
import io.lazuli.identity.directory.FencedRows;
import io.lazuli.identity.directory.Passkey;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.token.IssuerAddress;
import io.lazuli.identity.token.PasskeyOrigin;
import io.lazuli.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which answers of an authenticator count. */
class WebAuthnTest {

    private static final String ORIGIN = "https://login.example.org";
    private static final String CHALLENGE = Randoms.digest("a challenge");
    private static final User ADA = new User("id of ada", "ada", "local", "", "", 0);
    private static final Map<String, Consumer<SoftwarePasskey>> FAULTS = Map.of(
            "another origin", key -> key.origin = "https://wiki.example.org",
            "a subdomain", key -> key.origin = "https://a.login.example.org",
            "another port", key -> key.origin = ORIGIN + ":8443",
            "plain HTTP", key -> key.origin = "http://login.example.org",
            "another relying party", key -> key.host = "example.org",
            "no user verification", key -> key.flags = SoftwarePasskey.PRESENT,
            "nobody present", key -> key.flags = SoftwarePasskey.VERIFIED);

    private final List<Passkey> ofAda = new ArrayList<>();
    private final WebAuthn webAuthn =
            new WebAuthn(originOf(ORIGIN, true).orElseThrow(), "cloud", id -> id.equals(ADA.id()) ? ofAda : List.of());

    @Test
    void anAnswerCountsOnlyFromTheExactOriginAndAVerifiedUser() {
        FAULTS.forEach((name, fault) -> {
            SoftwarePasskey key = registered();
            assertEquals(ADA.id(), verify(assertion(key)).orElseThrow().userId());
            fault.accept(key);
            assertEquals(Optional.empty(), verify(assertion(key)), name);
            assertEquals(Optional.empty(), register(creation(key)), name);
        });
    }

    @Test
    void anAnswerCountsOnlyForItsChallengeItsUserAndItsKey() {
        SoftwarePasskey key = registered();
        String answer = assertion(key);
        assertEquals(Optional.empty(), webAuthn.verify(Randoms.digest("another"), Optional.empty(), answer));
        assertEquals(Optional.empty(), webAuthn.verify(CHALLENGE, Optional.of("bob"), answer));
        assertEquals(Optional.empty(), verify(answer.replace(key.userHandle, Randoms.base64Url(FencedRows.bytes("bob")))));
        key.key = SoftwarePasskey.newKey();
        assertEquals(Optional.empty(), verify(assertion(key)));
    }

    @Test
    void anAttestationOfSafetyNetOrAnEmptyOneIsRefused() {
        SoftwarePasskey key = new SoftwarePasskey(ORIGIN);
        for (String format : List.of("android-safetynet", "packed", "tpm", "apple", "fido-u2f")) {
            key.format = format;
            assertEquals(Optional.empty(), register(creation(key)), format);
        }
    }

    @Test
    void aDamagedAnswerThrowsNothing() {
        Random random = new Random(TestSeed.get());
        SoftwarePasskey key = registered();
        List<String> answers = List.of(creation(key), assertion(key), "null", "{}");
        for (int round = 0; round < 100; round++) {
            String whole = answers.get(round % answers.size());
            int at = random.nextInt(whole.length());
            String damaged = new StringBuilder(whole).replace(at, at + random.nextInt(5), "_A\"{".substring(0, random.nextInt(4)))
                    .toString();
            register(damaged).ifPresent(passkey -> assertEquals("login.example.org", passkey.host()));
            verify(damaged).ifPresent(right -> assertEquals(ADA.id(), right.userId()));
        }
    }

    @Test
    void passkeysNeedASecureOriginWithAName() {
        assertEquals(Optional.of(new PasskeyOrigin("http://localhost:90", "localhost")), originOf("http://127.0.0.1:90", false));
        assertEquals(Optional.empty(), originOf("https://node-1.example.org:90", false));
        for (String url : List.of("http://example.org", "https://192.0.2.1", "https://[2001:db8::1]", "http://127.0.0.1:90")) {
            assertEquals(Optional.empty(), originOf(url, true), url);
        }
    }

    private static Optional<PasskeyOrigin> originOf(String url, boolean configured) {
        return PasskeyOrigin.of(new IssuerAddress(url, configured, "tenant"));
    }

    private SoftwarePasskey registered() {
        SoftwarePasskey key = new SoftwarePasskey(ORIGIN);
        ofAda.add(register(creation(key)).orElseThrow());
        return key;
    }

    private String creation(SoftwarePasskey key) {
        return key.answer(webAuthn.creationOptions(CHALLENGE, ADA));
    }

    private String assertion(SoftwarePasskey key) {
        return key.answer(webAuthn.requestOptions(CHALLENGE, Optional.empty()));
    }

    private Optional<Passkey> register(String answer) {
        return webAuthn.register(CHALLENGE, ADA, answer, "laptop", 0);
    }

    private Optional<WebAuthn.Assertion> verify(String answer) {
        return webAuthn.verify(CHALLENGE, Optional.empty(), answer);
    }
}
