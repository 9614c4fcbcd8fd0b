package io.lazuli.gateway.http2;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FrameScannerTest {

    @Test
    void framesAreFoundWhereverTheBytesAreSplit() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 200; round++) {
            ByteBuf bytes = Unpooled.buffer().writeBytes(Http2CodecUtil.connectionPrefaceBuf());
            int settings = random.nextInt(5);
            for (int i = 0; i < settings; i++) {
                writeFrame(bytes, Http2FrameTypes.SETTINGS, 0, random);
                writeFrame(bytes, Http2FrameTypes.DATA, 0, random);
            }
            boolean finished = random.nextBoolean();
            writeFrame(bytes, Http2FrameTypes.HEADERS, 0, random);
            writeFrame(bytes, Http2FrameTypes.CONTINUATION, Http2Flags.END_HEADERS, random);
            bytes.writerIndex(bytes.writerIndex() - (finished ? 0 : 1));
            FrameScanner scanner = new FrameScanner();
            int counted = 0;
            while (bytes.isReadable()) {
                counted += scanner.scan(bytes.readSlice(Math.min(random.nextInt(30), bytes.readableBytes())), 5);
            }
            assertEquals(settings, counted);
            assertEquals(finished ? 0 : 2, scanner.headerBlockNanos(7));
        }
    }

    private static void writeFrame(ByteBuf to, int type, int flags, Random random) {
        byte[] payload = new byte[random.nextInt(20)];
        random.nextBytes(payload);
        to.writeMedium(payload.length).writeByte(type).writeByte(flags).writeInt(1).writeBytes(payload);
    }
}
