package io.lazuli.net.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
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
                default -> 0;
            }];
            random.nextBytes(payload);
            ByteBuf header = frame.header(ByteBufAllocator.DEFAULT, payload.length);
            wire.writeBytes(header).writeBytes(payload);
            header.release();
            sent.append(text(frame, Unpooled.wrappedBuffer(payload)));
        }
        assertEquals(sent.toString(), decode(wire));
    }

    @Test
    void framesKeepTheirCodes() {
        assertEquals("READY()OPEN(0050)REACHED()REFUSED()ffEND()RESET()",
                decode(bytes("0100000000 02000000020050 0300000000 0400000000 0500000001ff 0600000000 0700000000")));
        assertEquals(new LinkTarget(50_000, "a"), LinkTarget.decode(bytes("c35061")));
    }

    @Test
    void unknownTypesAndWrongLengthsAreRefused() {
        for (String header : List.of("0800000000", "0200000001", "0200000081", "0500000000", "05ffffffff", "0600000001")) {
            assertThrows(CorruptedFrameException.class, () -> decode(bytes(header)), header);
        }
    }

    private String decode(ByteBuf wire) {
        StringBuilder received = new StringBuilder();
        LinkDecoder decoder = new LinkDecoder((frame, payload) -> received.append(text(frame, payload)));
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

    private static String text(LinkFrame frame, ByteBuf payload) {
        return frame == LinkFrame.DATA ? ByteBufUtil.hexDump(payload) : frame + "(" + ByteBufUtil.hexDump(payload) + ")";
    }
}
