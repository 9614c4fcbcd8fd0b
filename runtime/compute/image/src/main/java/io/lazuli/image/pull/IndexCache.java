package io.lazuli.image.pull;

import io.lazuli.kernel.Blocking;
import io.lazuli.packing.image.ResolvedImage;
import io.lazuli.service.documents.Documents;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers to which manifests the latest indexes have led, because indexes are not stored. Only nodes write it, from verified
 * bytes, and it gives no right to a manifest. Blocks.
 */
record IndexCache(Documents documents) {

    static final String DOCUMENT = "image-indexes";

    private static final int MAX_LINES = 1_000;

    Optional<List<String>> manifests(String digest, Set<String> architectures) {
        String key = key(digest, architectures);
        return Blocking.await(documents.read(DOCUMENT)).orElse("").lines().filter(line -> line.startsWith(key)).findFirst()
                .map(line -> List.of(line.substring(key.length()).split(",")));
    }

    void remember(ResolvedImage image, Set<String> architectures) {
        if (!image.manifests().containsValue(image.digest()) && manifests(image.digest(), architectures).isEmpty()) {
            String line = key(image.digest(), architectures) + String.join(",", image.manifests().values());
            Blocking.await(documents.update(DOCUMENT, text -> Stream.concat(Stream.of(line), text.orElse("").lines())
                    .distinct().limit(MAX_LINES).collect(Collectors.joining("\n"))));
        }
    }

    private static String key(String digest, Set<String> architectures) {
        return digest + " " + String.join(",", new TreeSet<>(architectures)) + " ";
    }
}
