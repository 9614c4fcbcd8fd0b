package io.lazuli.storage.workflow.hub;

/** All that the actor of a hub is told. */
public sealed interface HubCommand permits HubRequest, HubCommand.Stop, Hub.Internal {

    /** From sharding. The hub answers what it has decided, and ends. */
    enum Stop implements HubCommand { STOP }
}
