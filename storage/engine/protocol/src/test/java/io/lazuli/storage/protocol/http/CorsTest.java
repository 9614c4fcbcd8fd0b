package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CorsTest extends BlobEdgeFixture {

    private static String rule(String origin, String methods, String headers) {
        return "<CorsRule><AllowedOrigins>" + origin + "</AllowedOrigins><AllowedMethods>" + methods + "</AllowedMethods>"
                + "<AllowedHeaders>" + headers + "</AllowedHeaders><ExposedHeaders>ETag</ExposedHeaders>"
                + "<MaxAgeInSeconds>5</MaxAgeInSeconds></CorsRule>";
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "HEAD"})
    void readsWithoutOriginGetHeadersWhereRulesExist(String method) throws IOException {
        start("");
        assertEquals(List.of("", "", ""), corsHeaders(method));
        setProperties("<Cors>" + rule("http://a.example", "GET,HEAD", "*") + rule("*", "PUT", "*") + "</Cors>");
        assertEquals(List.of("Origin", "", ""), corsHeaders(method));
        setProperties("<Cors>" + rule("*", "GET,HEAD", "*") + "</Cors>");
        assertEquals(List.of("", "*", "ETag"), corsHeaders(method));
    }

    private List<String> corsHeaders(String method) throws IOException {
        WireClient.Answer answer = expect(200, method + " /shop/box/a?" + ALL);
        return List.of(answer.header("Vary"), answer.header("Access-Control-Allow-Origin"),
                answer.header("Access-Control-Expose-Headers"));
    }

    @Test
    void theFirstRuleOfOriginAndMethodDecidesAPreflight() throws IOException {
        start("");
        setProperties("<Cors>" + rule("*", "PUT", "x-a") + rule("*", "GET", "x-b") + rule("*", "GET", "x-c") + "</Cors>");
        String asked = "Origin: http://a.example\r\nAccess-Control-Request-Method: GET\r\nAccess-Control-Request-Headers: ";
        expect(200, "OPTIONS /shop/box/a", asked + "x-b");
        assertHolds("CorsPreflightFailure", expect(403, "OPTIONS /shop/box/a", asked + "x-c"));
    }
}
