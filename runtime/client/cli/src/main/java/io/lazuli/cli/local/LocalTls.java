package io.lazuli.cli.local;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.config.TextEncoding;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Issuer;
import io.lazuli.net.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The TLS of a cloud of this machine: a CA in {@code certs/}, and {@code tls.conf}, which the files of all nodes include. A new
 * cloud gets both. One of an earlier release gets them only when its owner asks.
 *
 * @param betweenNodes as the command line asks; empty to leave it as it is
 * @param clients the same
 */
public record LocalTls(Optional<Boolean> betweenNodes, Optional<TlsMode> clients) {

    public static final LocalTls UNCHANGED = new LocalTls(Optional.empty(), Optional.empty());

    static final String DIRECTORY = "certs";
    static final String INCLUDE = "include \"../tls.conf\"";

    private static final String FILE = "tls.conf";

    /** Refuses to bring a cloud with the networks of projects to several nodes without TLS. It changes nothing. */
    void requireForNetworks(List<LocalNode> existing, int count) {
        boolean present = existing.stream().allMatch(node -> node.conf().tls().betweenNodes());
        boolean changes = present || count > existing.size();
        if (count > 1 && changes && !betweenNodes.orElse(present) && existing.stream().anyMatch(LocalNode::hasOwnNetworks)) {
            throw new CliException("a project of this cloud has its own network, so several nodes need TLS between them; "
                    + (present ? "leave out --no-tls" : "run 'lazuli down', and then 'lazuli up --tls --nodes " + count + "'")
                    + ", or turn the networks off with 'lazuli project set NAME --no-network'");
        }
    }

    /** Before nodes are added. */
    void configure(CloudDirectory cloud, List<LocalNode> existing, boolean keepsFormer) {
        Path file = cloud.root().resolve(FILE);
        try {
            boolean begins = Files.notExists(file) && (existing.isEmpty() || !equals(UNCHANGED));
            if (begins && cloud.certificates().exists()
                    && !cloud.certificates().issuer().permitted().equals(Issuer.THIS_MACHINE)) {
                throw new CliException(cloud.certificates().root() + " holds a CA that 'lazuli up' has not made, and its nodes "
                        + "would get the key; move it away, or choose another --data");
            }
            if (existing.isEmpty() && !(keepsFormer && Files.exists(file))) {
                DurableFiles.replace(file, text(betweenNodes.orElse(false), clients.orElse(TlsMode.OPTIONAL)));
            } else if (existing.isEmpty() ? !equals(UNCHANGED)
                    : existing.stream().anyMatch(node -> differsFrom(node.conf().tls()))) {
                change(file, existing);
            }
        } catch (IOException e) {
            throw new CliException("cannot write " + file + ": " + e);
        }
    }

    private boolean differsFrom(NodeConf.Tls present) {
        return betweenNodes.filter(wanted -> wanted != present.betweenNodes()).isPresent()
                || clients.filter(wanted -> present.modes().values().stream().anyMatch(mode -> mode != wanted)).isPresent();
    }

    private void change(Path file, List<LocalNode> existing) throws IOException {
        existing.stream().filter(node -> node.process().isPresent()).findFirst().ifPresent(node -> {
            throw new CliException(node.id() + " is running; stop the cloud with 'lazuli down' before you change its TLS");
        });
        String text = Files.exists(file) ? TextEncoding.decode(Files.readAllBytes(file)) : text(false, TlsMode.OPTIONAL);
        text = betweenNodes.isEmpty() ? text : with(text, "nodes", betweenNodes.get() ? TlsMode.REQUIRED : TlsMode.OFF);
        DurableFiles.replace(file, clients.isEmpty() ? text : with(text, "clients", clients.get()));
        for (LocalNode node : existing) {
            Path conf = node.confFile();
            append(conf, INCLUDE);
            if (differsFrom(NodeConf.read(node.directory()).tls())) {
                throw new CliException(conf + " or " + file
                        + " has other settings below lazuli.tls, which go first; change them there");
            }
        }
    }

    /** Makes the files of all nodes include a further one, by that line. */
    static void include(CloudDirectory cloud, String line) throws IOException {
        append(cloud.root().resolve(FILE), line);
        for (LocalNode node : cloud.nodes()) {
            append(node.confFile(), INCLUDE);
        }
    }

    static boolean includes(CloudDirectory cloud, String line) throws IOException {
        return has(Files.readAllBytes(cloud.root().resolve(FILE)), line);
    }

    private static boolean has(byte[] text, String line) throws IOException {
        return TextEncoding.decode(text).lines().anyMatch(present -> present.strip().startsWith(line));
    }

    /** Unless the file has the line. It keeps its encoding and permissions. */
    private static void append(Path file, String line) throws IOException {
        byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        if (!has(bytes, line)) {
            Files.write(file, ("\n" + line + "\n").getBytes(TextEncoding.of(bytes)), StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            DurableFiles.sync(file);
        }
    }

    private static String with(String text, String key, TlsMode mode) {
        String line = "lazuli.tls." + key + " = " + mode.word();
        Matcher present = Pattern.compile("(?m)^lazuli\\.tls\\." + key + " *=.*$").matcher(text);
        return present.find() ? present.replaceAll(line) : text + "\n" + line + "\n";
    }

    private static String text(boolean nodes, TlsMode clients) {
        return """
                # The TLS of all nodes of this cloud. Edit it freely; 'lazuli up --tls' and '--https' change the first two lines.
                lazuli.tls.nodes = %s
                lazuli.tls.clients = %s
                lazuli.tls.directory = "../%s/nodes/"${lazuli.node.id}
                lazuli.tls.issuer = "../%3$s/%s"
                """.formatted((nodes ? TlsMode.REQUIRED : TlsMode.OFF).word(), clients.word(), DIRECTORY, CaDirectory.ISSUER);
    }

    /** Makes the CA and the certificates that nodes expect in {@code certs/} and lack. Returns warnings. */
    static List<String> provide(CloudDirectory cloud, List<LocalNode> nodes, boolean isNew) {
        CaDirectory ca = cloud.certificates();
        List<String> warnings = new ArrayList<>();
        List<LocalNode> served = nodes.stream()
                .filter(node -> node.conf().tls().ca().filter(file -> file.startsWith(ca.root())).isPresent()).toList();
        try {
            if (!served.isEmpty() && !ca.exists()) {
                if (Files.exists(ca.root().resolve("nodes"))) {
                    return List.of(ca.root().resolve(CaDirectory.ISSUER) + " is missing, so no certificates are made; "
                            + "if it is lost, stop the cloud and remove " + ca.root());
                }
                Stream<String> hosts = served.stream().map(node -> node.conf().host()).filter(host -> !host.startsWith("127."));
                ca.create(Stream.concat(Stream.of("localhost"), hosts).toList(), Instant.now());
                if (!isNew) {
                    warnings.add("the cloud has a new CA; 'lazuli certs trust' tells how clients trust it");
                }
            }
            for (LocalNode node : served) {
                NodeId id = new NodeId(node.id());
                if (Files.notExists(ca.directoryOf(id).resolve(CaDirectory.NODE))) {
                    ca.issue(id, List.of(node.conf().host()), Instant.now().plus(Duration.ofDays(CaDirectory.NODE_LIFE_DAYS)));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            warnings.add("cannot make certificates in " + ca.root() + ": " + e.getMessage());
        }
        return warnings;
    }
}
