package io.lazuli.cli.terminal;

import io.lazuli.kernel.config.Sizes;
import java.util.OptionalLong;

/** Numbers of bytes as people read them. */
public final class ByteCount {

    private ByteCount() {}

    /** Of a text such as {@code 500GB} or {@code 1.5 TiB}. Empty unless it is a size of at least one byte. */
    public static OptionalLong parse(String text) {
        OptionalLong bytes = Unambiguous.read(() -> Sizes.ofStorage(text));
        return bytes.orElse(0) > 0 ? bytes : OptionalLong.empty();
    }

    public static String of(double bytes) {
        return Sizes.format(bytes);
    }
}
