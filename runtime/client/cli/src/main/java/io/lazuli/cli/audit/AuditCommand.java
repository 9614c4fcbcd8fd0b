package io.lazuli.cli.audit;

import io.lazuli.api.ApiJson;
import io.lazuli.api.audit.AuditApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.DurationText;
import io.lazuli.cli.terminal.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Searches the audit log. */
@Command(name = "audit", description = "Shows changes, readings of keys and secrets, and refusals, the newest first.")
public final class AuditCommand extends CloudCommand {

    /** A table and JSON are held in memory. CSV is printed page by page. */
    private static final int MAX_HELD_ENTRIES = 100_000;

    /** For programs. */
    static final class Format {

        @Option(names = "--json", description = "Print JSON.")
        boolean json;

        @Option(names = "--csv", description = "Print CSV.")
        boolean csv;
    }

    @Option(names = "--since", paramLabel = "TIME", description = "From this time on: 2h, 7d, 2030-01-31 or '2030-01-31 14:00'.")
    private String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Up to this time. A date means its end.")
    private String until;

    @Option(names = "--who", paramLabel = "PRINCIPAL", description = "Only requests of admin, of user/NAME, or of a token.")
    private String who;

    @Option(names = "--resource", paramLabel = "RESOURCE",
            description = "Only deployment/NAME, account/NAME, database/NAME, project/NAME or cloud.")
    private String resource;

    @Option(names = "--kind", paramLabel = "KIND", description = "Only change, disclosure, refusal, data or gap.")
    private String kind;

    @Option(names = "--outcome", paramLabel = "OUTCOME", description = "Only ok, failed or refused.")
    private String outcome;

    @Option(names = "--limit", paramLabel = "N", description = "At most so many entries (default: 100); 0 for all.")
    private int limit = 100;

    @Option(names = "--marker", paramLabel = "MARKER", description = "Go on where an earlier call has ended.")
    private String marker;

    @ArgGroup
    private Format format = new Format();

    @Override
    public Integer call() {
        if (limit < 0) {
            throw new CliException("--limit must be 0 or more, not " + limit);
        }
        List<AuditApi.Entry> held = new ArrayList<>();
        String next = format.csv ? read(limit == 0 ? Long.MAX_VALUE : limit, csvPrinter())
                : read(limit == 0 ? MAX_HELD_ENTRIES : Math.min(limit, MAX_HELD_ENTRIES), held::addAll);
        if (format.json) {
            printJson(ApiJson.read(ApiJson.write(new AuditApi.Entries(held, next)), Object.class));
            return 0;
        }
        if (!format.csv) {
            console().print(AuditTexts.table(held, ZoneId.systemDefault()));
        }
        if (next != null) {
            console().note("There may be older entries. Raise --limit, or add --marker " + next);
        }
        return 0;
    }

    /** The header comes with the first page, so that a refusal prints nothing. */
    private Consumer<List<AuditApi.Entry>> csvPrinter() {
        StringBuilder header = new StringBuilder(AuditTexts.csvHeader());
        return page -> {
            console().printRaw(header + AuditTexts.csv(page));
            header.setLength(0);
        };
    }

    /** Returns the marker of the rest, or null. */
    private String read(long max, Consumer<List<AuditApi.Entry>> pages) {
        Instant now = Instant.now();
        Long sinceMillis = since == null ? null : millis(ago(since, now)
                .orElseGet(() -> TimeText.earliestOf("--since", since, ZoneId.systemDefault())));
        Long untilMillis = until == null ? null : millis(ago(until, now)
                .orElseGet(() -> TimeText.latestOf("--until", until, ZoneId.systemDefault()))) + 1;
        String principal = who == null || who.isEmpty() || who.equals("admin") || who.contains("/") ? who : "token/" + who;
        AuditApi.Kind wantedKind = choice("--kind", kind, AuditApi.Kind.values());
        AuditApi.Outcome wantedOutcome = choice("--outcome", outcome, AuditApi.Outcome.values());
        AdminClient admin = admin();
        String next = marker;
        long left = max;
        do {
            AuditApi.Entries page = admin.call(AuditApi.LIST, new AuditApi.ListEntries(sinceMillis, untilMillis, principal,
                    resource, wantedKind, wantedOutcome, next, (int) Math.min(left, AuditApi.MAX_RESULTS)));
            pages.accept(page.entries());
            left -= page.entries().size();
            next = page.nextMarker();
        } while (next != null && left > 0);
        return next;
    }

    private static Optional<Instant> ago(String text, Instant now) {
        return DurationText.parse(text).map(now::minus);
    }

    private static long millis(Instant time) {
        return time.isBefore(Instant.EPOCH) ? 0 : time.toEpochMilli();
    }

    private static <E extends Enum<E>> E choice(String option, String textOrNull, E[] all) {
        if (textOrNull == null) {
            return null;
        }
        return Stream.of(all).filter(one -> one.name().equalsIgnoreCase(textOrNull)).findFirst().orElseThrow(() ->
                new CliException(option + " must be one of " + String.join(", ", Stream.of(all).map(ApiJson::word).toList())
                        + ", not '" + textOrNull + "'"));
    }
}
