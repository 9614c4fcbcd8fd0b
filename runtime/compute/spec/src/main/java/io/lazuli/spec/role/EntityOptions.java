package io.lazuli.spec.role;

import java.util.List;

/**
 * What {@code service.conf} says about the entities of a role.
 *
 * @param httpCommands the simple names of the commands that anybody may send through the gateway
 * @param stateCommand whose answer shows an entity's state; empty if there is none
 * @param idleTimeoutMillis after its last command a key is put to sleep
 * @param maxLive keys of one instance, beyond which the least recently used are put to sleep
 * @param pipelined whether a behavior goes on while its earlier events are being stored
 */
public record EntityOptions(
        List<String> httpCommands, String stateCommand, long idleTimeoutMillis, int maxLive, boolean pipelined) {

    public static final EntityOptions DEFAULT = new EntityOptions(List.of(), "", 120_000, 5_000, false);
    public static final int MAX_LIVE = 200_000;

    public EntityOptions {
        httpCommands = List.copyOf(httpCommands);
    }
}
