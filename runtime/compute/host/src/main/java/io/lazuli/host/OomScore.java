package io.lazuli.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes Linux end a role before its node when memory runs out. Other systems have no such score. */
public final class OomScore {

    private static final Logger LOG = LoggerFactory.getLogger(OomScore.class);
    private static final Path OWN = Path.of("/proc/self/oom_score_adj");
    /** The kernel then counts half of all memory as the role's, beside what the role uses. */
    private static final int RAISE = 500;
    private static final int MAX = 1_000;

    private OomScore() {}

    /** A node that is protected by a negative value does not hand that on. */
    private static int ofRole(int ofNode) {
        return Math.min(MAX, Math.max(0, ofNode) + RAISE);
    }

    /** To be called before role code runs, so that the processes which it starts inherit the value. Needs no privilege. */
    public static void raise(ProcessHandle role) {
        set(role, OomScore::ofRole);
    }

    /** The same for code that shall end before any role. */
    public static void maximize(ProcessHandle code) {
        set(code, ofNode -> MAX);
    }

    private static void set(ProcessHandle role, IntUnaryOperator byScoreOfNode) {
        if (!Files.exists(OWN)) {
            return;
        }
        try {
            int value = byScoreOfNode.applyAsInt(Integer.parseInt(Files.readString(OWN).strip()));
            Path file = Path.of("/proc", Long.toString(role.pid()), "oom_score_adj");
            Files.writeString(file, Integer.toString(value), StandardOpenOption.WRITE);
        } catch (IOException | NumberFormatException e) {
            LOG.warn("a role keeps the oom_score_adj of its node, so a lack of memory may end the node first: {}", e.toString());
        }
    }
}
