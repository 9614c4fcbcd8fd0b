package io.lazuli.cli.billing;

import io.lazuli.cli.admin.Reply;
import io.lazuli.api.meter.BillingApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.kernel.config.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "prices", description = "Prints the price sheet, or changes prices from a date on.",
        subcommands = {PricesCommand.SetSheet.class, PricesCommand.RemoveSheet.class})
public final class PricesCommand extends CloudCommand {

    @Option(names = "--on", paramLabel = "YYYY-MM-DD", description = "The sheet of that day (default: today).")
    private String day;

    @Option(names = "--json", description = "Print all versions as JSON.")
    private boolean json;

    @Override
    public Integer call() {
        Reply<BillingApi.Prices> reply = admin().ask(BillingApi.PRICES, new BillingApi.ShowPrices(day));
        print(reply, json, prices -> Console.plain(prices.sheets().getOrDefault(prices.from(), "")).stripTrailing());
        if (!json) {
            console().note(versions(reply.value()));
        }
        return 0;
    }

    private static String versions(BillingApi.Prices prices) {
        return "Versions: the default" + prices.sheets().keySet().stream().skip(1)
                .map(version -> ", from " + version).collect(Collectors.joining()) + ".";
    }

    @Command(name = "set", description = "Adds a price sheet, or replaces the one of the same date.")
    static final class SetSheet extends CloudCommand {
        /** More than the cloud accepts, which then names its limit. */
        private static final int MAX_READ_BYTES = 64 << 10;

        @Parameters(paramLabel = "FILE", description = "The sheet; 'lazuli prices' prints one to begin with.")
        private Path file;

        @Option(names = "--from", paramLabel = "YYYY-MM-DD",
                description = "Its first day in UTC, in the open month or later (default: today).")
        private String from;

        @Override
        public Integer call() {
            BillingApi.Prices prices =
                    admin().call(BillingApi.SET_PRICES, new BillingApi.SetPrices(from, new BillingApi.Sheet(read())));
            console().print("The prices apply from " + prices.from() + ". " + versions(prices));
            return 0;
        }

        private String read() {
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_READ_BYTES);
                if (InputText.decode(bytes, TextEncoding.of(bytes)).isEmpty()) {
                    throw new CliException(file + " is not text in " + TextEncoding.of(bytes) + "; save it as UTF-8");
                }
                return TextEncoding.decode(bytes);
            } catch (IOException e) {
                throw new CliException(file + " does not exist or cannot be read");
            }
        }
    }

    @Destroys
    @Command(name = "rm", description = "Removes a price sheet that begins in the open month or later.")
    static final class RemoveSheet extends CloudCommand {
        @Parameters(paramLabel = "YYYY-MM-DD", description = "Its first day.")
        private String from;

        @Override
        public Integer call() {
            console().print(versions(admin().call(BillingApi.REMOVE_PRICES, new BillingApi.RemovePrices(from))));
            return 0;
        }
    }
}
