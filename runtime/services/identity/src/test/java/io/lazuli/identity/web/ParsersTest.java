package io.lazuli.identity.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.identity.directory.Fact.Client;
import io.lazuli.identity.directory.Urls;
import io.lazuli.security.identity.Audiences;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Forms, scopes and redirect addresses, with seeded random input. */
class ParsersTest {

    private static final List<String> PIECES =
            List.of("a", "B", "ü", "😀", " ", "+", "%", "%2", "%41", "&", "=", "/", ":", "//", ".",
            "@", "?", "#", "\\", "\"", "<", "\r\n", "80", "openid", ".default", "example.org", "localhost");

    private final Random random = seeded();

    private static Random seeded() {
        return new Random(TestSeed.get());
    }

    private String text() {
        return random.ints(random.nextInt(1, 7), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
    }

    @Test
    void aFormIsReadAsItWasWritten() {
        for (int i = 0; i < 2_000; i++) {
            Map<String, String> fields = Map.of("one", text(), "two", text());
            assertEquals(fields, WebRequest.parse(Urls.form(fields)));
        }
        assertThrows(OAuthException.class, () -> WebRequest.parse("redirect_uri=a&redirect_uri=b"));
    }

    @Test
    void anyTextIsReadOrRefusedWithAMessageThatOAuthAllows() {
        for (int i = 0; i < 5_000; i++) {
            try {
                WebRequest.parse(text());
                assertFalse(Scopes.parse(text() + " " + text(), "").audience().contains(" "));
            } catch (OAuthException refused) {
                assertTrue(refused.fields().get("error_description").matches("[ !#-\\[\\]-~]+"));
            }
        }
    }

    @Test
    void aScopeNamesItsAudienceInTheSpellingsOfAzuresClients() {
        for (String scope : List.of("https://storage.azure.com/.default", "https://storage.azure.com//.default",
                "openid profile offline_access https://storage.azure.com/user_impersonation")) {
            assertEquals(Audiences.STORAGE, Scopes.parse(scope, "").audience());
        }
        assertThrows(OAuthException.class, () -> Scopes.parse("api://a/.default api://b/.default", ""));
        assertThrows(OAuthException.class, () -> Scopes.parse("https://storage.azure.com", ""));
    }

    @Test
    void onlyThePortOfALoopbackRedirectMayDiffer() {
        Client client = new Client("id", "app", false, List.of("http://localhost/back"), List.of(), 0, List.of());
        for (int i = 0; i < 20_000; i++) {
            String uri = "http://localhost" + (random.nextBoolean() ? ":" : "") + text() + (random.nextBoolean() ? "/back" : "");
            assertEquals(uri.matches("http://localhost(:[0-9]{1,5})?/back"), Clients.redirectsTo(client, uri), uri);
        }
    }

    @Test
    void textStaysTextInAPage() {
        String evil = "\"><script>'&%s";
        String html = new Page(evil, evil).text(evil).problem(evil).form(evil, Map.of("a", evil)).field(evil, "n", "off", evil)
                .link(evil, evil).submit(evil).reply(200).body();
        assertFalse(html.contains("<script>"), html);
        assertTrue(html.contains("value=\"&quot;&gt;&lt;script&gt;&#39;&amp;%s\""), html);
    }
}
