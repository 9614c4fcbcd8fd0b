package io.lazuli.gateway.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.http.Page;
import io.lazuli.testsupport.TestSeed;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrpcPropertiesTest {

    private static final int ROUNDS = 300;

    private final Random random = new Random(TestSeed.get());

    @Test
    void messagesAreFoundHoweverTheyAreSplit() {
        for (int round = 0; round < ROUNDS; round++) {
            int[] sizes = random.ints(1 + random.nextInt(5), 0, 1 << random.nextInt(11)).toArray();
            ByteBuf all = Unpooled.buffer();
            for (int size : sizes) {
                byte[] message = new byte[size];
                random.nextBytes(message);
                all.writeBoolean(random.nextBoolean()).writeInt(size).writeBytes(message);
            }
            MessageScanner scanner = new MessageScanner();
            while (all.isReadable()) {
                scanner.scan(all.readSlice(random.nextInt(1 + Math.min(20, all.readableBytes()))));
            }
            assertEquals(sizes.length, scanner.messages());
            assertEquals(IntStream.of(sizes).max().orElseThrow(), scanner.largestBytes());
        }
    }

    @Test
    void aTimeoutThatIsPassedOnIsValidAndHardlyLonger() {
        for (int round = 0; round < ROUNDS; round++) {
            long nanos = 1 + (random.nextLong() >>> random.nextInt(2, Long.SIZE));
            long excessNanos = GrpcHeaders.timeoutNanos(GrpcHeaders.timeoutText(nanos)) - nanos;
            assertTrue(excessNanos >= 0 && excessNanos <= nanos / 99_999, nanos + " ns");
        }
        assertEquals("1n", GrpcHeaders.timeoutText(-5));
        for (String endless : List.of("", "5", "S", "-1S", "1s", "123456789n", "99999999H")) {
            assertEquals(Long.MAX_VALUE, GrpcHeaders.timeoutNanos(endless), endless);
        }
    }

    @Test
    void aPageBecomesOneLineOfAscii() {
        HttpHeaders head = GrpcHeaders.refusal(Page.error(HttpResponseStatus.NOT_FOUND, "100% für\r\nyou")).headers();
        assertEquals("12", head.get("grpc-status"));
        assertEquals("100%25 f%C3%BCr you", head.get("grpc-message"));
    }

    @Test
    void grpcWebIsOrdinaryHttp() {
        assertEquals(List.of("application/grpc", "Application/GRPC+proto"),
                Stream.of(null, "", "application/grpc", "Application/GRPC+proto", "application/grpc-web")
                        .filter(GrpcHeaders::isGrpc).toList());
    }
}
