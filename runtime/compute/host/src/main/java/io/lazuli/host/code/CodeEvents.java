package io.lazuli.host.code;

/** What is heard of one run of an instance's code; called from any thread. */
public interface CodeEvents {

    void ready();

    /** A part of it has failed, and the rest goes on. */
    void problem(String error);

    /** The keys of an entity role that block their threads have changed. @param keys a short list, empty if none does */
    void blocked(String keys);

    /** It has given no heartbeat for as long as its role allows. */
    void hung();

    /**
     * The code has ended, or is given up; called once, last.
     *
     * @param error why, one line; empty if it was asked to stop
     * @param givenUp whether it may run on: only the end of its process is sure to end it
     * @param exitCode see {@link CodeEvent.Ended}
     */
    void ended(String error, boolean givenUp, int exitCode);
}
