package io.lazuli.host.log;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Cuts what is written into lines of UTF-8; a line longer than {@link #MAX_LINE_BYTES} is cut into several. */
public final class LineStream extends OutputStream {

    static final int MAX_LINE_BYTES = 16 << 10;

    /** While a line may be one value of the mask, it is held back up to this size. No variable can be longer on Linux. */
    private static final int MAX_HELD_BYTES = 128 << 10;

    private final Consumer<String> lines;
    private final Mask mask;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private int cutAtBytes = MAX_LINE_BYTES;

    public LineStream(Consumer<String> lines) {
        this(lines, Mask.NONE);
    }

    /** @param mask is not applied, but a long line is cut beside its values, so that it finds them in the pieces */
    public LineStream(Consumer<String> lines, Mask mask) {
        this.lines = lines;
        this.mask = mask;
    }

    @Override
    public synchronized void write(int b) {
        if (b == '\n') {
            endLine();
        } else if (b != '\r') {
            boolean continuesCharacter = (b & 0xC0) == 0x80;
            if (line.size() > MAX_HELD_BYTES) {
                endLine();
            } else if (line.size() >= cutAtBytes && !continuesCharacter) {
                cutLine();
            }
            line.write(b);
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            write(bytes[i]);
        }
    }

    /** Ends a line that has been begun. The stream stays usable. */
    @Override
    public synchronized void close() {
        if (line.size() > 0) {
            endLine();
        }
    }

    private void cutLine() {
        String text = line.toString(StandardCharsets.UTF_8);
        int end = mask.safeEnd(text);
        if (end > 0) {
            lines.accept(text.substring(0, end));
            line.reset();
            line.writeBytes(text.substring(end).getBytes(StandardCharsets.UTF_8));
        }
        cutAtBytes = line.size() + MAX_LINE_BYTES;
    }

    private void endLine() {
        cutAtBytes = MAX_LINE_BYTES;
        lines.accept(line.toString(StandardCharsets.UTF_8));
        line.reset();
    }
}
