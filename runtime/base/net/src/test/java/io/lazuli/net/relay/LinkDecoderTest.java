package io.lazuli.net.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinkDecoderTest {

    private final Random random = new Random(TestSeed.get());

    @Test
    void framesAreTheSameHoweverTheirBytesAreSplit() {
        ByteBuf wire = Unpooled.buffer();
        StringBuilder sent = new StringBuilder();
        for (int i = 0; i < 2_000; i++) {
            LinkFrame frame = LinkFrame.values()[random.nextInt(LinkFrame.values().length)];
            byte[] payload = new byte[switch (frame) {
                case DATA -> random.nextInt(1, 300);
                case OPEN -> random.nextInt(LinkTarget.MIN_BYTES, LinkTarget.MAX_BYTES + 1);
                case OPEN_TCP -> random.nextInt(LinkTarget.MIN_TCP_BYTES, LinkTarget.MAX_BYTES + 1);
                case CREDIT -> Integer.BYTES;
                default -> 0;
            }];
            random.nextBytes(payload);
            frame.writeHeader(wire, i, payload.length);
            wire.writeBytes(payload);
            sent.append(text(frame, i, Unpooled.wrappedBuffer(payload)));
        }
        assertEquals(sent.toString(), decode(wire));
    }

    @Test
    void framesKeepTheirCodes() {
        assertEquals("READY0()OPEN1(0050)REACHED1()REFUSED2()ffEND1()RESET3()CREDIT4(00008000)ACCEPTED5()RETIRED0()QUICKACK6()",
                decode(bytes("010000000000000000 0200000001000000020050 030000000100000000 040000000200000000"
                        + "050000000100000001ff 060000000100000000 070000000300000000 08000000040000000400008000"
                        + "090000000500000000 0a0000000000000000 0b0000000600000000")));
        assertEquals("NARROW7()", decode(bytes("0c0000000700000000")));
        assertEquals("OPEN_TCP8(c3500016)SHUTDOWN8()", decode(bytes("0d0000000800000004c3500016 0e0000000800000000")));
        assertEquals(new LinkTarget(50_000, "a", 50_000), LinkTarget.decode(LinkFrame.OPEN, bytes("c35061")));
        assertEquals(new LinkTarget(50_000, "a", 22), LinkTarget.decode(LinkFrame.OPEN_TCP, bytes("c350001661")));
    }

    @Test
    void unknownTypesAndWrongLengthsAreRefused() {
        for (String header : List.of("0f00000000", "0200000001", "0200000081", "0500000000", "05ffffffff", "0600000001",
                "0d00000003", "0d00000081", "0e00000001")) {
            String withId = header.substring(0, 2) + "00000001" + header.substring(2);
            assertThrows(CorruptedFrameException.class, () -> decode(bytes(withId)), header);
        }
    }

    private String decode(ByteBuf wire) {
        StringBuilder received = new StringBuilder();
        LinkDecoder decoder = new LinkDecoder((frame, id, payload) -> received.append(text(frame, id, payload)));
        while (wire.isReadable()) {
            ByteBuf piece = wire.readSlice(Math.min(wire.readableBytes(), random.nextInt(1, 40)));
            while (piece.isReadable()) {
                decoder.decodeNext(piece);
            }
        }
        return received.toString();
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(hex.replace(" ", "")));
    }

    private static String text(LinkFrame frame, int id, ByteBuf payload) {
        String hex = ByteBufUtil.hexDump(payload);
        return frame == LinkFrame.DATA ? hex : frame.name() + id + "(" + hex + ")";
    }
}
