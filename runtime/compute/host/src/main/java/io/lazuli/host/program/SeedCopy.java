package io.lazuli.host.program;

import static io.lazuli.kernel.config.ShellQuoting.quote;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the first files into a volume. It uses {@code cp -a}, which keeps modes, times, holes and both kinds of links, and which
 * can run in an overlay. Only the kernel can merge an overlay's layers, because the JDK cannot read all their attributes.
 */
final class SeedCopy {

    private static final Logger LOG = LoggerFactory.getLogger(SeedCopy.class);
    /** The end of a line of {@code cp}. The rest names files, which readers of the project must not see. */
    private static final Pattern ERROR = Pattern.compile(": ([A-Za-z/ -]+)\n");
    private static final long POLL_MILLIS = 100;
    private static final int MAX_COMPLAINT_BYTES = 300;
    private static final int NOTHING_THERE = 44;
    /** Root of a user namespace also reads the files whose mode denies their owner. */
    private static final String SCRIPT = """
            top=$(pwd -P)
            [ -d "./$path" ] || exit $nothing
            cd -P "./$path" || exit
            as=
            [ "$(id -u)" != 0 ] && unshare --map-root-user true 2>/dev/null && as='unshare --map-root-user'
            case $PWD in "$top"/*) exec $as cp -a ./. "$volume" </dev/null;; esac
            exit $nothing
            """;

    private SeedCopy() {}

    /**
     * Blocks. No process may change the source meanwhile.
     *
     * @return false if the path leads to no directory below {@code top}
     */
    static boolean copy(Path top, Optional<Overlay> overlay, String path, Path volume, BooleanSupplier cancelled)
            throws IOException {
        try (ProcessGroup group = new ProcessGroup(Machine.THIS, top, Optional.empty(), overlay)) {
            group.run("{ nothing=" + NOTHING_THERE + " path=" + quote(path) + " volume="
                    + quote(volume.toAbsolutePath().toString()) + "\n" + SCRIPT + "}\n");
            while (!group.leader().waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                if (cancelled.getAsBoolean() || group.output().available() > MAX_COMPLAINT_BYTES) {
                    group.kill();
                }
            }
            int exitCode = group.leader().exitValue();
            if (exitCode != 0 && exitCode != NOTHING_THERE) {
                String complaint = new String(group.output().readNBytes(MAX_COMPLAINT_BYTES), StandardCharsets.UTF_8);
                LOG.warn("Cannot copy '{}' into {}: {}", path, volume, complaint.strip());
                throw new IOException("cannot copy '" + path + "' into its volume: " + ERROR.matcher(complaint).results()
                        .map(found -> found.group(1)).findFirst().orElse("the node's log tells why"));
            }
            return exitCode == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the copy of '" + path + "' was interrupted", e);
        }
    }
}
