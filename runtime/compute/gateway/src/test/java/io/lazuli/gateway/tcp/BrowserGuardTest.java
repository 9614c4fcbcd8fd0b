package io.lazuli.gateway.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.gateway.tcp.BrowserGuard.Owner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import org.junit.jupiter.api.Test;

class BrowserGuardTest {

    private static final String HEAD = "POST / HTTP/1.1\r\nHost: any\r\n";
    private static final String WITH_COOKIE = HEAD + "Cookie: a=1\r\n\r\n";

    @Test
    void otherProtocolsPassAtOnceWhateverTheyCarry() {
        for (String start : List.of("*3\r\n$3\r\nSET\r\n", "SET key HTTP/1.1\r\n", "GET HTTP/1.1\r\n", "GET /key\r\n",
                "SET /key a HTTP/1.1\r\n", "EHLO mail\r\nDATA\r\n", "SSH-2.0-a b\r\n", "PRI * HTTP/2.0\r\n")) {
            assertEquals(start + WITH_COOKIE, passed(Owner.OTHERS, start + WITH_COOKIE));
        }
        for (char any = 0; any < 256; any++) {
            assertEquals(any + " " + WITH_COOKIE, passed(Owner.OTHERS, any + " " + WITH_COOKIE));
        }
    }

    @Test
    void aBodyIsNotJudgedButTheNextRequestIs() {
        String upload = HEAD + "Content-Length: " + WITH_COOKIE.length() + "\r\n\r\n" + WITH_COOKIE;
        assertEquals(upload + HEAD + "Cookie", passed(Owner.SHARED, upload + WITH_COOKIE));
        for (String rest : List.of("Transfer-Encoding: chunked\r\n\r\nff\r\n", "Upgrade: websocket\r\n\r\n\201")) {
            assertEquals(HEAD + rest + WITH_COOKIE, passed(Owner.SHARED, HEAD + rest + WITH_COOKIE));
        }
    }

    @Test
    void noRequestBringsTheCookiesOfTheCloud() {
        String requests =
                (HEAD + "Cookie: lazuli-auth-a=SECRET; own=lazuli-auth-=1; __Host-lazuli-auth-b=SECRET\r\n\r\n").repeat(2);
        assertEquals(requests.replace("SECRET", "xxxxxx"), passed(Owner.DEPLOYMENT, requests));
    }

    /** Sends byte by byte, up to the first that does not pass at once. */
    private static String passed(Owner owner, String sent) {
        EmbeddedChannel channel = new EmbeddedChannel(new BrowserGuard(host -> owner, () -> { }));
        StringBuilder passed = new StringBuilder();
        for (char next : sent.toCharArray()) {
            if (!channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {(byte) next}))) {
                break;
            }
            passed.append((char) channel.<ByteBuf>readInbound().readUnsignedByte());
        }
        return passed.toString();
    }
}
