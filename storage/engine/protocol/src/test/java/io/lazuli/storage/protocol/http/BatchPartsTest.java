package io.lazuli.storage.protocol.http;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchPartsTest extends BlobEdgeFixture {

    @ParameterizedTest
    @CsvSource(textBlock = """
            /shop?,                         /shop/box/a,                  /shop/box/a,       '', box/a
            /shop?,                         /shop/box/a,                  /shop/box/a,       0,  box/a
            /shop?,                         shop/box/a,                   /shop/box/a,       '', box/a
            /shop?,                         box/a,                        /box/a,            '', box/a
            /shop?,                         http://localhost/shop/box/a,  /shop/box/a,       '', box/a
            /shop/box?restype=container&,   /box/a?,                      /box/a,            '', box/a
            /shop/shop?restype=container&,  /shop/box/a,                  /shop/box/a,       '', shop/box/a
            /shop/shop?restype=container&,  /shop/shop/box/a,             /shop/shop/box/a,  '', shop/box/a
            http://shop.blob.localhost/?,   shop/box/a,                   /shop/box/a,       '', shop/box/a
            """)
    void aPartDeletesTheBlobThatItsClientMeans(String batch, String uri, String signedPath, String signedLength, String deleted)
            throws IOException {
        start("");
        expect(201, "PUT /shop/shop?restype=container&" + ALL);
        put("shop/box/a");
        assertHolds("HTTP/1.1 403", delete(batch, uri, signed("DELETE", signedLength, "/shop/box/other")));
        assertHolds("HTTP/1.1 202", delete(batch, uri, signed("DELETE", signedLength, "/shop" + signedPath)));
        for (String blob : List.of("box/a", "shop/box/a")) {
            expect(blob.equals(deleted) ? 404 : 200, "GET /shop/" + blob + "?" + ALL);
        }
    }

    @Test
    void onlyTheAnswerToAFailedPartHasABodySection() throws IOException {
        start("");
        String credentials = signed("DELETE", "", "/shop/box/a");
        assertHolds("Content-Length: 0\r\n\r\n--batchresponse_", delete("/shop?", "/box/a", credentials));
        assertHolds("\r\n\r\n<?xml", delete("/shop?", "/box/a", credentials));
    }

    private WireClient.Answer delete(String batch, String uri, String credentials) throws IOException {
        String body = "--b\r\nContent-Type: application/http\r\nContent-ID: 0\r\n\r\nDELETE " + uri + " HTTP/1.1\r\n"
                + credentials + "\r\nContent-Length: 0\r\n\r\n\r\n--b--\r\n";
        return send(202, "POST " + batch + "comp=batch&" + ALL, body, "Content-Type: multipart/mixed; boundary=b");
    }
}
