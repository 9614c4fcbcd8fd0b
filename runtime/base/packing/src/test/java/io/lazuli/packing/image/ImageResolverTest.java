package io.lazuli.packing.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestSeed;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ImageResolverTest implements ImageResolver.Source {

    private static final String INDEX = ImageManifest.MEDIA_TYPES.get(1);

    private final TestImage image = new TestImage().architecture("amd64").layer(new TestTar().file("a", "b"))
            .entrypoint("").command("run").environment("A=1", "B", "A=x=y").user("ada").set("WorkingDir", "null")
            .set("ExposedPorts", "{\"443/tcp\":{},\"53/udp\":{},\"80\":{},\"99999\":{}}")
            .set("Volumes", "{\"/data/\":{},\"data\":{},\"/a/../b\":{}}").set("StopSignal", "\"SIGQUIT\"")
            .set("Healthcheck", "{\"Test\":[\"CMD-SHELL\",\"true\"],\"Interval\":5000000000,\"Retries\":2}");
    private final Map<String, byte[]> blobs = new HashMap<>(image.blobs());

    @Test
    void aConfigurationIsReadAsDockerDoes() throws Exception {
        assertEquals(new ImageConfig(List.of(), List.of("run"), Map.of("A", "x=y"), "", "ada", "SIGQUIT", List.of(80, 443),
                List.of("/b", "/data"), new ImageConfig.HealthCheck(List.of("/bin/sh", "-c", "true"), 5_000, 0, 0, 2)),
                resolve(image.manifest()).platforms().getFirst().image().config());
    }

    @Test
    void onlyTheBaselineVariantIsReadFromANestedIndex() throws Exception {
        String absent = new TestImage().architecture("amd64").descriptor();
        byte[] inner = TestImage.index(absent.replace("linux", "unknown"), absent.replace("linux", "windows"),
                absent.replace("\"os\"", "\"variant\":\"v3\",\"os\""), absent.replace("amd64", "arm64"), image.descriptor());
        assertEquals(Map.of("amd64", image.digest()), resolve(nested(inner)).manifests());
    }

    @Test
    void whatCannotRunIsRefusedByName() {
        assertRefused("schema 1", "{\"schemaVersion\":1,\"fsLayers\":[]}".getBytes(UTF_8));
        assertRefused("artifact", changed("oci.image.config", "cncf.helm.config"));
        assertRefused("artifact", changed("oci.image.layer.v1.tar+gzip", "in-toto+json"));
        assertRefused("encrypted", changed("+gzip", "+gzip+encrypted"));
        assertRefused("foreign", changed("+gzip\"", "+gzip\",\"urls\":[\"elsewhere\"]"));
        assertRefused("size", changed("\"size\":", "\"size\":-"));
        assertRefused("only 'linux/s390x'", TestImage.index(new TestImage().architecture("s390x").descriptor()));
        assertTrue(assertThrows(ImageException.class, () -> ConfigParser.parse("{\"os\":\"windows\"}".getBytes(UTF_8), List.of()))
                .getMessage().contains("Windows"));
    }

    @Test
    void documentsHaveLimits() {
        assertRefused("4 MiB", new byte[ImageLimits.MAX_DOCUMENT_BYTES + 1]);
        assertRefused("too many parts", ("[" + "0,".repeat(ImageLimits.MAX_JSON_TOKENS) + "0]").getBytes(UTF_8));
        assertRefused("layers", changed("[", "[" + "{},".repeat(ImageLimits.MAX_LAYERS)));
        assertRefused("too many", Stream.iterate(image.manifest(), this::nested).skip(100).findFirst().orElseThrow());
    }

    @Test
    void anyChangedValueIsReadOrRefusedWithAMessage() throws IOException {
        Random random = new Random(TestSeed.get());
        for (int i = 0; i < 1_000; i++) {
            try {
                switch (i % 3) {
                    case 0 -> resolve(mutated(image.manifest(), random));
                    case 1 -> resolve(mutated(TestImage.index(image.descriptor()), random));
                    default -> ConfigParser.parse(mutated(image.config(), random), List.of(Digests.blobOf(new byte[0])));
                }
            } catch (ImageException e) {
                assertFalse(e.getMessage().contains("\n"));
            }
        }
    }

    private static byte[] mutated(byte[] json, Random random) throws ImageException {
        List<String> values = List.of("null", "-1", "1e99", "[]", "[null]", "{}", "{\"a\":1}", "\"\\n\"", "true");
        List<JsonNode> nodes = new ArrayList<>(List.of(ImageJson.parse(json, "")));
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).forEach(nodes::add);
        }
        List<Map.Entry<String, JsonNode>> fields = nodes.stream().flatMap(node -> node.properties().stream()).toList();
        fields.get(random.nextInt(fields.size()))
                .setValue(ImageJson.parse(values.get(random.nextInt(values.size())).getBytes(UTF_8), ""));
        return nodes.getFirst().toString().getBytes(UTF_8);
    }

    private byte[] nested(byte[] inner) {
        blobs.put(Digests.of(inner), inner);
        return TestImage.index(TestImage.descriptor(INDEX, inner, ""));
    }

    private byte[] changed(String part, String other) {
        return new String(image.manifest(), UTF_8).replace(part, other).getBytes(UTF_8);
    }

    private void assertRefused(String part, byte[] top) {
        String message = assertThrows(ImageException.class, () -> resolve(top)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private ResolvedImage resolve(byte[] top) throws IOException, ImageException {
        return ImageResolver.resolve(top, this, Set.of("amd64"));
    }

    @Override
    public byte[] manifest(Blob blob) {
        return Objects.requireNonNull(blobs.get(blob.digest()));
    }

    @Override
    public byte[] config(Blob blob) {
        return manifest(blob);
    }
}
