package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.security.PercentCoding;
import io.lazuli.security.QueryString;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlusInQueryTest extends BlobEdgeFixture {

    @Test
    void aPlusInAPrefixIsASpaceUnlessItIsSignedAsAPlus() throws IOException {
        start("");
        put("box/my%20dir/x");
        put("box/my+dir/x");
        String list = "GET /shop/box?restype=container&comp=list&prefix=";
        assertHolds("<Name>my dir/x<", expect(200, list + "my+dir&" + ALL));
        assertHolds("<Name>my+dir/x<", expect(200, list + "my%2Bdir&" + ALL));
        assertHolds("<Name>my dir/x<", expect(200, list + "my+dir", signedFor("my dir")));
        assertHolds("<Name>my+dir/x<", expect(200, list + "my+dir", signedFor("my+dir")));
        expect(403, list + "my+dir", signedFor("other"));
        expect(403, list + "my%2Bdir", signedFor("my dir"));
    }

    private String signedFor(String prefix) {
        return signed("GET", "",
                "x-ms-version:" + VERSION + "\n/shop/shop/box\ncomp:list\nprefix:" + prefix + "\nrestype:container");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain; charset=utf-8", "image/svg+xml"})
    void aResponseHeaderOfASasIsWhatWasSigned(String type) throws IOException {
        start("");
        String text = "r\n\n" + EXPIRY + "\n/blob/shop/box/a\n\n\n\n" + VERSION + "\nb" + "\n".repeat(7) + type;
        String uri = "/shop/box/a?sp=r&sr=b&se=" + EXPIRY + "&sv=" + VERSION + "&rsct=" + type.replace(' ', '+')
                + "&sig=" + PercentCoding.encode(KEY.signBase64(text));
        assertEquals(type, expect(200, "GET " + uri).header("Content-Type"));
        expect(202, "PUT /shop/box/copy?" + ALL, "x-ms-copy-source: http://localhost" + uri);
    }

    @ParameterizedTest
    @CsvSource({"marker, a+b, a b", "where, a+b, a+b", "blockid, a+b=, a+b=", "$filter, v+eq+1e%2B3, v eq 1e+3",
        "$filter, v%20eq%201e+3, v eq 1e+3"})
    void onlyFormEncodedTextLosesItsPlus(String name, String raw, String value) {
        assertEquals(value, QueryString.parse(name + "=" + raw).withPlusAsSpace().first(name));
    }
}
