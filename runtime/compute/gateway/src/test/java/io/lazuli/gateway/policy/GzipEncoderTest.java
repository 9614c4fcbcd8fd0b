package io.lazuli.gateway.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class GzipEncoderTest {

    @Test
    void anyBodyInAnyPartsComesOutWhole() throws IOException {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 50; round++) {
            ByteBuf body = Unpooled.buffer();
            random.ints(random.nextInt(1 << random.nextInt(19)), 0, 1 << random.nextInt(9)).forEach(body::writeByte);
            byte[] expected = ByteBufUtil.getBytes(body);
            GzipEncoder encoder = new GzipEncoder();
            List<ByteBuf> parts = new ArrayList<>();
            while (body.isReadable()) {
                parts.add(random.nextBoolean() ? encoder.flush()
                        : encoder.encode(body.readSlice(random.nextInt(body.readableBytes() + 1))));
            }
            parts.add(encoder.finish());
            encoder.close();
            ByteBuf compressed = Unpooled.wrappedBuffer(parts.toArray(ByteBuf[]::new));
            try (InputStream in = new GZIPInputStream(new ByteBufInputStream(compressed, true))) {
                assertEquals(-1, Arrays.mismatch(expected, in.readAllBytes()));
            }
        }
    }
}
