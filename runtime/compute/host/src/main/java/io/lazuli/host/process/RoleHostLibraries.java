package io.lazuli.host.process;

import java.net.URL;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells which of the node's libraries a role host has if its role shares the actor system. */
public final class RoleHostLibraries {

    /** Who has a class. The node has all that a role host has. */
    public enum Presence { NOWHERE, IN_NODE, IN_ROLE_HOST }

    private final Set<String> jarNames = RoleHostCommandLine.commonJars()
            .map(jar -> jar.getFileName().toString()).collect(Collectors.toUnmodifiableSet());

    /** Without their directories. */
    public Set<String> jarNames() {
        return jarNames;
    }

    /** Looks for the path of a class file, and loads nothing. It blocks. */
    public Presence find(String classFile) {
        URL found = RoleHostLibraries.class.getClassLoader().getResource(classFile);
        if (found == null) {
            return Presence.NOWHERE;
        }
        return jarNames.stream().anyMatch(jar -> found.getPath().contains("/" + jar + "!/")) ? Presence.IN_ROLE_HOST
                : Presence.IN_NODE;
    }
}
