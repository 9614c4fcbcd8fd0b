package io.lazuli.cli.settings;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import java.util.List;
import java.util.Set;

/** The cloud's settings in the command line. */
public final class SettingsCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(SettingsCommand.class);
    }

    @Override
    public Set<String> wholeCloudCommands() {
        return Set.of("cloud");
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new SettingsRules());
    }
}
