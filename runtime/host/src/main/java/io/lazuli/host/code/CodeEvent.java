package io.lazuli.host.code;


/** What an instance's supervisor hears of the code of one run, wherever it runs. */
public sealed interface CodeEvent {

    long run();

    /** The code has a process. */
    record Placed(long run, long pid) implements CodeEvent {}

    record Ready(long run) implements CodeEvent {}

    /** It has given no heartbeat for as long as its role allows. */
    record Hung(long run) implements CodeEvent {}

    /** Its role host has missed a sign of life, or has given one again. */
    record HostSilent(long run, boolean silent) implements CodeEvent {}

    /** @param error why, one line; empty if it was asked to stop */
    record Ended(long run, String error) implements CodeEvent {}
}
