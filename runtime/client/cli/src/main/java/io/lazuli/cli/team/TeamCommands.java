package io.lazuli.cli.team;

import java.util.List;

/** The commands for projects, tokens and grants. */
public final class TeamCommands {

    public static final List<Class<?>> ALL =
            List.of(ProjectCommand.class, TokenCommand.class, GrantCommand.class, WhoamiCommand.class);

    private TeamCommands() {}
}
