package io.lazuli.samples.teamsite.documents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlobLookupTest {

    private final List<String> stored = IntStream.range(1_000, 3_000).mapToObj(number -> "Scan " + number).toList();
    private final List<Integer> pageSizes = new ArrayList<>();

    @Test
    void neighboursTakeOneRequest() {
        List<String> wanted = stored.subList(500, 600).reversed();

        assertEquals(Set.copyOf(wanted), BlobLookup.find(wanted, this::page).keySet());
        assertEquals(List.of(100), pageSizes);
    }

    @Test
    void scatteredAndMissingPathsTakeOneShortPageEach() {
        assertEquals(Set.of("Scan 1100", "Scan 2000", "Scan 2900"),
                BlobLookup.find(List.of("Scan 1100", "Scan 1500 gone", "Scan 2000", "Scan 2900", "Zoo"), this::page).keySet());
        assertEquals(List.of(5, 5, 1, 5, 1), pageSizes);
    }

    @Test
    void metadataCannotPassForWhatTheStorageVouchesFor() {
        byte[] page = list(entry("<Name Encoded='true'>a%01%2B</Name>",
                "<Author>user/ada</Author><Name>b</Name><Etag>0x2</Etag><Blob>c</Blob>"));

        Blob blob = BlobLookup.find(List.of("a\1+"), (first, max) -> page).get("a\1+");

        assertEquals(new Blob("0x1", 7, "00ff", Instant.parse("2030-01-01T10:00:00Z"),
                Map.of("author", "user/ada", "name", "b", "etag", "0x2", "blob", "c"), Blob.State.WHOLE, false, "",
                Provenance.of("a\1+", Map.of("FileId", "f1")::get)), blob);
    }

    private byte[] page(String firstPath, int maxBlobs) {
        pageSizes.add(maxBlobs);
        return list(stored.stream().filter(path -> path.compareTo(firstPath) >= 0).limit(maxBlobs)
                .map(path -> entry("<Name>" + path + "</Name>", "")).collect(Collectors.joining()));
    }

    private static String entry(String name, String metadata) {
        return """
                <Blob>%s<Properties><Last-Modified>Tue, 01 Jan 2030 10:00:00 GMT</Last-Modified><Etag>0x1</Etag>
                <Content-Length>7</Content-Length><Content-MD5>AP8=</Content-MD5><BlobType>BlockBlob</BlobType></Properties>
                <Metadata>%s</Metadata><Provenance><FileId>f1</FileId></Provenance><OrMetadata/></Blob>
                """.formatted(name, metadata);
    }

    private static byte[] list(String entries) {
        return ("<EnumerationResults><Blobs>" + entries + "</Blobs></EnumerationResults>").getBytes(StandardCharsets.UTF_8);
    }
}
