package io.lazuli.net.certificate;

import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a cloud's CA. Each is replaced whole, and each change can be repeated after a crash.
 *
 * <pre>
 * ca.pem                  the roots that are trusted; two while the CA is replaced
 * issuer.pem              the key that signs
 * next-issuer.pem         its successor, until all trust its root
 * revoked.txt
 * issued/NODE.SERIAL.pem  every certificate that a node has got
 * nodes/NODE/             what that node needs: ca.pem, node.pem, revoked.txt
 * </pre>
 *
 * Methods throw {@link IOException} or {@link IllegalArgumentException} with a message for people.
 */
public record CaDirectory(Path root) {

    public static final String AUTHORITIES = "ca.pem";
    public static final String NODE = "node.pem";
    public static final String REVOKED = "revoked.txt";
    public static final String ISSUER = "issuer.pem";
    public static final int NODE_LIFE_DAYS = 10 * 365;

    private static final String NEXT_ISSUER = "next-issuer.pem";

    public boolean exists() {
        return Files.exists(root.resolve(ISSUER));
    }

    public Path authoritiesFile() {
        return root.resolve(AUTHORITIES);
    }

    public List<X509Certificate> authorities() throws IOException {
        return Pem.certificatesOf(authoritiesFile());
    }

    public Issuer issuer() throws IOException {
        return new Issuer(new IdentityFiles(root.resolve(ISSUER)).read());
    }

    /** The successor that {@link #addAuthority} has made, until it signs. */
    public Optional<Issuer> nextIssuer() throws IOException {
        Path file = root.resolve(NEXT_ISSUER);
        return Files.exists(file) ? Optional.of(new Issuer(new IdentityFiles(file).read())) : Optional.empty();
    }

    public X509Certificate rootOf(Issuer issuer) throws IOException {
        X509Certificate top = issuer.identity().chain().getLast();
        return authorities().stream().filter(authority -> Certificates.isIssuedBy(top, authority)).findFirst()
                .orElseThrow(() -> new IOException(authoritiesFile() + " lacks the root of " + top.getSubjectX500Principal()));
    }

    public Path directoryOf(NodeId node) {
        return root.resolve("nodes").resolve(node.value());
    }

    /** The present certificate of each node. */
    public SortedMap<NodeId, Identity> nodes() throws IOException {
        SortedMap<NodeId, Identity> nodes = new TreeMap<>();
        for (Path directory : nodeDirectories()) {
            nodes.put(new NodeId(directory.getFileName().toString()), new IdentityFiles(directory.resolve(NODE)).read());
        }
        return nodes;
    }

    public Set<String> revoked() throws IOException {
        return RevokedSerials.read(root.resolve(REVOKED));
    }

    /** @param permitted as for {@link Issuer#found} */
    public void create(List<String> permitted, Instant now) throws IOException {
        Issuer.Founded founded = Issuer.found(permitted, now);
        DurableFiles.createPrivateDirectory(root);
        DurableFiles.replace(authoritiesFile(), Pem.of(List.of(founded.root())));
        writeSecret(root.resolve(ISSUER), founded.issuer().identity());
    }

    /** Gives the node a new key and certificate. Its former one stays valid. */
    public Identity issue(NodeId node, List<String> hosts, Instant end) throws IOException {
        Identity identity = issuer().issueToNode(node, hosts, end);
        // First the record: a certificate that it lacks could not be revoked.
        DurableFiles.createDirectories(root.resolve("issued"));
        DurableFiles.replace(root.resolve("issued").resolve(node + "." + Certificates.serial(identity.certificate()) + ".pem"),
                Pem.of(identity.chain()));
        DurableFiles.createPrivateDirectory(directoryOf(node));
        shareWith(directoryOf(node));
        writeSecret(directoryOf(node).resolve(NODE), identity);
        return identity;
    }

    /** The serial numbers of all certificates that the node has ever got. */
    public Set<String> serialsOf(NodeId node) throws IOException {
        Path issued = root.resolve("issued");
        Pattern name = Pattern.compile(Pattern.quote(node.value()) + "\\.([0-9a-f]+)\\.pem");
        return DurableFiles.listIfPresent(issued).stream()
                .map(file -> name.matcher(file.getFileName().toString())).filter(Matcher::matches).map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    public void revoke(Set<String> serials) throws IOException {
        DurableFiles.replace(root.resolve(REVOKED),
                RevokedSerials.text(Stream.concat(revoked().stream(), serials.stream()).toList()));
        shareWithAll();
    }

    /** The first step of a replacement: a new root is trusted beside the old one, and signs nothing yet. */
    public void addAuthority(List<String> permitted, Instant now) throws IOException {
        if (nextIssuer().isEmpty()) {
            Issuer.Founded founded = Issuer.found(permitted, now);
            for (Identity node : nodes().values()) {
                Certificates.names(node.certificate()).stream().filter(name -> !founded.issuer().permits(name)).findFirst()
                        .ifPresent(name -> {
                            throw new IllegalArgumentException("the new CA would not permit " + name + ", which a node has");
                        });
            }
            DurableFiles.replace(authoritiesFile(), Pem.of(authorities()) + Pem.of(List.of(founded.root())));
            writeSecret(root.resolve(NEXT_ISSUER), founded.issuer().identity());
        }
        shareWithAll();
    }

    /** The second step: from now on the new CA signs. Does nothing if there is none. */
    public void switchIssuer() throws IOException {
        if (nextIssuer().isPresent()) {
            shareWithAll();
            DurableFiles.moveInto(root.resolve(NEXT_ISSUER), root.resolve(ISSUER));
        }
    }

    /** The last step: only the CA that signs is trusted. */
    public void dropFormerAuthorities() throws IOException {
        DurableFiles.replace(authoritiesFile(), Pem.of(List.of(rootOf(issuer()))));
        shareWithAll();
    }

    private List<Path> nodeDirectories() throws IOException {
        Path nodes = root.resolve("nodes");
        return DurableFiles.listIfPresent(nodes).stream().filter(directory -> Files.exists(directory.resolve(NODE))).toList();
    }

    private void shareWithAll() throws IOException {
        for (Path directory : nodeDirectories()) {
            shareWith(directory);
        }
    }

    private void shareWith(Path directory) throws IOException {
        DurableFiles.replace(directory.resolve(AUTHORITIES), Pem.of(authorities()));
        DurableFiles.replace(directory.resolve(REVOKED), RevokedSerials.text(revoked()));
    }

    private static void writeSecret(Path file, Identity identity) throws IOException {
        DurableFiles.replaceSecret(file, identity.pem());
    }
}
