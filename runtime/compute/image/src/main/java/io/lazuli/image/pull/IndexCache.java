package io.lazuli.image.pull;

import io.lazuli.kernel.Blocking;
import io.lazuli.packing.image.ResolvedImage;
import io.lazuli.service.documents.Documents;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers to which manifests the latest indexes have led, because indexes are not stored. Only nodes write it, from verified
 * bytes, and it gives no right to a manifest. Blocks.
 */
record IndexCache(Documents documents) {

    static final String DOCUMENT = "image-indexes";

    private static final int MAX_LINES = 1_000;
    private static final Pattern PLATFORM = Pattern.compile(" (\\S+)=(\\S+)");

    /** Their digests by architecture, sorted. It is empty if the index is not known. */
    Map<String, String> manifests(String digest, Set<String> architectures) {
        String key = key(digest, architectures);
        Map<String, String> manifests = new TreeMap<>();
        Blocking.await(documents.read(DOCUMENT)).orElse("").lines().filter(line -> line.startsWith(key)).findFirst()
                .stream().flatMap(line -> PLATFORM.matcher(line).results())
                .forEach(platform -> manifests.put(platform.group(1), platform.group(2)));
        return manifests;
    }

    void remember(ResolvedImage image, Set<String> architectures) {
        if (!image.manifests().containsValue(image.digest()) && manifests(image.digest(), architectures).isEmpty()) {
            String line = key(image.digest(), architectures) + image.manifests().entrySet().stream()
                    .map(platform -> platform.getKey() + "=" + platform.getValue()).collect(Collectors.joining(" "));
            Blocking.await(documents.update(DOCUMENT, text -> Stream.concat(Stream.of(line), text.orElse("").lines())
                    .distinct().limit(MAX_LINES).collect(Collectors.joining("\n"))));
        }
    }

    private static String key(String digest, Set<String> architectures) {
        return digest + " " + String.join(",", new TreeSet<>(architectures)) + " ";
    }
}
