package io.lazuli.sync.remote;

import io.lazuli.security.PercentCoding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads lists of blobs and of blocks entry by entry. A tree of the whole document would take many times its size. */
final class XmlRecords {

    /** Both kinds of lists have their entries on the third level. */
    private static final int ENTRY_DEPTH = 3;

    /** The texts of an entry's elements by their names, and apart from them those in {@code Metadata}. */
    record Entry(Map<String, String> fields, Map<String, String> metadata) {

        String text(String name) {
            return fields.getOrDefault(name, "");
        }
    }

    private XmlRecords() {}

    /**
     * @param handler gets each entry, with the name of the element around it. It may throw what parsers of numbers and dates do.
     * @return the texts of the root's children
     */
    static Entry read(byte[] body, String rootName, BiConsumer<String, Entry> handler) throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        // A document may otherwise have only 100,000 escapes such as "&amp;".
        factory.setProperty("jdk.xml.totalEntitySizeLimit", 0);
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", 0);
        try {
            XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(body));
            xml.nextTag();
            xml.require(XMLStreamConstants.START_ELEMENT, null, rootName);
            return read(xml, handler);
        } catch (XMLStreamException | IllegalArgumentException | DateTimeException e) {
            throw new IOException("the cloud sent a list that this program cannot read: " + e.getMessage(), e);
        }
    }

    private static Entry read(XMLStreamReader xml, BiConsumer<String, Entry> handler) throws XMLStreamException {
        Entry root = new Entry(new HashMap<>(), Map.of());
        Entry entry = root;
        Deque<String> open = new ArrayDeque<>();
        open.push(xml.getLocalName());
        StringBuilder text = new StringBuilder();
        boolean encoded = false;
        while (!open.isEmpty()) {
            switch (xml.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    open.push(xml.getLocalName());
                    text.setLength(0);
                    encoded = "true".equals(xml.getAttributeValue(null, "Encoded"));
                    entry = open.size() == ENTRY_DEPTH ? new Entry(new HashMap<>(), new HashMap<>()) : entry;
                }
                case XMLStreamConstants.CHARACTERS ->
                        text.append(xml.getTextCharacters(), xml.getTextStart(), xml.getTextLength());
                case XMLStreamConstants.END_ELEMENT -> {
                    boolean endsEntry = open.size() == ENTRY_DEPTH;
                    String name = open.pop();
                    if (endsEntry) {
                        handler.accept(open.peek(), entry);
                        entry = root;
                    } else {
                        ("Metadata".equals(open.peek()) ? entry.metadata() : entry.fields())
                                .put(name, encoded ? PercentCoding.decode(text.toString()) : text.toString());
                    }
                    text.setLength(0);
                }
                default -> { }
            }
        }
        return root;
    }
}
