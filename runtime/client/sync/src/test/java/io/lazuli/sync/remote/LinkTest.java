package io.lazuli.sync.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.net.client.Trust;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinkTest {

    @Test
    void theAccountIsInThePathOrInTheHost() {
        assertPlace("shop/docs/", "http://127.0.0.1:1/shop/docs", "http://127.0.0.1:1/shop/docs?sr=c&sig=S");
        assertPlace("shop/docs/a b/ü+/", "http://[::1]/shop/docs", "http://[::1]/shop/docs/a%20b/%C3%BC+/?sr=c&sig=S\n");
        assertPlace("shop/docs/a/", "https://shop.blob.test/docs", "https://shop.blob.test/docs/a?sr=c&sig=S");
        assertPlace("files/docs/a/b/", "https://files.test/docs", "https://files.test/docs/a/b?sr=d&sdd=2&sig=S");
    }

    @Test
    void whatIsNoLinkToAFolderIsRefused() {
        for (String text : List.of("http://h/shop/docs?sv=1", "http://h/shop/docs/f?sr=b&sig=S", "http://h/?sig=S",
                "ftp://h/shop/docs?sig=S", "http://h/shop/docs/../x?sig=S", "http://h/shop/Docs?sig=S")) {
            assertThrows(IllegalArgumentException.class, () -> Link.parse(text), text);
        }
    }

    @Test
    void aDamagedLinkIsReadOrRefusedWithoutItsSignature() {
        Random random = new Random(38);
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder("http://host:1/shop/docs/a?sr=d&sdd=1&sig=");
            for (int change = 0; change < 3; change++) {
                text.setCharAt(random.nextInt(text.length()), "/?&=%#:. ü2".charAt(random.nextInt(11)));
            }
            String said;
            try {
                Link link = Link.parse(text + "SECRET");
                said = link + " " + link.access(List.of(), Trust.PUBLIC_ROOTS);
            } catch (IllegalArgumentException e) {
                said = e.getMessage();
            }
            assertFalse(said.contains("SECRET"), text.toString());
        }
    }

    private static void assertPlace(String location, String containerUrl, String text) {
        Link link = Link.parse(text);
        assertEquals(location, link.location().toString());
        assertEquals(List.of(containerUrl), link.access(List.of(), Trust.PUBLIC_ROOTS).containerUrls());
    }
}
