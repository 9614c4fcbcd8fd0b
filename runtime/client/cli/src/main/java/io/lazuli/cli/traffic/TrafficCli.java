package io.lazuli.cli.traffic;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import java.util.List;

/** Maintenance, staged shares and the check of visitors in the command line. */
public final class TrafficCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(TrafficCommand.class, MaintenanceCommand.class);
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new MaintenanceRules(), new VisitorRules());
    }
}
