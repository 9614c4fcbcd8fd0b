package io.lazuli.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.AddressRange;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ParserPropertiesTest {

    private static final long SEED = TestSeed.get();
    private static final int CASES = 5000;

    private final Random random = new Random(SEED);

    private String mix(String... parts) {
        return random.ints(random.nextInt(7), 0, parts.length).mapToObj(i -> parts[i]).collect(Collectors.joining());
    }

    @Test
    void aTargetIsRefusedOrKeptUnchangedWithAHostThatCanBeQuoted() {
        int accepted = 0;
        for (int i = 0; i < CASES; i++) {
            String sent = mix("/", "/", "?", "http://", "a", "%", "*", "@", "\0", "\u00e4");
            try {
                RequestTarget target = RequestTarget.parse(sent, mix("A", "b", ".", ":", "8", "[", "]", "[::1]", "\"", "\\"));
                assertTrue(target.authority().matches("[\\w.:\\[\\]]*"), target.toString());
                assertTrue(target.path().matches("\\*|/[^?\0]*"), target.toString());
                assertTrue(sent.startsWith("http") || sent.equals(target.below("")), sent);
                accepted++;
            } catch (Refusal refusal) {
                assertEquals(400, refusal.page().status().code());
            }
        }
        assertTrue(accepted > 0);
    }

    @Test
    void whatBrowsersLeaveUnescapedBecomesAValidUriWithTheSameMeaning() throws Refusal {
        for (int i = 0; i < CASES; i++) {
            String sent = "/a" + mix("/", "?", "%41", "|", "{", "}", "^", "`", "[", "]", "\\", "\"", "<", ">");
            URI passed = URI.create(RequestTarget.parse(sent, "host").below(""));
            assertEquals(sent.replace("%41", "A"), passed.getPath() + (sent.contains("?") ? "?" + passed.getQuery() : ""));
        }
    }

    @Test
    void aHandlerGetsOnlyWhatTheJdkTakesAndARawProgramWhatWasSent() throws Refusal {
        for (int i = 0; i < CASES; i++) {
            String sent = "/" + mix("/", "?", "a", "%", "%4", "%41", "#", "|", "[", "\\", ":", "\u00c3", "\u009f", "\u00a0");
            RequestTarget target = RequestTarget.parse(sent, "host");
            assertEquals(sent, target.forInstance("", instance(true, false)));
            String passed = target.forInstance("", instance(random.nextBoolean(), true));
            assertTrue(URI.create(passed).getPath().startsWith("/"), sent);
        }
        assertEquals("/cart/100%25", RequestTarget.parse("/cart/100%", "host").forInstance("", instance(false, true)));
        assertEquals("/cart/100%25", RequestTarget.parse("/cart/100%25", "host").forInstance("", instance(false, true)));
        assertEquals("/", RequestTarget.parse("*", "host").forInstance("", instance(false, true)));
    }

    private static WebInstance instance(boolean rawTarget, boolean handler) {
        return new WebInstance(
                new InstanceKey("shop", "web", 0), "node", 1, InstanceState.READY, "", 0, false, rawTarget, handler, false);
    }

    @Test
    void aRangeHoldsExactlyTheAddressesWithItsPrefix() throws IOException {
        for (int i = 0; i < CASES; i++) {
            byte[] address = new byte[random.nextBoolean() ? 4 : 16];
            random.nextBytes(address);
            int prefixBits = random.nextInt(address.length * 8 + 1);
            String text = InetAddress.getByAddress(address).getHostAddress() + "/" + prefixBits;
            int flipped = random.nextInt(address.length * 8);
            address[flipped / 8] ^= (byte) (0x80 >> flipped % 8);
            AddressRange range = AddressRange.parse(text).orElseThrow();
            assertEquals(flipped >= prefixBits, range.contains(InetAddress.getByAddress(address)), text);
        }
    }

    @Test
    void anyTextIsAValidRangeOrNone() {
        for (int i = 0; i < CASES; i++) {
            String text = mix("10.0.0.1", "::", ":", "/", "8", "999", "f", ".", " ", "-");
            assertTrue(AddressRange.parse(text).map(range -> range.hostBits() >= 0).orElse(true), text);
        }
    }
}
