package io.lazuli.cli.identity;

import java.util.List;

/** The commands for users, devices, groups, clients, outside providers and the issuer. */
public final class IdentityCommands {

    public static final List<Class<?>> ALL = List.of(UserCommand.class, DeviceCommand.class, GroupCommand.class,
            ClientCommand.class, ProviderCommand.class, IssuerCommand.class);

    private IdentityCommands() {}
}
