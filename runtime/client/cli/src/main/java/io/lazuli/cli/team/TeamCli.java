package io.lazuli.cli.team;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import java.util.List;

/** Projects, tokens and grants in the command line. */
public final class TeamCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(ProjectCommand.class, NetworkCommand.class, WildcardCommand.class, TokenCommand.class, GrantCommand.class,
                WhoamiCommand.class);
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new AccessRules(), new NetworkRules(), new ImageNodeRules(), new SandboxRules());
    }
}
