package io.lazuli.cli.account;

import io.lazuli.api.meter.QuotaApi;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import io.lazuli.cli.terminal.Unambiguous;
import io.lazuli.kernel.config.Numbers;
import java.util.function.ToLongFunction;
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
        Long maxBytes = limit(bytes, QuotaCommand::parseBytes);
        Long maxRate = limit(transactions, QuotaCommand::parseRate);
        print(maxBytes == null && maxRate == null ? admin().ask(QuotaApi.SHOW, ofAccount())
                : admin().ask(QuotaApi.SET, new QuotaApi.SetQuota(account(), maxBytes, maxRate)), json, QuotaCommand::table);
        return 0;
    }

    /** Null if the option is not given. */
    private static Long limit(String option, ToLongFunction<String> parser) {
        return option == null ? null : Long.valueOf(option.equalsIgnoreCase(NONE) ? 0 : parser.applyAsLong(option));
    }

    private static String table(QuotaApi.Quota quota) {
        long rate = quota.transactionsPerSecond();
        return new Table("QUOTA", "LIMIT", "USED")
                .row("bytes", quota.bytes() == 0 ? NONE : ByteCount.of(quota.bytes()), ByteCount.of(quota.storedBytes()))
                .row("transactions", rate == 0 ? NONE : rate + "/s", "-").toString();
    }

    static long parseBytes(String text) {
        return ByteCount.parse(text).orElseThrow(() ->
                new CliException("--bytes must be a size from 1B to 8000PiB, such as 500GB, or 'none'; not '" + text + "'"));
    }

    private static long parseRate(String text) {
        long rate = Unambiguous.read(() -> Numbers.whole(text.replaceFirst("/s$", ""))).orElse(0);
        if (rate < 1 || rate > 999_999_999) {
            throw new CliException("--transactions must be a whole number from 1 to 999999999, or 'none'; not '" + text + "'");
        }
        return rate;
    }
}
