package io.lazuli.host.room;

/** What confines the processes of a {@link ResourceConsumer}. */
public enum SandboxKind {
    /** Bubblewrap, around a program or a build. */
    PROGRAM,
    /** Bubblewrap, around a role host. Its limit of memory grows with its instances. */
    ROLE_HOST,
    /** The container of an image or a build. */
    CONTAINER
}
