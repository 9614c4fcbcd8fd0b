package io.lazuli.api.monitor;

import io.lazuli.api.Omittable;
import java.util.List;

/**
 * What any node tells {@code lazuli doctor} about the databases of the whole cloud.
 *
 * @param engines of the storage nodes that answer. A cloud without databases does not ask them
 */
public record DatabaseFacts(List<Database> databases, List<Engine> engines) {

    /** Of {@link DiagnosisApi#ASK}. */
    public static final String TOPIC = "databases";

    /**
     * @param id differs from that of an earlier database of the name
     * @param state null if its supervisor did not answer
     * @param archive null if it has none, or if that is not known now
     */
    public record Database(
            String name, String id, String project, int majorVersion, @Omittable State state, @Omittable Archive archive) {}

    /** The troubles of the {@link State} have the causes. */
    public record Archive(boolean fails, boolean failedTest) {}

    /**
     * @param waits whether it does not serve until a copy comes back
     * @param readOnly for lack of room on a disk
     * @param primary the node of the present or last primary
     */
    public record State(boolean serves, boolean waits, boolean readOnly, long epoch, String primary, long failovers,
            int wantedCopies, List<TroubleApi.Trouble> troubles) {}

    /** @param obstacle if the node can run no server: why, and what helps */
    public record Engine(String node, List<Integer> majorVersions, String obstacle) {}
}
