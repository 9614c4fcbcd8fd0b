package io.lazuli.cli.backup;

import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import picocli.CommandLine.Option;

/** How fast a run may be. */
final class RateOption {

    @Option(names = "--rate", paramLabel = "SIZE",
            description = "At most so many bytes a second, such as 20MiB (default: no limit).")
    private String rate;

    /** 0 for no limit. */
    long bytesPerSecond() {
        return rate == null ? 0 : ByteCount.parse(rate.strip().replaceFirst("/s$", ""))
                .orElseThrow(() -> new CliException("--rate must be a size such as 20MiB, not '" + rate + "'"));
    }
}
