package io.lazuli.storage.client;

import javax.xml.parsers.DocumentBuilder;
import org.xml.sax.helpers.DefaultHandler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Reads answers of the blob service. A body of another form gives an {@link IOException}, and so does a document type. */
public final class BlobXml {

    /** A blob in a list. */
    public record Listed(String name, long lengthBytes, Instant modified) {}

    /** A page of a list. Its {@code nextMarker} is empty if it is the last. */
    public record Page(List<Listed> blobs, List<String> prefixes, String nextMarker) {}

    private BlobXml() {}

    /** The answer to {@link BlobCalls#list}. */
    public static Page page(byte[] body) throws IOException {
        Element root = parse(body, "EnumerationResults");
        try {
            return new Page(
                    elements(root, "Blob").map(blob -> new Listed(
                            text(blob, "Name"), Long.parseLong(text(blob, "Content-Length")),
                            DateTimeFormatter.RFC_1123_DATE_TIME.parse(text(blob, "Last-Modified"), Instant::from))).toList(),
                    elements(root, "BlobPrefix").map(prefix -> text(prefix, "Name")).toList(), text(root, "NextMarker"));
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The answer to {@link BlobCalls#uncommittedBlocks}: bytes by the id of their block. */
    public static Map<String, Long> blockLengths(byte[] body) throws IOException {
        try {
            return elements(parse(body, "BlockList"), "Block").collect(Collectors.toMap(
                    block -> text(block, "Name"), block -> Long.parseLong(text(block, "Size")), (earlier, later) -> later));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The first line of a refusal's message. It may repeat the URL, with its signature. */
    public static String errorMessage(byte[] body) throws IOException {
        return text(parse(body, "Error"), "Message").lines().findFirst().orElse("");
    }

    private static Element parse(byte[] body, String rootName) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler());
            Element root = builder.parse(new ByteArrayInputStream(body)).getDocumentElement();
            if (!root.getTagName().equals(rootName)) {
                throw new IOException("the document is no " + rootName);
            }
            return root;
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Stream<Element> elements(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }

    /** A name with characters that XML cannot carry comes percent-encoded. */
    private static String text(Element parent, String name) {
        if (!(parent.getElementsByTagName(name).item(0) instanceof Element child)) {
            return "";
        }
        String text = child.getTextContent();
        return child.getAttribute("Encoded").equals("true")
                ? URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8) : text;
    }
}
