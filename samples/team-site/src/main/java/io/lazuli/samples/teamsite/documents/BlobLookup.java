package io.lazuli.samples.teamsite.documents;

import com.azure.core.util.DateTimeRfc1123;
import java.io.ByteArrayInputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Finds many blobs with few requests. Files that come together are mostly neighbours by name, so one list shows them all. */
final class BlobLookup {

    /** A page's size follows the use of the one before it, so scattered paths get short pages. */
    private static final int LISTED_PER_FOUND = 4;

    /** Gives the XML of a list of blobs with their metadata, copies and provenance. */
    interface Pages {
        byte[] from(String firstPath, int maxBlobs);
    }

    private BlobLookup() {}

    /** Takes at most one request for each path. A list may end early, so a path that is left out may still have a blob. */
    static Map<String, Blob> find(Collection<String> paths, Pages pages) {
        NavigableSet<String> wanted = new TreeSet<>(paths);
        Map<String, Blob> found = new HashMap<>();
        int pageSize = wanted.size();
        while (!wanted.isEmpty()) {
            Map<String, Blob> page = parse(pages.from(wanted.first(), pageSize), wanted);
            found.putAll(page);
            wanted.removeFirst();
            wanted.removeAll(page.keySet());
            pageSize = 1 + LISTED_PER_FOUND * Math.min(page.size(), wanted.size() - 1);
        }
        return found;
    }

    private static Map<String, Blob> parse(byte[] page, Set<String> wanted) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, Blob> found = new HashMap<>();
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(page));
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("Blob")) {
                    readBlob(xml, wanted).ifPresent(blob -> found.put(blob.path(), blob));
                }
            }
            return found;
        } catch (XMLStreamException e) {
            throw new IllegalStateException("The storage's list of blobs cannot be read", e);
        }
    }

    /** Users choose the names of metadata, so those are kept apart from the storage's own facts. */
    private static Optional<Blob> readBlob(XMLStreamReader xml, Set<String> wanted) throws XMLStreamException {
        String path = "";
        Map<String, String> facts = new HashMap<>();
        Map<String, String> metadata = new HashMap<>();
        while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
            switch (xml.getLocalName()) {
                case "Name" -> path = "true".equals(xml.getAttributeValue(null, "Encoded"))
                        ? URLDecoder.decode(xml.getElementText(), StandardCharsets.UTF_8) : xml.getElementText();
                case "Properties", "Provenance" -> readChildren(xml, facts::put);
                case "Metadata" -> readChildren(xml, (key, value) -> metadata.put(key.toLowerCase(Locale.ROOT), value));
                default -> xml.getElementText();
            }
        }
        return wanted.contains(path) ? Optional.of(blobOf(path, facts, metadata)) : Optional.empty();
    }

    private static void readChildren(XMLStreamReader xml, BiConsumer<String, String> texts) throws XMLStreamException {
        while (xml.nextTag() == XMLStreamConstants.START_ELEMENT) {
            texts.accept(xml.getLocalName(), xml.getElementText());
        }
    }

    /** It equals what {@link Blob#of} makes of the same blob. */
    private static Blob blobOf(String path, Map<String, String> facts, Map<String, String> metadata) {
        String md5 = "BlockBlob".equals(facts.get("BlobType")) ? facts.getOrDefault("Content-MD5", "") : "";
        Blob.State state = switch (facts.getOrDefault("CopyStatus", "success")) {
            case "success" -> Blob.State.WHOLE;
            case "pending" -> Blob.State.COPYING;
            default -> Blob.State.COPY_FAILED;
        };
        return new Blob(facts.get("Etag"), Long.parseLong(facts.get("Content-Length")),
                HexFormat.of().formatHex(Base64.getDecoder().decode(md5)),
                new DateTimeRfc1123(facts.get("Last-Modified")).getDateTime().toInstant(), metadata, state,
                "locked".equals(facts.get("LeaseStatus")), facts.getOrDefault("CopySource", ""), Provenance.of(path, facts::get));
    }
}
