package io.lazuli.cluster.directory;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.FormatLevels;
import io.lazuli.kernel.FormatWatch;
import io.lazuli.kernel.files.FormatLevelFile;
import io.lazuli.kernel.files.MirroredFile;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.net.tls.TlsSettings;
import io.lazuli.service.NodeStartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Keeps this node out of clouds with which it cannot work, and the cloud's {@link FormatLevel} in the file
 * {@code format-level} of the node's directory.
 */
public final class NodeFormats {

    private static final String FILE = "format-level";
    private static final String NEEDS_TLS = "either a project has its own network, and then several nodes need TLS between"
            + " them (set lazuli.tls.nodes = required on all nodes); or ";
    private static final String OTHER_VERSION = "its version of Lazuli"
            + " understands the formats of level " + FormatLevel.UNDERSTOOD + " and cannot work with the version of the"
            + " other nodes; start it with theirs (their logs say more). If 'lazuli upgrade' has brought that version, copy the"
            + " folder 'versions' from one of their data directories into this node's";

    /** Why the node's life ends, in one sentence. */
    private record Refused(String sentence) implements CoordinatedShutdown.Reason {}

    private NodeFormats() {}

    /**
     * Learns the level from the node's directory, before anything in it is opened. Only a new one must take a
     * write, since the disk of another may be full.
     *
     * @throws NodeStartException if this version does not understand it
     */
    public static FormatLevel learn(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            if (SmallFiles.read(file).text().isEmpty() && !Files.exists(directory.resolve("store"))) {
                write(directory, FormatLevel.UNDERSTOOD.lowest());
            }
            MirroredFile kept = SmallFiles.read(file);
            int level = kept.text().map(Integer::parseInt).orElse(FormatLevel.FIRST);
            FormatLevel.UNDERSTOOD.refusal("this node", level).ifPresent(refusal -> {
                throw new NodeStartException(kept.copied().isPresent() ? refusal
                        : refusal + " (if no such version has run here, " + file + " is damaged: delete it)");
            });
            kept.text().ifPresent(text -> SmallFiles.mend(kept, text));
            return FormatLevel.at(level);
        } catch (NumberFormatException e) {
            throw new NodeStartException(FormatLevelFile.damage(file));
        } catch (IOException e) {
            throw new NodeStartException("cannot write " + file + " (" + e + "): look after its permissions and the disk");
        }
    }

    /** To be told of higher levels; ends the system if the cloud is at one that this version does not understand. */
    public static Behavior<FormatWatch.Reached> watch(Path directory, ActorSystem<?> system) {
        return FormatWatch.create(
                FormatLevels.of(system),
                level -> UncheckedIo.run(() -> write(directory, level)),
                sentence -> CoordinatedShutdown.get(system).runAll(new Refused(sentence)));
    }

    /** Why the cloud did not take the node, if that is what its system has ended for. */
    public static Optional<String> refusal(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).getShutdownReason().flatMap(reason -> {
            if (reason instanceof Refused refused) {
                return Optional.of(refused.sentence());
            }
            // Pekko does not tell a node why it is refused.
            String causes = (TlsSettings.isBetweenNodes(system.settings().config()) ? "" : NEEDS_TLS) + OTHER_VERSION;
            return reason.equals(CoordinatedShutdown.incompatibleConfigurationDetectedReason())
                    ? Optional.of("the cloud refuses this node: " + causes) : Optional.empty();
        });
    }

    private static void write(Path directory, int level) throws IOException {
        MirroredFile.write(directory.resolve(FILE), Integer.toString(level));
    }
}
