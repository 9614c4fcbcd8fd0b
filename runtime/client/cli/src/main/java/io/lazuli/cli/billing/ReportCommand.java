package io.lazuli.cli.billing;

import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.report.Report;
import java.util.function.Function;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** What {@code usage} and {@code bill} share. */
abstract class ReportCommand extends CloudCommand {

    static final class Format {
        @Option(names = "--json", description = "Print JSON.")
        boolean json;

        @Option(names = "--csv", description = "Print CSV.")
        boolean csv;

        @Option(names = "--html", description = "Print a page for the browser and the printer.")
        boolean html;
    }

    @Option(names = "--month", paramLabel = "YYYY-MM", description = "The month in UTC (default: the open one).")
    String month;

    @Option(names = "--for", paramLabel = "SCOPE",
            description = "Only account/NAME, deployment/NAME, database/NAME, project/NAME or those with KEY=VALUE.")
    String scope;

    @Option(names = "--by", paramLabel = "KEY", description = "Split by the values of this tag.")
    String by;

    @Option(names = "--by-project", description = "Split by project.")
    Boolean byProject;

    @ArgGroup
    private Format format = new Format();

    final <R> int report(Reply<R> answer, Function<R, Report> layout) {
        if (format.json) {
            printJson(answer);
        } else if (format.csv) {
            console().printRaw(layout.apply(answer.value()).csv());
        } else {
            console().print(format.html ? layout.apply(answer.value()).html() : layout.apply(answer.value()).table());
        }
        return 0;
    }
}
