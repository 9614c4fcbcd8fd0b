package io.lazuli.builder.work;

import io.lazuli.host.log.Mask;
import io.lazuli.kernel.config.Sizes;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Passes the lines of a build on, without secrets and control characters. It ends a build that prints too much. Any thread. */
final class MaskedLog {

    /** The sequences for colours and the cursor, and all other control characters but the tab. */
    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-?]*+[ -/]*+[@-~]|[\\p{Cc}&&[^\\t]]");

    private final Consumer<String> lines;
    private final Mask mask;
    private final long maxBytes;
    private final Cancellation cancellation;
    private long bytes;
    private boolean closed;

    MaskedLog(Consumer<String> lines, Mask mask, long maxBytes, Cancellation cancellation) {
        this.lines = lines;
        this.mask = mask;
        this.maxBytes = maxBytes;
        this.cancellation = cancellation;
    }

    synchronized void write(String text) {
        for (String line : clean(text).split("\n", -1)) {
            bytes += line.getBytes(StandardCharsets.UTF_8).length + 1;
            if (bytes > maxBytes) {
                cancellation.cancel("it printed more than " + Sizes.format(maxBytes)
                        + "; make it print less, or raise lazuli.builds.max-log");
            } else if (!closed) {
                lines.accept(line);
            }
        }
    }

    /** A secret may have control characters, or be split by them, so the mask applies before and after. */
    String clean(String text) {
        return mask.apply(CONTROLS.matcher(mask.apply(text)).replaceAll(found -> found.group().equals("\n") ? "\n" : ""));
    }

    /** No line is passed on afterwards. */
    synchronized void close() {
        closed = true;
    }
}
