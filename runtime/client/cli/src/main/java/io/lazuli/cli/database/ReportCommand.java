package io.lazuli.cli.database;

import io.lazuli.api.Name;
import io.lazuli.api.database.ReportApi;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.DurationText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lazuli report}. */
@Command(name = "report", description = "Saves, runs and schedules queries of a database.", mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND", subcommands = {
            SaveReport.class, RunReport.class, ReportCommand.ListReports.class, ReportCommand.Show.class,
            ReportCommand.Remove.class, ReportCommand.SetSchedule.class, ReportCommand.Unschedule.class,
            ReportCommand.Pages.class})
public final class ReportCommand {

    @Command(name = "list", description = "Lists the reports and pages that you may run.")
    static final class ListReports extends ServiceCall {

        @Parameters(arity = "0..1", paramLabel = "DATABASE", description = "Only those of this database.")
        private String database;

        ListReports() {
            super(OneReport.SUBJECT);
        }

        @Override
        protected void run() {
            print(admin().ask(ReportApi.LIST, new ReportApi.Search(database, null)), json, ReportText::of);
        }
    }

    @Command(name = "show", description = "Shows a report with its SQL, and how its schedule fares.")
    static final class Show extends OneReport {

        @Override
        protected void run() {
            print(ask(ReportApi.SHOW, report()), json, ReportText::of);
        }
    }

    @Destroys
    @Command(name = "rm", description = "Removes a report with its schedule, and takes it off its pages.")
    static final class Remove extends OneReport {

        @Override
        protected void run() {
            print(ask(ReportApi.DELETE, report()), json, done -> "Removed the report " + name() + ".");
        }
    }

    @Command(name = "schedule", description = {
        "Writes a report as NAME/DATE.csv and NAME/latest.csv into a container, now and at each due time.",
        "It replaces the schedule that the report has, and makes the container if that is missing."})
    static final class SetSchedule extends OneReport {

        @Parameters(index = "2", paramLabel = "CRON", description = "Such as '0 6 * * mon-fri' or @daily.")
        private String cron;

        @Option(names = "--to", required = true, paramLabel = "ACCOUNT/CONTAINER[/FOLDER]",
                description = "Where it is written. The folder is by default the name of the report.")
        private String place;

        @Option(names = "--time-zone", paramLabel = "ZONE", description = "Such as Europe/Berlin (default: UTC).")
        private String timeZone = "";

        @Option(names = "--param", paramLabel = "NAME=VALUE", description = VALUE_HELP)
        private Map<String, String> values = new LinkedHashMap<>();

        @Override
        protected void run() {
            String[] parts = place.split("/", 3);
            if (parts.length < 2) {
                throw misuse("--to needs an account and a container, as in shop/exports");
            }
            ReportApi.Plan plan =
                    new ReportApi.Plan(cron, timeZone, parts[0], parts[1], parts.length == 3 ? parts[2] : "", values);
            print(ask(ReportApi.SCHEDULE, new ReportApi.SetSchedule(database(), name(), plan)), json, ReportText::scheduled);
        }
    }

    @Destroys
    @Command(name = "unschedule", description = "Ends the schedule of a report. Its blobs stay.")
    static final class Unschedule extends OneReport {

        @Override
        protected void run() {
            print(ask(ReportApi.UNSCHEDULE, report()), json, done -> "The report " + name() + " has no schedule now.");
        }
    }

    @Command(name = "page", description = "Puts reports together on a page of the console.", mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND", subcommands = {SavePage.class, RemovePage.class})
    static final class Pages {}

    @Command(name = "save", description = "Saves a page, or replaces the one of that name.")
    static final class SavePage extends OneReport {

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "REPORT", description = "In the order in which they are shown.")
        private List<String> reports;

        @Option(names = "--refresh", paramLabel = "TIME",
                description = "How often it runs its reports again, such as 30s; 0 for never (default: 1m).")
        private String refresh = "1m";

        @Override
        protected void run() {
            int seconds = Math.clamp(DurationText.of("--refresh", refresh).toSeconds(), -1, Integer.MAX_VALUE);
            List<String> names = reports.stream().map(report -> DatabaseClient.checked(Name.REPORT, report)).toList();
            ReportApi.Layout layout = new ReportApi.Layout(names, seconds);
            print(ask(ReportApi.SAVE_PAGE, new ReportApi.SavePage(database(), name(), layout)), json,
                    page -> "Saved the page " + name() + ". The console shows it.");
        }
    }

    @Destroys
    @Command(name = "rm", description = "Removes a page. Its reports stay.")
    static final class RemovePage extends OneReport {

        @Override
        protected void run() {
            print(ask(ReportApi.DELETE_PAGE, new ReportApi.OfPage(database(), name())), json,
                    done -> "Removed the page " + name() + ".");
        }
    }
}
