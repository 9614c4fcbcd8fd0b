package io.lazuli.cli.events;

import io.lazuli.api.monitor.EventApi.Event;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints and follows the cloud's events. */
@Command(name = "events", description = "Tells what has happened, such as each decision of a scale rule, the oldest first.")
public final class EventsCommand extends CloudCommand {

    private static final int DEFAULT_EVENTS = 50;
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    @Parameters(paramLabel = "NAME[/ROLE]", arity = "0..1",
            description = "Only those of a deployment, of one of its roles, of a node, an account or a database.")
    private String name = "";

    @Option(names = {"-f", "--follow"}, description = "Keep running and print new events.")
    private boolean follow;

    @Option(names = {"-n", "--tail"}, paramLabel = "N", description = "Begin with the last N (default: 50; with --since all).")
    private Integer lastEvents;

    @Option(names = "--since", paramLabel = "TIME", description = "From this time on: 10m, 2h, 2030-01-31 or '2030-01-31 14:00'.")
    private String since;

    @Option(names = "--json", description = "Print JSON; with --follow, one event on each line.")
    private boolean json;

    @Override
    public Integer call() {
        if (lastEvents != null && lastEvents < 0) {
            throw new CliException("-n must be a number of events, 0 or more");
        }
        Predicate<Event> wanted = inTime().and(ofRole());
        EventFeed feed = new EventFeed(admin(), name.replaceFirst("/.*", ""), wanted);
        int max = lastEvents != null ? lastEvents : since == null ? DEFAULT_EVENTS : Integer.MAX_VALUE;
        List<Reply<Event>> events = feed.next(max);
        if (json && !follow) {
            printJson(Map.of("events", events));
            return 0;
        }
        events.forEach(this::print);
        if (events.isEmpty() && max > 0 && !json) {
            console().note("No events" + (name.isEmpty() ? "" : " of '" + name + "'") + (follow ? " so far." : "."));
        }
        if (follow) {
            follow(feed);
        }
        return 0;
    }

    /** Until it is interrupted or refused. An outage of any length is told once, and loses nothing that the cloud still keeps. */
    private void follow(EventFeed feed) {
        boolean answers = true;
        while (true) {
            LockSupport.parkNanos(POLL_NANOS);
            Processes.pause();
            try {
                List<Reply<Event>> events = feed.next(Integer.MAX_VALUE);
                if (!answers) {
                    console().note("lazuli: the cloud answers again");
                }
                answers = true;
                events.forEach(this::print);
            } catch (AdminException | CliException e) {
                if (e instanceof AdminException refusal && refusal.status() < HttpURLConnection.HTTP_INTERNAL_ERROR
                        && refusal.status() != TOO_MANY_REQUESTS) {
                    throw e;
                }
                if (answers) {
                    console().note("lazuli: still trying: " + e.getMessage());
                }
                answers = false;
            }
        }
    }

    private Predicate<Event> inTime() {
        Instant first = since == null ? Instant.MIN : DurationText.parse(since).map(Instant.now()::minus)
                .orElseGet(() -> TimeText.earliestOf("--since", since, ZoneId.systemDefault()));
        return event -> !Instant.ofEpochMilli(event.atMillis()).isBefore(first);
    }

    /** The subject of an event is the deployment, and its message names the role. */
    private Predicate<Event> ofRole() {
        if (!name.contains("/")) {
            return event -> true;
        }
        if (!name.matches("[^/]+/[^/]+")) {
            throw new CliException("'" + name + "' is neither NAME nor NAME/ROLE");
        }
        Pattern named = Pattern.compile(" " + Pattern.quote(name) + "(?![\\w-])");
        return event -> named.matcher(event.message()).find();
    }

    private void print(Reply<Event> reply) {
        if (json) {
            printJsonLine(reply);
            return;
        }
        Event event = reply.value();
        String about = event.kind().equals("warning") && !event.subject().isEmpty() ? event.subject() + ": " : "";
        String line = Console.plain("%s  %-7s  %s".formatted(
                TIME.format(Instant.ofEpochMilli(event.atMillis()).atZone(ZoneId.systemDefault())), event.severity(),
                about + event.message())).replace('\n', ' ');
        console().print(event.severity().equals("error") ? console().red(line) : line);
    }
}
