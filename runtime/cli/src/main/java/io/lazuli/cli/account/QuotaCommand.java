package io.lazuli.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "quota", description = {
    "Shows an account's quotas and what it stores, or changes the quotas.", "Requests beyond a quota get 503 ServerBusy."})
final class QuotaCommand extends AccountCommand.OneAccount {

    private static final String NONE = "none";

    @Option(names = "--bytes", paramLabel = "SIZE|none", description = "The most that it may store, such as 500GB or 1.5TiB.")
    private String bytes;

    @Option(names = "--transactions", paramLabel = "N|none", description = "The most requests per second, on all nodes together.")
    private String transactions;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        List<String> changes = new ArrayList<>();
        if (bytes != null) {
            changes.add("bytes=" + (bytes.equalsIgnoreCase(NONE) ? 0 : parseBytes(bytes)));
        }
        if (transactions != null) {
            changes.add("transactionsPerSecond=" + (transactions.equalsIgnoreCase(NONE) ? 0 : parseRate(transactions)));
        }
        String path = AccountCommand.path(account()) + "/quota";
        JsonNode quota = changes.isEmpty() ? admin().get(path) : admin().put(path + "?" + String.join("&", changes));
        if (json) {
            printJson(quota);
            return 0;
        }
        double maxBytes = quota.path("bytes").asDouble();
        long rate = quota.path("transactionsPerSecond").asLong();
        Table table = new Table("QUOTA", "LIMIT", "USED");
        table.row("bytes", maxBytes == 0 ? NONE : ByteCount.of(maxBytes), ByteCount.of(quota.path("storedBytes").asDouble()));
        table.row("transactions", rate == 0 ? NONE : rate + "/s", "-");
        console().print(table.toString());
        return 0;
    }

    static long parseBytes(String text) {
        return ByteCount.parse(text).orElseThrow(() ->
                new CliException("--bytes must be a size from 1B to 8000PiB, such as 500GB, or 'none'; not '" + text + "'"));
    }

    private static long parseRate(String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw new CliException("--transactions must be a whole number from 1 to 999999999, or 'none'; not '" + text + "'");
        }
        return Long.parseLong(text);
    }
}
