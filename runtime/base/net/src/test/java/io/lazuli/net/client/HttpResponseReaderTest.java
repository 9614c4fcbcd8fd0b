package io.lazuli.net.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpResponseReaderTest {

    private static final int MAX_BYTES = 12;
    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String COUNTED = OK + "Content-Length: 12\r\n\r\nhello, world";
    private static final String CHUNKED =
            OK + "Transfer-Encoding: chunked\r\n\r\n2;a=b\r\nhe\r\nA\r\nllo, world\r\n0\r\nTrailer: x\r\n\r\n";
    private static final String UNTIL_CLOSED = OK + "\r\nhello, world";

    @Test
    void eachFramingGivesTheBodyHoweverTheBytesArrive() throws IOException {
        String all = COUNTED + "HTTP/1.1 100 Continue\r\n\r\n" + CHUNKED + UNTIL_CLOSED;
        for (int pieceBytes = 1; pieceBytes <= all.length(); pieceBytes++) {
            HttpResponseReader reader = reader(all, pieceBytes);
            for (int response = 0; response < 3; response++) {
                assertEquals("hello, world", new String(reader.read("GET", MAX_BYTES).body(), ISO_8859_1));
            }
        }
    }

    @Test
    void someResponsesHaveALengthButNoBody() throws IOException {
        String fields = "Content-Length: 99\r\nETag:  a \r\netag: b\r\n\r\n";
        HttpResponseReader reader = reader(OK + fields + "HTTP/1.1 304\r\n" + fields + "HTTP/1.1 204 No Content\r\n\r\n");
        assertEquals(Map.of("content-length", "99", "etag", "a"), reader.read("HEAD", 0).headers());
        assertEquals(304, reader.read("GET", 0).status());
        assertEquals(204, reader.read("PUT", 0).status());
        assertTrue(reader.isKeptAlive());
    }

    @Test
    void aResponseThatIsCutOffNeverLooksWhole() {
        for (String whole : List.of(COUNTED, CHUNKED)) {
            for (int length = 0; length < whole.length(); length++) {
                HttpResponseReader reader = reader(whole.substring(0, length));
                assertThrows(EOFException.class, () -> reader.read("GET", MAX_BYTES));
            }
        }
    }

    @Test
    void aBodyBeyondTheLimitIsRefused() {
        for (String response : List.of(COUNTED, CHUNKED, UNTIL_CLOSED)) {
            assertEquals("the answer has more than 11 bytes",
                    assertThrows(IOException.class, () -> reader(response, 1).read("GET", MAX_BYTES - 1)).getMessage());
        }
    }

    @Test
    void doubtfulFramingAndEndlessHeadersAreRefused() {
        for (String head : List.of("SSH-2.0", "HTTP/1.1 two", OK + "Content-Length: -1", "HTTP/1.1 000",
                OK + "Content-Length: 1\r\nContent-Length: 2", OK + "Transfer-Encoding: gzip", CHUNKED.replace("he", "hex"),
                OK + "a: " + "b".repeat(40_000),
                OK + "a: b\r\n".repeat(5_000))) {
            assertThrows(IOException.class, () -> reader(head + "\r\n\r\nab").read("GET", MAX_BYTES));
        }
    }

    @Test
    void aConnectionEndsIfTheServerSaysSoOrSendsTooMuch() throws IOException {
        for (String response : List.of(UNTIL_CLOSED, COUNTED + "!", COUNTED.replace("1.1", "1.0"),
                COUNTED.replace(OK, OK + "Connection: Close\r\n"))) {
            HttpResponseReader reader = reader(response);
            reader.read("GET", MAX_BYTES);
            assertFalse(reader.isKeptAlive(), response);
        }
    }

    private static HttpResponseReader reader(String text) {
        return reader(text, Integer.MAX_VALUE);
    }

    private static HttpResponseReader reader(String text, int pieceBytes) {
        return new HttpResponseReader(new ByteArrayInputStream(text.getBytes(ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] into, int offset, int maxBytes) {
                return super.read(into, offset, Math.min(maxBytes, pieceBytes));
            }
        }, () -> {});
    }
}
