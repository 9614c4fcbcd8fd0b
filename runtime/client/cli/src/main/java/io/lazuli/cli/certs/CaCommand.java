package io.lazuli.cli.certs;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DiskProbe;
import io.lazuli.net.certificate.CaDirectory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** A command that works on the directory of a CA. */
abstract class CaCommand extends CloudCommand {

    private static final int MAX_DAYS = 20 * 365;

    @Option(names = "--dir", paramLabel = "DIR", description = "Directory of the CA (default: certs in the directory of --data).")
    private Path directory;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    abstract void run(CaDirectory ca) throws IOException;

    /** The roots of this machine's installed node, unless the directory of a CA is named or found. */
    final Optional<Path> installedRoots() {
        return options().installed()
                .filter(any -> directory == null && !new CloudDirectory(options().data()).certificates().exists())
                .flatMap(InstalledNode::ca);
    }

    boolean needsCa() {
        return true;
    }

    @Override
    public final Integer call() {
        CaDirectory ca = directory == null ? new CloudDirectory(options().data()).certificates()
                : new CaDirectory(directory.toAbsolutePath().normalize());
        if (needsCa() && !ca.exists()) {
            throw new CliException("there is no CA in " + ca.root()
                    + "; --dir names its directory, and 'lazuli certs init' makes one");
        }
        try {
            run(ca);
            return 0;
        } catch (FileSystemException e) {
            throw new CliException("cannot use " + e.getFile() + ": " + DiskProbe.reason(e));
        } catch (IOException | IllegalArgumentException e) {
            throw new CliException(e.getMessage());
        }
    }

    final void print(Object forPrograms, String forPeople) {
        if (json) {
            printJson(forPrograms);
        } else {
            console().print(forPeople);
        }
    }

    /** The cloud of the command line, if it runs with this CA. */
    final Optional<RunningCloud> cloudOf(CaDirectory ca, Consumer<String> whyNot) throws IOException {
        Set<String> serials = new HashSet<>();
        for (NodeId node : ca.nodes().keySet()) {
            serials.addAll(ca.serialsOf(node));
        }
        return RunningCloud.of(this::admin, serials, whyNot);
    }

    static Instant endAfter(int days) {
        if (days < 1 || days > MAX_DAYS) {
            throw new CliException("--days must be 1 to " + MAX_DAYS);
        }
        return Instant.now().plus(Duration.ofDays(days));
    }

    static String day(X509Certificate certificate) {
        return LocalDate.ofInstant(certificate.getNotAfter().toInstant(), ZoneOffset.UTC).toString();
    }
}
