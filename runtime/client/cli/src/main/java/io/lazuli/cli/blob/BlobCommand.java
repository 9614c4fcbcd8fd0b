package io.lazuli.cli.blob;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.storage.AccountApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.ByteCount;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.Progress;
import io.lazuli.cli.terminal.Table;
import io.lazuli.net.client.Trust;
import io.lazuli.storage.client.AccountSignature;
import io.lazuli.storage.client.BlobPaths;
import io.lazuli.storage.client.BlobXml;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "blob", synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = {
            "Transfers and manages blobs.",
            "A blob is named CONTAINER/NAME. A name that ends with a slash stands for all blobs whose names begin with it."},
        subcommands = {
            BlobCommand.Put.class, BlobCommand.Get.class, BlobCommand.ListBlobs.class, BlobCommand.Remove.class, BlobCommand.Copy.class,
            BlobCommand.Url.class, BlobChanges.class, LostBlobsCommand.class
        })
public final class BlobCommand {

    /** What every command about blobs has. */
    abstract static class InAccount extends CloudCommand {

        private static final int MAX_PARALLEL = 64;

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "The storage account (default: the project's own).")
        String account;

        /** Only an owner learns it. */
        boolean keysOff;

        /** Where outside clients reach the account's blobs. Only an owner learns it. */
        Optional<String> publicUrl = Optional.empty();

        @Override
        public final Integer call() {
            try {
                return run(client());
            } catch (IOException e) {
                throw new CliException(reason(e));
            }
        }

        /** The messages of some say no more than the file's name. */
        static String reason(IOException e) {
            return switch (e) {
                case NoSuchFileException missing -> missing.getFile() + " does not exist";
                case AccessDeniedException denied -> "no permission for " + denied.getFile();
                default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getClass().getSimpleName() + ": " + e.getMessage();
            };
        }

        abstract int run(BlobClient client) throws IOException;

        private BlobClient client() {
            AdminClient admin = admin();
            BlobRoute route = BlobRoute.find(admin, Optional.ofNullable(account));
            account = route.account();
            keysOff = route.keysOff();
            publicUrl = route.publicUrl();
            return route.key().map(key -> client(route.endpoints(), key, admin.trust()))
                    .orElseGet(() -> BlobClient.byProxy(admin, route.endpoints()));
        }

        BlobClient client(List<String> endpoints, String key, Trust trust) {
            return new BlobClient(endpoints, new AccountSignature(account, key), trust);
        }

        static ExecutorService workers(int parallel) {
            if (parallel < 1 || parallel > MAX_PARALLEL) {
                throw new CliException("--parallel must be 1 to " + MAX_PARALLEL);
            }
            return Executors.newFixedThreadPool(parallel, Thread.ofPlatform().daemon().name("blob-transfer-", 1).factory());
        }

        /** Told of all blobs whose names begin so, page by page. */
        static void eachPage(BlobClient client, BlobAddress prefix, OfPage handler) throws IOException {
            String marker = "";
            do {
                BlobXml.Page page = client.list(prefix, "", marker);
                handler.accept(page.blobs());
                marker = page.nextMarker();
            } while (!marker.isEmpty());
        }

        interface OfPage {

            void accept(List<BlobXml.Listed> blobs) throws IOException;
        }
    }

    @Command(name = "put", description = {
        "Uploads files, and directories with all that is in them. Creates the container if it does not exist.",
        "To continue an interrupted upload, run the command again."})
    static final class Put extends InAccount {

        @Parameters(index = "0..*", arity = "2..*", hideParamSyntax = true, paramLabel = "FILE... CONTAINER[/NAME]",
                description = "The files, then their destination. For several files it must be a container or end with a slash.")
        private List<String> arguments;

        @Option(names = "--parallel", paramLabel = "N", defaultValue = "4",
                description = "Number of files or blocks to send at a time (default: ${DEFAULT-VALUE}).")
        private int parallel;

        private record Source(Path file, BlobAddress to) {}

        @Override
        int run(BlobClient client) throws IOException {
            BlobAddress to = BlobAddress.parse(arguments.getLast());
            if (arguments.size() > 2 && !to.isPrefix()) {
                throw new CliException("several files need a container or a name that ends with a slash, not " + to);
            }
            List<Source> sources = new ArrayList<>();
            for (String argument : arguments.subList(0, arguments.size() - 1)) {
                collect(Path.of(argument), to, sources);
            }
            long totalBytes = 0;
            for (Source source : sources) {
                totalBytes += Files.size(source.file());
            }
            client.createContainer(to.container());
            Progress progress = new Progress(console(), arguments.getLast(), totalBytes);
            try (ExecutorService workers = workers(parallel); Parallel small = new Parallel(workers, parallel)) {
                Upload upload = new Upload(client, workers, parallel, progress);
                for (Source source : sources) {
                    if (Files.size(source.file()) <= Upload.MAX_WHOLE_BYTES) {
                        small.add(() -> {
                            upload.runWhole(source.file(), source.to());
                            return null;
                        });
                    } else {
                        small.await();
                        upload.run(source.file(), source.to());
                    }
                }
                small.await();
            }
            console().print("Put " + (sources.size() == 1 ? sources.getFirst().to() : sources.size() + " blobs to " + to)
                    + " (" + ByteCount.of(totalBytes) + ").");
            return 0;
        }

        private static void collect(Path given, BlobAddress to, List<Source> sources) throws IOException {
            if (Files.isDirectory(given)) {
                Path root = given.toAbsolutePath().normalize();
                Path above = to.isPrefix() && root.getParent() != null ? root.getParent() : root;
                BlobAddress base = to.isPrefix() ? to : to.child("/");
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(Files::isRegularFile).sorted().forEach(file ->
                            sources.add(new Source(file, base.child(InputText.nameOf(above.relativize(file)).replace('\\', '/')))));
                }
            } else if (Files.isReadable(given)) {
                sources.add(new Source(given, to.isPrefix() ? to.child(given.getFileName().toString()) : to));
            } else {
                throw new CliException(given + " does not exist or cannot be read");
            }
        }
    }

    @Command(name = "get", description = {
        "Downloads a blob, or all blobs below a name that ends with a slash.", "To continue an interrupted download, run the command again."})
    static final class Get extends InAccount {

        @Parameters(index = "0", paramLabel = "CONTAINER/NAME", description = "The blob, or a container or name that ends with a slash.")
        private String from;

        @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", defaultValue = ".",
                description = "The file to write, or a directory to write it into (default: the current one).")
        private Path to;

        @Option(names = "--parallel", paramLabel = "N", defaultValue = "4",
                description = "Number of blobs or ranges to fetch at a time (default: ${DEFAULT-VALUE}).")
        private int parallel;

        @Override
        int run(BlobClient client) throws IOException {
            BlobAddress address = BlobAddress.parse(from);
            try (ExecutorService workers = workers(parallel)) {
                return address.isPrefix() ? getAll(client, address, workers) : getOne(client, address, workers);
            }
        }

        private int getOne(BlobClient client, BlobAddress blob, ExecutorService workers) throws IOException {
            BlobClient.Properties properties = client.properties(blob).orElseThrow(() -> new CliException(blob + ": " + BlobClient.NO_BLOB));
            String lastPart = blob.name().substring(blob.name().lastIndexOf('/') + 1);
            Path file = Files.isDirectory(to) ? new TargetDirectory(to).prepare(lastPart) : to;
            new Download(client, workers, parallel, new Progress(console(), from, properties.lengthBytes())).run(blob, properties, file);
            console().print("Got " + file + " (" + ByteCount.of(properties.lengthBytes()) + ").");
            return 0;
        }

        private int getAll(BlobClient client, BlobAddress prefix, ExecutorService workers) throws IOException {
            new TreeDownload(client, prefix, new TargetDirectory(to), workers, parallel, console()).run();
            return 0;
        }
    }

    @Command(name = "list", description = "Lists the blobs of a container, or those whose names begin with a prefix.")
    static final class ListBlobs extends InAccount {

        private static final DateTimeFormatter HTTP_DATE =
                DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH).withZone(ZoneOffset.UTC);

        @Parameters(paramLabel = "CONTAINER[/PREFIX]", description = "The container, and how the names to list begin.")
        private String address;

        @Option(names = {"-r", "--recursive"}, description = "Also list blobs with further slashes in their names.")
        private boolean recursive;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        int run(BlobClient client) {
            BlobAddress prefix = BlobAddress.parse(address);
            ObjectNode all = JsonNodeFactory.instance.objectNode();
            ArrayNode prefixes = all.putArray("prefixes");
            ArrayNode blobs = all.putArray("blobs");
            Table table = new Table("NAME", "BYTES", "MODIFIED");
            String marker = "";
            do {
                BlobXml.Page page = client.list(prefix, recursive ? "" : "/", marker);
                page.prefixes().forEach(name -> {
                    prefixes.add(name);
                    table.row(name, "-", "-");
                });
                page.blobs().forEach(blob -> {
                    blobs.addObject().put("name", blob.name()).put("bytes", blob.lengthBytes())
                            .put("modifiedAtMillis", blob.modified().toEpochMilli());
                    table.row(blob.name(), blob.lengthBytes(), HTTP_DATE.format(blob.modified()));
                });
                marker = page.nextMarker();
            } while (!marker.isEmpty());
            if (json) {
                printJson(all);
            } else {
                console().print(table.toString());
            }
            return 0;
        }
    }

    @Destroys
    @Command(name = "rm", description = "Deletes a blob and its snapshots, or several blobs with -r.")
    static final class Remove extends InAccount {

        private static final int PARALLEL = 8;

        @Parameters(paramLabel = "CONTAINER/NAME", description = "The blob; with -r a container or a name that ends with a slash.")
        private String address;

        @Option(names = {"-r", "--recursive"}, description = "Delete all blobs of a container, or below a name that ends with a slash.")
        private boolean recursive;

        @Override
        int run(BlobClient client) throws IOException {
            BlobAddress blob = BlobAddress.parse(address);
            if (blob.isPrefix() != recursive) {
                throw new CliException(recursive
                        ? "-r needs a container or a name that ends with a slash, not " + blob
                        : "to delete all blobs in " + blob + ", add -r");
            }
            if (!recursive) {
                if (!client.delete(blob)) {
                    throw new CliException(blob + ": " + BlobClient.NO_BLOB);
                }
                console().print("Deleted " + blob + ".");
                return 0;
            }
            AtomicLong deleted = new AtomicLong();
            try (ExecutorService workers = workers(PARALLEL); Parallel underWay = new Parallel(workers, PARALLEL)) {
                eachPage(client, blob, blobs -> {
                    for (BlobXml.Listed listed : blobs) {
                        underWay.add(() -> client.delete(new BlobAddress(blob.container(), listed.name())) ? deleted.incrementAndGet() : null);
                    }
                });
                underWay.await();
            }
            console().print("Deleted " + deleted + (deleted.get() == 1 ? " blob." : " blobs."));
            return 0;
        }
    }

    @Command(name = "cp", description = "Copies a blob inside the cloud.")
    static final class Copy extends InAccount {

        private static final long POLL_MILLIS = 250;

        @Parameters(index = "0", paramLabel = "CONTAINER/NAME", description = "The blob to copy.")
        private String from;

        @Parameters(index = "1", paramLabel = "CONTAINER[/NAME]", description = "The copy. Its container is created if it does not exist.")
        private String to;

        @Override
        int run(BlobClient client) {
            BlobAddress source = BlobAddress.parse(from);
            BlobAddress target = BlobAddress.parse(to);
            if (source.isPrefix()) {
                throw new CliException("only single blobs can be copied, and " + source + " names several");
            }
            BlobAddress blob = target.isPrefix() ? target.child(source.name().substring(source.name().lastIndexOf('/') + 1)) : target;
            client.createContainer(blob.container());
            String state = client.copy(source, blob);
            while (state.equals("pending")) {
                console().progress("copying " + source);
                pause();
                state = client.copyState(blob);
            }
            if (!state.equals("success")) {
                throw new CliException("the copy to " + blob + " was not finished (" + state + "); try again");
            }
            console().print("Copied " + source + " to " + blob + ".");
            return 0;
        }

        private static void pause() {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CliException("interrupted; the cloud still finishes the copy");
            }
        }
    }

    @Command(name = "url", description = "Prints a URL that lets anybody read a blob or container until it expires.")
    static final class Url extends InAccount {

        @Parameters(paramLabel = "CONTAINER[/NAME]", description = "The blob or container.")
        private String address;

        @Option(names = "--hours", paramLabel = "N", defaultValue = "24", description = "Hours until the URL expires (default: ${DEFAULT-VALUE}).")
        private int hours;

        @Option(names = "--permissions", paramLabel = "LETTERS",
                description = "What the URL permits, in the letters of Azure's 'sp' (default: r for a blob, rl for a container).")
        private String permissions;

        @Option(names = "--direct", description = "Name a node and its port, also if the cloud has a public address.")
        private boolean direct;

        @Override
        int run(BlobClient client) {
            BlobAddress blob = BlobAddress.parse(address);
            boolean ofContainer = blob.name().isEmpty();
            if (hours < 1) {
                throw new CliException("--hours must be at least 1");
            }
            BlobPaths.obstacle(blob.name()).ifPresent(why -> {
                throw new CliException(why);
            });
            if (!ofContainer && blob.isPrefix()) {
                console().note("This URL is for the one blob named '" + blob.name() + "', not for those below it. "
                        + "Only the URL of the whole container reaches several blobs.");
            }
            String letters = permissions != null ? permissions : ofContainer ? "rl" : "r";
            if (keysOff) {
                print(admin().call(AccountApi.GRANTING_LINK, new AccountApi.MakeGrantingLink(account,
                        new AccountApi.LinkGrant(blob.container(), blob.name(), letters, Duration.ofHours(hours).toSeconds()))));
                return 0;
            }
            if (client.signature().isEmpty()) {
                if (!letters.equals("r") || ofContainer) {
                    throw new CliException("this URL needs the key of " + account + ", which only an owner may read; "
                            + "an operator can make one that reads a single blob");
                }
                print(admin().call(AccountApi.LINK, new AccountApi.MakeLink(account,
                        new AccountApi.LinkTarget(blob.container(), blob.name(), Duration.ofHours(hours).toSeconds()))));
                return 0;
            }
            String url = publicUrl.filter(any -> !direct).map(root -> root + blob.path()).orElse(client.url(blob));
            console().print(url + "?" + client.signature().get().of(
                    blob.container(), ofContainer ? null : blob.name(), letters, Instant.now().plus(Duration.ofHours(hours))));
            return 0;
        }

        private void print(AccountApi.Link link) {
            console().print(direct || link.publicUrl() == null ? link.url() : link.publicUrl());
        }
    }
}
