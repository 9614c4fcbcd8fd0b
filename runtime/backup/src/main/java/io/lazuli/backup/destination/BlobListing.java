package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Page;
import io.lazuli.backup.destination.Destination.Listed;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads an answer to "List Blobs". */
final class BlobListing {

    private BlobListing() {}

    /** The names are without the address's prefix. */
    static Page<Listed> parse(byte[] xml, ContainerAddress address) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            Element root = builder.parse(new ByteArrayInputStream(xml)).getDocumentElement();
            if (!root.getTagName().equals("EnumerationResults")) {
                throw new SAXException("another document");
            }
            List<Listed> files = new ArrayList<>();
            NodeList blobs = root.getElementsByTagName("Blob");
            for (int i = 0, count = blobs.getLength(); i < count; i++) {
                Element blob = (Element) blobs.item(i);
                String name = text(blob, "Name");
                if (name.startsWith(address.prefix())) {
                    files.add(new Listed(name.substring(address.prefix().length()), Long.parseLong(text(blob, "Content-Length")),
                            DateTimeFormatter.RFC_1123_DATE_TIME.parse(text(blob, "Last-Modified"), Instant::from)));
                }
            }
            return new Page<>(files, text(root, "NextMarker"));
        } catch (ParserConfigurationException | SAXException | IOException | NumberFormatException | DateTimeParseException e) {
            throw new BackupException(Reason.FAILED, address + " does not answer with a list of blobs: is it a blob service?", e);
        }
    }

    private static String text(Element parent, String name) {
        return parent.getElementsByTagName(name).item(0) instanceof Element child ? child.getTextContent() : "";
    }
}
