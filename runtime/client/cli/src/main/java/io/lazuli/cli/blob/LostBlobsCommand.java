package io.lazuli.cli.blob;

import io.lazuli.api.storage.LostBlobApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints each page as it comes, so that a list of millions needs no memory. */
@Command(name = "lost", description = {
    "Lists the blobs of all accounts whose bytes are gone or unreachable.",
    "Exits with 4 if bytes are gone, and with 3 if they are unreachable or the search is incomplete."})
final class LostBlobsCommand extends CloudCommand {

    /** A page may wait for nodes that hang. The server ends a request earlier. */
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(40);
    private static final String LINE = "%-11s  %-16s  %s";
    /** What a terminal would obey or hide, and the escape character itself. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}\\\\]");

    record Summary(long checkedBlobs, long goneBlobs, long unreachableBlobs, Set<String> away, boolean complete) {}

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    private final Set<String> away = new TreeSet<>();
    private long checkedBlobs;
    private long goneBlobs;
    private long unreachableBlobs;
    private boolean complete = true;
    private boolean hasPacks;

    @Override
    public Integer call() {
        AdminClient admin = adminOfCloud().impatient(PAGE_TIMEOUT);
        LostBlobApi.LostBlobs page = firstPage(admin);
        if (json) {
            console().print("{\"blobs\":[");
        }
        printPage(page);
        while (page.nextMarker() != null) {
            if (console().hasLostOutput()) {
                throw new CliException("the list cannot be written");
            }
            console().progress("checked " + Words.count(checkedBlobs, "blob"));
            page = pageAt(admin, page.nextMarker());
            printPage(page);
        }
        if (json) {
            console().printRaw("],\"summary\":");
            printJsonLine(new Summary(checkedBlobs, goneBlobs, unreachableBlobs, away, complete));
            console().print("}");
        } else {
            printAdvice();
        }
        if (goneBlobs > 0) {
            return Finding.Severity.FAILURE.exitCode();
        }
        return unreachableBlobs > 0 || !complete ? Finding.Severity.WARNING.exitCode() : 0;
    }

    /** Waits for a cloud that is busy, but not for one that does not run. */
    private static LostBlobApi.LostBlobs firstPage(AdminClient admin) {
        try {
            return admin.call(LostBlobApi.SEARCH, new LostBlobApi.SearchLostBlobs(null));
        } catch (AdminException e) {
            if (e.status() == HttpURLConnection.HTTP_UNAVAILABLE) {
                return pageAt(admin, null);
            }
            throw ServiceCall.explained(e, "search for lost blobs");
        }
    }

    private static LostBlobApi.LostBlobs pageAt(AdminClient admin, String marker) {
        return Patience.patiently(() -> admin.call(LostBlobApi.SEARCH, new LostBlobApi.SearchLostBlobs(marker)));
    }

    private void printPage(LostBlobApi.LostBlobs page) {
        checkedBlobs += page.checkedBlobs();
        away.addAll(page.away());
        complete &= page.unread().isEmpty();
        page.unread().forEach(name -> console().note("lazuli: warning: rows of the container " + name + " cannot be read"));
        for (LostBlobApi.AffectedBlob blob : page.blobs()) {
            printBlob(blob, goneBlobs + unreachableBlobs == 0);
            if (blob.state().equals(LostBlobApi.GONE)) {
                goneBlobs++;
                hasPacks |= blob.account().equals("lazuli-system") && blob.container().startsWith("volume-");
            } else {
                unreachableBlobs++;
            }
        }
    }

    private void printBlob(LostBlobApi.AffectedBlob blob, boolean first) {
        if (json) {
            console().printRaw(first ? " " : ",");
            printJsonLine(blob);
            return;
        }
        if (first) {
            console().print(LINE.formatted("BYTES", "OF", "BLOB"));
        }
        String line = LINE.formatted(
                blob.state(), String.join(",", blob.parts()), blob.account() + "/" + blob.container() + "/" + blob.name());
        console().print(UNPRINTABLE.matcher(line).replaceAll(found -> "\\\\u{%X}".formatted(found.group().codePointAt(0))));
    }

    private void printAdvice() {
        String checked = "Checked " + Words.count(checkedBlobs, "blob") + ".";
        console().print(goneBlobs + unreachableBlobs > 0 ? "\n" + checked : checked + (complete ? " No bytes are lost." : ""));
        if (unreachableBlobs > 0) {
            console().print("Bytes of " + Words.count(unreachableBlobs, "blob") + " are unreachable."
                    + " Before you delete anything, bring back " + Console.plain(String.join(", ", away)) + ".");
        }
        if (goneBlobs > 0) {
            console().print("Bytes of " + Words.count(goneBlobs, "blob")
                    + " are gone. A node that returns with its old disk brings them back."
                    + "\nOtherwise restore the blobs from a backup, upload them again, or delete them."
                    + " See the page \"Lost blobs\" of the manual.");
        }
        if (hasPacks) {
            console().print("Blobs in lazuli-system/volume-ID hold snapshots of volumes. The directories on the nodes are not"
                    + " affected. The same page says how to mend the snapshots.");
        }
        if (!complete) {
            console().print("The search is incomplete, because some rows cannot be read. See 'lazuli status', then repeat it.");
        }
    }
}
