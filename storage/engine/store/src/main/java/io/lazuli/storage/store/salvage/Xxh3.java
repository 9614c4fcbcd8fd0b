package io.lazuli.storage.store.salvage;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/** The hash XXH3 of 64 bits, without a seed. RocksDB makes the checksums of its blocks of it. */
final class Xxh3 {

    /** No block is shorter, so the algorithm's forms for fewer bytes are left out. */
    static final int MIN_BYTES = 9;

    private static final ByteBuffer SECRET = Bytes.littleEndian(HexFormat.of().parseHex(
            "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221"
            + "b8084674f743248ee03590e6813a264c3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
            + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb"
            + "170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e"));
    private static final long PRIME32_1 = 0x9E3779B1L;
    private static final long PRIME64_1 = 0x9E3779B185EBCA87L;
    private static final long[] FIRST_SUMS = {
        0xC2B2AE3DL, PRIME64_1, 0xC2B2AE3D27D4EB4FL, 0x165667B19E3779F9L,
        0x85EBCA77C2B2AE63L, 0x85EBCA77L, 0x27D4EB2F165667C5L, PRIME32_1};
    private static final int STRIPE_BYTES = 64;
    private static final int STRIPES_PER_ROUND = 16;
    private static final int LAST_SECRET_STRIPE = 128;

    private Xxh3() {}

    /** @param in little-endian; the bytes from 0 to its limit count, at least {@link #MIN_BYTES} */
    static long of(ByteBuffer in) {
        int length = in.limit();
        if (length <= 16) {
            long low = in.getLong(0) ^ SECRET.getLong(24) ^ SECRET.getLong(32);
            long high = in.getLong(length - 8) ^ SECRET.getLong(40) ^ SECRET.getLong(48);
            return avalanche(length + Long.reverseBytes(low) + high + fold(low, high));
        }
        if (length > 240) {
            return ofStripes(in);
        }
        long sum = length * PRIME64_1;
        if (length <= 128) {
            for (int i = 0; i <= (length - 1) / 32; i++) {
                sum += mix(in, 16 * i, 32 * i) + mix(in, length - 16 * (i + 1), 32 * i + 16);
            }
            return avalanche(sum);
        }
        for (int i = 0; i < 8; i++) {
            sum += mix(in, 16 * i, 16 * i);
        }
        sum = avalanche(sum);
        for (int i = 8; i < length / 16; i++) {
            sum += mix(in, 16 * i, 16 * (i - 8) + 3);
        }
        return avalanche(sum + mix(in, length - 16, 119));
    }

    private static long ofStripes(ByteBuffer in) {
        int length = in.limit();
        long[] sums = FIRST_SUMS.clone();
        for (int stripe = 0; stripe < (length - 1) / STRIPE_BYTES; stripe++) {
            accumulate(sums, in, stripe * STRIPE_BYTES, stripe % STRIPES_PER_ROUND * 8);
            if (stripe % STRIPES_PER_ROUND == STRIPES_PER_ROUND - 1) {
                for (int i = 0; i < sums.length; i++) {
                    sums[i] = (sums[i] ^ (sums[i] >>> 47) ^ SECRET.getLong(LAST_SECRET_STRIPE + 8 * i)) * PRIME32_1;
                }
            }
        }
        accumulate(sums, in, length - STRIPE_BYTES, LAST_SECRET_STRIPE - 7);
        long sum = length * PRIME64_1;
        for (int i = 0; i < sums.length; i += 2) {
            sum += fold(sums[i] ^ SECRET.getLong(11 + 8 * i), sums[i + 1] ^ SECRET.getLong(19 + 8 * i));
        }
        return avalanche(sum);
    }

    private static void accumulate(long[] sums, ByteBuffer in, int at, int secretAt) {
        for (int i = 0; i < sums.length; i++) {
            long value = in.getLong(at + 8 * i);
            long keyed = value ^ SECRET.getLong(secretAt + 8 * i);
            sums[i ^ 1] += value;
            sums[i] += (keyed & 0xFFFFFFFFL) * (keyed >>> 32);
        }
    }

    private static long mix(ByteBuffer in, int at, int secretAt) {
        return fold(in.getLong(at) ^ SECRET.getLong(secretAt), in.getLong(at + 8) ^ SECRET.getLong(secretAt + 8));
    }

    private static long fold(long one, long other) {
        return (one * other) ^ Math.unsignedMultiplyHigh(one, other);
    }

    private static long avalanche(long sum) {
        long mixed = (sum ^ (sum >>> 37)) * 0x165667919E3779F9L;
        return mixed ^ (mixed >>> 32);
    }
}
