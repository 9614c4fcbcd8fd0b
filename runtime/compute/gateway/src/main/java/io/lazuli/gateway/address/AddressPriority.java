package io.lazuli.gateway.address;

/** The priority in VRRP with which a node asks for the virtual address. The highest gets it. Pure. */
final class AddressPriority {

    /** The node gives the address up, also if no other takes it. */
    static final int NONE = 0;

    private static final int LOWEST = 10;
    private static final int RANKS = 15;
    /** It outweighs every rank, so the address never moves between equal nodes. */
    private static final int HOLDER_BONUS = 2 * RANKS;
    /** It outweighs the bonus and every rank together. */
    private static final int FITNESS_STEP = 3 * RANKS;

    /** From the worst to the best. A node that is not ready, such as a drained one, still serves. */
    enum Fitness {
        STOPPING, UNREADY_IN_MINORITY, READY_IN_MINORITY, UNREADY, READY;

        static Fitness of(boolean stopping, boolean ready, boolean majority) {
            if (stopping) {
                return STOPPING;
            }
            return majority ? (ready ? READY : UNREADY) : (ready ? READY_IN_MINORITY : UNREADY_IN_MINORITY);
        }
    }

    private AddressPriority() {}

    /**
     * Returns 10 to 234.
     *
     * @param position of the node among the edge nodes, which keeps two of them from taking the address at the same moment
     */
    static int of(Fitness fitness, boolean holds, int position) {
        int step = switch (fitness) {
            case STOPPING -> 0;
            case UNREADY_IN_MINORITY -> 1;
            case READY_IN_MINORITY -> 2;
            case UNREADY -> 3;
            case READY -> 4;
        };
        return LOWEST + step * FITNESS_STEP + (holds ? HOLDER_BONUS : 0) + RANKS - 1 - position % RANKS;
    }
}
