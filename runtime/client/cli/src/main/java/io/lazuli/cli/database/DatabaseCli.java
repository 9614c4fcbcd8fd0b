package io.lazuli.cli.database;

import io.lazuli.api.monitor.TroubleApi;
import io.lazuli.api.monitor.TroubleApi.Trouble;
import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;

/** SQL databases and their reports in the command line. */
public final class DatabaseCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(DatabaseCommand.class, ReportCommand.class);
    }

    @Override
    public boolean isStatusWarning(Trouble trouble) {
        return TroubleApi.Kind.DATABASE.isOf(trouble);
    }

    @Override
    public List<String> upLines(NodeConf firstNode) {
        return List.of("SQL databases: port " + firstNode.following(PortTable.DATABASE).advertisedNumber()
                + "; 'lazuli database create NAME' makes one");
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new DatabaseRules());
    }
}
