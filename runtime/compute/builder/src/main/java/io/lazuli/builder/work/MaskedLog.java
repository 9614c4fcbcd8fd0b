package io.lazuli.builder.work;

import io.lazuli.host.log.LineStream;
import io.lazuli.kernel.config.Sizes;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Passes the lines of a build on, without secrets and control characters. It ends a build that prints too much. Any thread. */
final class MaskedLog {

    /** The sequences for colours and the cursor, and all other control characters but the tab. */
    private static final Pattern CONTROLS = Pattern.compile("\\e\\[[0-?]*+[ -/]*+[@-~]|[\\p{Cc}&&[^\\t]]");
    private static final Pattern END_OF_CUT = Pattern.compile("(?<=…)(?=')");

    private final Consumer<String> lines;
    private final long maxBytes;
    private final Cancellation cancellation;
    private volatile BuildMask mask;
    private long bytes;
    private boolean closed;

    MaskedLog(Consumer<String> lines, BuildMask mask, long maxBytes, Cancellation cancellation) {
        this.lines = lines;
        this.mask = mask;
        this.maxBytes = maxBytes;
        this.cancellation = cancellation;
    }

    /** Also hides those of the settings that are masked, from now on. */
    synchronized void hide(Map<String, String> settings) {
        mask = mask.and(settings);
    }

    /** A stream that passes whole lines on. It cuts a long one so that no hidden value is split. */
    OutputStream splitInto(Consumer<String> consumer) {
        return new LineStream(consumer, mask.values());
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

    /** For a message of the node, which may quote the beginning of a long value. */
    String cleanMessage(String message) {
        return END_OF_CUT.splitAsStream(clean(message).replace("...'", "…'")).map(mask::apply).collect(Collectors.joining())
                .replace("…'", "...'");
    }

    /** No line is passed on afterwards. */
    synchronized void close() {
        closed = true;
    }
}
