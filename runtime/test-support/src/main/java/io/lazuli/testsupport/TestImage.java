package io.lazuli.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a container image in memory. The same calls give the same bytes. */
public final class TestImage {

    public static final String ARCHITECTURE = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
    public static final String MANIFEST_TYPE = "application/vnd.oci.image.manifest.v1+json";

    private static final String LAYER_TYPE = "application/vnd.oci.image.layer.v1.tar+gzip";

    private final List<byte[]> tars = new ArrayList<>();
    private final List<byte[]> layers = new ArrayList<>();
    private final Map<String, String> config = new TreeMap<>();
    /** Of the tars and layers, which may be large. */
    private final IdentityHashMap<byte[], String> digests = new IdentityHashMap<>();
    private String architecture = ARCHITECTURE;

    /** An image with this machine's static BusyBox, and links to it in {@code /bin} under these names. */
    public static TestImage busybox(String... programs) throws IOException {
        TestTar tar = new TestTar().directory("bin", 0755).directory("tmp", 01777)
                .file("bin/busybox", 0755, Files.readAllBytes(Path.of("/bin/busybox")));
        Stream.of(programs).forEach(program -> tar.symlink("bin/" + program, "busybox"));
        return new TestImage().layer(tar);
    }

    /** Adds a layer on top, compressed with gzip. */
    public TestImage layer(TestTar tar) {
        tars.add(tar.bytes());
        layers.add(tar.gzip());
        Stream.of(tars.getLast(), layers.getLast()).forEach(bytes -> digests.put(bytes, digestOf(bytes)));
        return this;
    }

    public TestImage architecture(String other) {
        architecture = other;
        return this;
    }

    /** Sets a field of the process to JSON, as in {@code set("Volumes", "{\"/data\":{}}")}. */
    public TestImage set(String field, String json) {
        config.put(field, json);
        return this;
    }

    public TestImage entrypoint(String... words) {
        return set("Entrypoint", texts(Stream.of(words)));
    }

    public TestImage command(String... words) {
        return set("Cmd", texts(Stream.of(words)));
    }

    /** @param variables each as {@code NAME=VALUE} */
    public TestImage environment(String... variables) {
        return set("Env", texts(Stream.of(variables)));
    }

    public TestImage user(String user) {
        return set("User", quote(user));
    }

    public List<byte[]> layers() {
        return List.copyOf(layers);
    }

    public byte[] config() {
        return """
                {"architecture":"%s","os":"linux","config":{%s},"rootfs":{"type":"layers","diff_ids":%s}}""".formatted(
                architecture, join(config.entrySet().stream().map(field -> quote(field.getKey()) + ":" + field.getValue())),
                texts(tars.stream().map(digests::get))).getBytes(UTF_8);
    }

    public byte[] manifest() {
        return """
                {"schemaVersion":2,"mediaType":"%s","config":%s,"layers":[%s]}""".formatted(
                MANIFEST_TYPE, descriptor("application/vnd.oci.image.config.v1+json", config(), ""),
                join(layers.stream().map(layer -> descriptor(LAYER_TYPE, digests.get(layer), layer.length, ""))))
                .getBytes(UTF_8);
    }

    /** Of the manifest. */
    public String digest() {
        return digestOf(manifest());
    }

    /** The layers, the configuration and last the manifest, by their digests. */
    public Map<String, byte[]> blobs() {
        Map<String, byte[]> blobs = new LinkedHashMap<>();
        layers.forEach(layer -> blobs.put(digests.get(layer), layer));
        Stream.of(config(), manifest()).forEach(blob -> blobs.put(digestOf(blob), blob));
        return blobs;
    }

    /** Writes an OCI layout. */
    public Path writeLayout(Path directory, String tag) throws IOException {
        Files.createDirectories(directory.resolve("blobs/sha256"));
        for (Map.Entry<String, byte[]> blob : blobs().entrySet()) {
            Files.write(directory.resolve("blobs/" + blob.getKey().replace(':', '/')), blob.getValue());
        }
        Files.writeString(directory.resolve("oci-layout"), "{\"imageLayoutVersion\":\"1.0.0\"}");
        Files.write(directory.resolve("index.json"), index(descriptor(
                MANIFEST_TYPE, manifest(), ",\"annotations\":{\"org.opencontainers.image.ref.name\":" + quote(tag) + "}")));
        return directory;
    }

    /** Writes what {@code docker save} did before version 25. Its layers are not compressed, so it has other digests. */
    public Path writeArchive(Path file, String... tags) throws IOException {
        TestTar archive = new TestTar();
        Function<byte[], String> hex = bytes -> digestOf(bytes).replace("sha256:", "");
        tars.forEach(tar -> archive.file(hex.apply(tar) + "/layer.tar", 0644, tar));
        archive.file(hex.apply(config()) + ".json", 0644, config()).file("manifest.json", """
                [{"Config":"%s.json","RepoTags":%s,"Layers":%s}]""".formatted(
                hex.apply(config()), texts(Stream.of(tags)), texts(tars.stream().map(tar -> hex.apply(tar) + "/layer.tar"))));
        return Files.write(file, archive.bytes());
    }

    /** Its entry in an index. */
    public String descriptor() {
        return descriptor(
                MANIFEST_TYPE, manifest(), ",\"platform\":{\"os\":\"linux\",\"architecture\":\"" + architecture + "\"}");
    }

    /** @param more further fields, each after a comma */
    public static String descriptor(String mediaType, byte[] bytes, String more) {
        return descriptor(mediaType, digestOf(bytes), bytes.length, more);
    }

    private static String descriptor(String mediaType, String digest, int sizeBytes, String more) {
        return "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%s%s}".formatted(mediaType, digest, sizeBytes, more);
    }

    public static byte[] index(String... descriptors) {
        return ("{\"schemaVersion\":2,\"manifests\":[" + String.join(",", descriptors) + "]}").getBytes(UTF_8);
    }

    public static String digestOf(byte[] bytes) {
        try {
            return "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String texts(Stream<String> texts) {
        return "[" + join(texts.map(TestImage::quote)) + "]";
    }

    private static String join(Stream<String> parts) {
        return parts.collect(Collectors.joining(","));
    }

    private static String quote(String text) {
        return text.chars().mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
    }
}
