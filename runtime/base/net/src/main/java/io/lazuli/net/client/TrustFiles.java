package io.lazuli.net.client;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.net.certificate.KeyStores;
import io.lazuli.net.certificate.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cloud's CA and the node's loopback CA beside the public roots, in the forms that other processes read when they start.
 *
 * @param directory of this node alone
 */
public record TrustFiles(Path directory) {

    /** The option for JVMs that a program starts itself. */
    public static final String JAVA_VARIABLE = "JAVA_TOOL_OPTIONS";

    private static final String STORE_PROPERTY = "javax.net.ssl.trustStore";
    /** Of Debian, Fedora, SUSE, and of Alpine and macOS. */
    private static final List<Path> SYSTEM_BUNDLES = Stream.of("/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem").map(Path::of).toList();

    /** Those of the node with this data directory. */
    public static TrustFiles in(Path data) {
        return new TrustFiles(data.resolve("trust"));
    }

    /** Writes the files, unless their sources are as they were. */
    public void update(List<X509Certificate> roots) throws IOException {
        String own = Pem.of(roots);
        Path security = Path.of(System.getProperty("java.home"), "lib", "security");
        Path ofJava = Files.exists(security.resolve("jssecacerts")) ? security.resolve("jssecacerts")
                : security.resolve("cacerts");
        Optional<Path> ofSystem = SYSTEM_BUNDLES.stream().filter(Files::isReadable).findFirst();
        String sources = versionOf(ofJava) + (ofSystem.isPresent() ? versionOf(ofSystem.get()) : "") + own;
        Path stamp = directory.resolve("sources");
        if (exist() && Files.exists(stamp) && Files.readString(stamp, StandardCharsets.ISO_8859_1).equals(sources)) {
            return;
        }
        List<X509Certificate> javaRoots = KeyStores.rootsOf(ofJava);
        DurableFiles.createDirectories(directory);
        DurableFiles.replace(cloudRoots(), own);
        write(bundle(), (ofSystem.isPresent() ? Files.readString(ofSystem.get(), StandardCharsets.ISO_8859_1) : Pem.of(javaRoots))
                .concat("\n" + own).getBytes(StandardCharsets.ISO_8859_1));
        write(javaStore(), KeyStores.fileOf(Stream.concat(javaRoots.stream(), roots.stream()).toList()));
        write(stamp, sources.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** False if they could not be written. A process that were told of them would then trust nobody. */
    public boolean exist() {
        return Stream.of(cloudRoots(), bundle(), javaStore()).allMatch(Files::exists);
    }

    public String javaOption() {
        return "-D" + STORE_PROPERTY + "=" + javaStore();
    }

    /** The option, if this value of {@link #JAVA_VARIABLE} is one that {@link #variables} gives. */
    public static Optional<String> javaOptionIn(String variable) {
        return Optional.of(variable).filter(value -> value.matches("\"-D" + Pattern.quote(STORE_PROPERTY) + "=[^\"]*\""))
                .map(value -> value.substring(1, value.length() - 1));
    }

    /** For Node, OpenSSL and Go, Python's requests, curl, and Java. */
    public Map<String, String> variables() {
        return Map.of("NODE_EXTRA_CA_CERTS", cloudRoots().toString(), "SSL_CERT_FILE", bundle().toString(),
                "REQUESTS_CA_BUNDLE", bundle().toString(), "CURL_CA_BUNDLE", bundle().toString(),
                JAVA_VARIABLE, '"' + javaOption() + '"');
    }

    /**
     * For roles that run in this JVM. It must precede the JVM's first use of its default trust, and leaves an owner's choice
     * alone. Java takes its own store while this one is missing.
     */
    public void useInThisProcess() {
        if (System.getProperties().stringPropertyNames().stream().noneMatch(name -> name.startsWith(STORE_PROPERTY))) {
            System.setProperty(STORE_PROPERTY, javaStore().toString());
        }
    }

    /** For Lazuli's own clients in a node or a role host. Unlike the JVM's default, it follows a replacement of the CA. */
    public static Trust trustOfThisProcess() {
        Path store = Path.of(System.getProperty(STORE_PROPERTY, ""));
        return Trust.PUBLIC_ROOTS.and(Optional.ofNullable(store.getParent()).map(TrustFiles::new)
                .filter(files -> files.javaStore().equals(store) && files.exist()).map(TrustFiles::cloudRoots));
    }

    private Path cloudRoots() {
        return directory.resolve("ca.pem");
    }

    /** All roots, as PEM. */
    public Path bundle() {
        return directory.resolve("bundle.pem");
    }

    private Path javaStore() {
        return directory.resolve("cacerts");
    }

    private static String versionOf(Path file) throws IOException {
        return Files.size(file) + " " + Files.getLastModifiedTime(file) + "\n";
    }

    private static void write(Path file, byte[] bytes) throws IOException {
        DurableFiles.moveInto(Files.write(file.resolveSibling(file.getFileName() + ".new"), bytes), file);
    }
}
