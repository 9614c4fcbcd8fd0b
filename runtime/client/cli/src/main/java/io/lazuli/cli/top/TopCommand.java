package io.lazuli.cli.top;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lazuli top}. Rates are differences between two readings of the nodes' metrics. */
@Command(name = "top", description = {
    "Shows the nodes' load, request rates, and the busiest accounts, queues and roles.",
    "On a terminal it goes on until Ctrl-C. Elsewhere it prints one frame."})
public final class TopCommand extends CloudCommand {

    private static final double MIN_INTERVAL_SECONDS = 0.1;
    private static final double MAX_INTERVAL_SECONDS = 3_600;
    private static final int DEFAULT_LINES = 24;
    /** A scrape waits 5 s for the parts of its node. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(8);
    private static final String CSI = (char) 0x1B + "[";
    /** The terminal's second screen, on which long lines are cut. */
    private static final String ENTER_SCREEN = CSI + "?1049h" + CSI + "?7l";
    private static final String LEAVE_SCREEN = CSI + "?7h" + CSI + "?1049l";

    @Option(names = "--interval", paramLabel = "SECONDS", defaultValue = "2", converter = NumberOptions.FractionalSeconds.class,
            description = "Time between two readings (default: ${DEFAULT-VALUE}).")
    private double intervalSeconds;

    @Option(names = "--rows", paramLabel = "N", defaultValue = "5",
            description = "Number of accounts, queues and roles to show (default: ${DEFAULT-VALUE}).")
    private int rows;

    @Option(names = "--once", description = "Print one frame, also on a terminal.")
    private boolean once;

    @Option(names = "--json", description = "Print one frame as JSON, with all rows.")
    private boolean json;

    private boolean left;

    @Override
    public Integer call() throws InterruptedException {
        if (!(intervalSeconds >= MIN_INTERVAL_SECONDS && intervalSeconds <= MAX_INTERVAL_SECONDS) || rows < 1) {
            throw new CliException("--interval must be 0.1 to 3600 seconds, and --rows at least 1");
        }
        AdminClient admin = admin().impatient(ANSWER_TIMEOUT);
        Reading first = Reading.take(admin);
        if (console().isTerminal() && !once && !json) {
            follow(admin, first);
        }
        Frame frame = Frame.between(first, next(admin));
        if (json) {
            printJson(frame);
        } else {
            console().print(FrameText.of(frame, rows));
        }
        return 0;
    }

    private Reading next(AdminClient admin) throws InterruptedException {
        Thread.sleep(Math.round(intervalSeconds * 1_000));
        return Reading.take(admin);
    }

    /** Never returns. A cloud that stops answering is waited for. */
    private void follow(AdminClient admin, Reading first) throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::leave, "leave-screen"));
        console().printRaw(ENTER_SCREEN);
        try {
            draw("Measuring.");
            Reading before = first;
            while (true) {
                try {
                    Reading now = next(admin);
                    draw(fitting(Frame.between(before, now)));
                    before = now;
                } catch (AdminException | CliException e) {
                    draw(Console.plain("The cloud does not answer; trying again.\n" + e.getMessage()));
                }
            }
        } finally {
            leave();
        }
    }

    /** With fewer rows in each table if the terminal is too low for all. */
    private String fitting(Frame frame) {
        int shown = Math.min(rows, lines());
        while (shown > 1 && FrameText.of(frame, shown).lines().count() >= lines()) {
            shown--;
        }
        return FrameText.of(frame, shown);
    }

    private static int lines() {
        return Math.max(2, Integer.getInteger("lazuli.lines", DEFAULT_LINES));
    }

    private synchronized void draw(String text) {
        String time = LocalTime.now(ZoneId.systemDefault()).format(DateTimeFormatter.ofPattern("HH:mm:ss"));
        String title = console().dim(time + "  "
                + options().context().map(context -> "context " + context.name() + "  ").orElse("")
                + "Ctrl-C ends");
        if (!left) {
            console().printRaw((title + "\n" + text).lines().limit(lines())
                    .collect(Collectors.joining("\n" + CSI + "2K", CSI + "H" + CSI + "2K", CSI + "J")));
        }
    }

    private synchronized void leave() {
        if (!left) {
            left = true;
            console().printRaw(LEAVE_SCREEN);
        }
    }
}
