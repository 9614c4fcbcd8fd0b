package io.lazuli.systemtest.services;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.kernel.FormatLevel;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command line's half of the {@link ToyService}. */
final class ToyCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(MottoCommand.class);
    }

    @Override
    public List<StatusColumn> statusColumns() {
        return List.of(new StatusColumn("MOTTOS", ToyService.PORT));
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new MottoRules("mottos"));
    }

    @Command(name = "motto", description = "Sets the motto of an account.")
    static final class MottoCommand extends CloudCommand {

        @Parameters(index = "0", paramLabel = "ACCOUNT")
        private String account;

        @Parameters(index = "1", paramLabel = "TEXT")
        private String text;

        @Override
        public Integer call() {
            admin().call(ToyService.SET, new ToyService.Change(account, text));
            return 0;
        }
    }

    static class MottoRules extends ServiceCheck<Long> {

        MottoRules(String checkName) {
            super(new Check(checkName), FormatLevel.FIRST);
        }

        @Override
        public Long gather(CloudProbe cloud) {
            return cloud.nodes().stream().filter(node -> node.endpoints().containsKey(ToyService.PORT.name())).count();
        }

        @Override
        public void judge(Long servingNodes, Diagnosis diagnosis) {
            diagnosis.checked(check(), Words.count(servingNodes, "node"));
            if (servingNodes == 1) {
                diagnosis.add(Finding.Severity.NOTE, check(), "", "one node serves mottos", "they fail with it", "add a node");
            }
        }
    }
}
