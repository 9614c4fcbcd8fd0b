package io.lazuli.samples.teamsite.documents;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads the history of one path from lists of blobs. The SDK's own reader drops the provenance. */
final class VersionListing {

    private static final int MAX_VERSIONS = 10_000;

    private VersionListing() {}

    /** @param pages gives the XML of the list that begins with the path, for a marker. That of the first page is empty */
    static FileHistory read(String path, Function<String, byte[]> pages) {
        List<Library.Version> versions = new ArrayList<>();
        Optional<Library.Version> current = Optional.empty();
        String marker = "";
        do {
            Element page = parse(pages.apply(marker));
            marker = text(page, "NextMarker");
            NodeList blobs = page.getElementsByTagName("Blob");
            for (int index = 0; index < blobs.getLength(); index++) {
                Element blob = (Element) blobs.item(index);
                if (!nameOf(blob).equals(path)) {
                    marker = "";
                    break;
                }
                if (text(blob, "VersionId").isEmpty() || text(blob, "IsCurrentVersion").equals("true")) {
                    current = Optional.of(version(path, blob));
                } else if (List.of("", "success").contains(text(blob, "CopyStatus"))) {
                    versions.add(version(path, blob));
                }
            }
            versions.sort(Comparator.comparing(Library.Version::id).reversed());
            versions.subList(Math.min(MAX_VERSIONS, versions.size()), versions.size()).clear();
        } while (!marker.isEmpty());
        return new FileHistory(List.copyOf(versions), current);
    }

    private static Library.Version version(String path, Element blob) {
        return new Library.Version(path, text(blob, "VersionId"), text(blob, "Etag"),
                Long.parseLong(text(blob, "Content-Length")), Provenance.of(path, name -> textOrNull(blob, name)));
    }

    /** A name that XML cannot hold is percent-encoded. */
    private static String nameOf(Element blob) {
        Element name = (Element) blob.getElementsByTagName("Name").item(0);
        return name.getAttribute("Encoded").equals("true")
                ? URLDecoder.decode(name.getTextContent(), StandardCharsets.UTF_8) : name.getTextContent();
    }

    private static String text(Element parent, String name) {
        return Objects.toString(textOrNull(parent, name), "");
    }

    /** The list has no metadata, so no element has a name that a user has chosen. */
    private static String textOrNull(Element parent, String name) {
        return parent.getElementsByTagName(name).item(0) instanceof Element found ? found.getTextContent() : null;
    }

    private static Element parse(byte[] xml) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            return factory.newDocumentBuilder().parse(new ByteArrayInputStream(xml)).getDocumentElement();
        } catch (ParserConfigurationException | SAXException | IOException e) {
            throw new IllegalStateException("The storage's list of versions cannot be read", e);
        }
    }
}
