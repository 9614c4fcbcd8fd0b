package io.lazuli.host.program;

import io.lazuli.host.log.InstanceLog;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Copies a program's output to the instance's log, and remembers the end of it. A slow disk slows the program down. */
final class ProgramOutput {

    private static final int TAIL_BYTES = 16 << 10;

    private final byte[] tail = new byte[TAIL_BYTES];
    private int tailBytes;

    /** Blocks until the output ends, then closes both. */
    void copy(InputStream output, InstanceLog log) {
        try (log; output; OutputStream lines = log.lines("OUT")) {
            byte[] buffer = new byte[TAIL_BYTES];
            boolean inLine = false;
            for (int n = output.read(buffer); n > 0; n = output.read(buffer)) {
                remember(buffer, n);
                lines.write(buffer, 0, n);
                inLine = buffer[n - 1] != '\n';
            }
            if (inLine) {
                lines.write('\n');
            }
        } catch (IOException e) {
            log.write("WARNING", "cannot read the program's output", e);
            log.close();
        }
    }

    private synchronized void remember(byte[] bytes, int count) {
        int kept = Math.min(tailBytes, TAIL_BYTES - count);
        System.arraycopy(tail, tailBytes - kept, tail, 0, kept);
        System.arraycopy(bytes, 0, tail, kept, count);
        tailBytes = kept + count;
    }

    synchronized String tail() {
        return new String(tail, 0, tailBytes, StandardCharsets.UTF_8);
    }
}
