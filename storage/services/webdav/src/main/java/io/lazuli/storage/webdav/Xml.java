package io.lazuli.storage.webdav;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.XMLConstants;
import javax.xml.namespace.QName;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.ext.Locator2;
import org.xml.sax.helpers.DefaultHandler;

/**
 * An element with its namespace, attributes and mixed content, which properties must keep. The parser of the storage protocol
 * drops these, so the JDK's reads them.
 *
 * @param texts the characters before each child, and after the last one
 */
record Xml(QName name, Map<QName, String> attributes, List<Xml> children, List<String> texts) {

    static final String DAV = "DAV:";
    static final int MAX_DEPTH = 32;
    static final int MAX_ELEMENTS = 512;

    private static final QName LANGUAGE = new QName(XMLConstants.XML_NS_URI, "lang");
    private static final SAXParserFactory PARSERS = SAXParserFactory.newDefaultNSInstance();

    /** @throws DavException 400 if it is not well-formed, is too large or has a DTD */
    static Xml parse(byte[] document) {
        Builder builder = new Builder();
        try {
            newParser().parse(new ByteArrayInputStream(document), builder);
        } catch (SAXException | IOException wrong) {
            throw new DavException(400, "The XML cannot be read: " + wrong.getMessage());
        }
        return builder.root;
    }

    /** The same for a body whose root must be this element of WebDAV. */
    static Xml parse(byte[] document, String root) {
        Xml parsed = parse(document);
        if (!parsed.is(root)) {
            throw new DavException(400, "The body must be a DAV:" + root + ".");
        }
        return parsed;
    }

    private static synchronized SAXParser newParser() {
        try {
            PARSERS.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            PARSERS.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            return PARSERS.newSAXParser();
        } catch (ParserConfigurationException | SAXException missing) {
            throw new IllegalStateException("the JDK's XML parser cannot refuse DTDs", missing);
        }
    }

    static QName dav(String localName) {
        return new QName(DAV, localName);
    }

    boolean is(String davName) {
        return name.equals(dav(davName));
    }

    Optional<Xml> child(String davName) {
        return children.stream().filter(child -> child.is(davName)).findFirst();
    }

    String text() {
        return String.join("", texts);
    }

    /** The children, each with the {@code xml:lang} that it has inherited. */
    List<Xml> childrenWithLanguage() {
        return !attributes.containsKey(LANGUAGE) ? children : children.stream().map(child -> {
            Map<QName, String> all = new LinkedHashMap<>(child.attributes);
            all.putIfAbsent(LANGUAGE, attributes.get(LANGUAGE));
            return new Xml(child.name, all, child.children, child.texts);
        }).toList();
    }

    /** For a document in which {@code D} stands for WebDAV's namespace, and which has no default namespace. */
    String write() {
        return write("");
    }

    private String write(String outerDefault) {
        boolean prefixed = !prefix(name).isEmpty();
        String innerDefault = prefixed ? outerDefault : name.getNamespaceURI();
        StringBuilder out = new StringBuilder("<").append(prefix(name)).append(name.getLocalPart());
        if (!innerDefault.equals(outerDefault)) {
            out.append(" xmlns=\"").append(escapeAttribute(innerDefault)).append('"');
        }
        int declared = 0;
        for (Map.Entry<QName, String> attribute : attributes.entrySet()) {
            String prefix = prefix(attribute.getKey());
            if (prefix.isEmpty() && !attribute.getKey().getNamespaceURI().isEmpty()) {
                prefix = "a" + declared + ":";
                out.append(" xmlns:a").append(declared++).append("=\"")
                        .append(escapeAttribute(attribute.getKey().getNamespaceURI())).append('"');
            }
            out.append(' ').append(prefix).append(attribute.getKey().getLocalPart())
                    .append("=\"").append(escapeAttribute(attribute.getValue())).append('"');
        }
        if (children.isEmpty() && texts.getFirst().isEmpty()) {
            return out.append("/>").toString();
        }
        out.append('>').append(escape(texts.getFirst()));
        for (int i = 0; i < children.size(); i++) {
            out.append(children.get(i).write(innerDefault)).append(escape(texts.get(i + 1)));
        }
        return out.append("</").append(prefix(name)).append(name.getLocalPart()).append('>').toString();
    }

    /** An element with nothing but text, written as by {@link #write()}. */
    static String element(QName name, String text) {
        return new Xml(name, Map.of(), List.of(), List.of(text)).write();
    }

    /** Explorer understands WebDAV's elements only with a prefix. */
    private static String prefix(QName name) {
        return switch (name.getNamespaceURI()) {
            case DAV -> "D:";
            case XMLConstants.XML_NS_URI -> "xml:";
            default -> "";
        };
    }

    /** A character that XML does not allow becomes U+FFFD, so that one odd name never spoils a whole answer. */
    static String escape(String text) {
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            switch (c) {
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '&' -> out.append("&amp;");
                case '\r' -> out.append("&#13;");
                case '\n', '\t' -> out.append((char) c);
                default -> out.appendCodePoint(c < ' ' || c == 0xFFFE || c == 0xFFFF ? 0xFFFD : c);
            }
        });
        return out.toString();
    }

    private static String escapeAttribute(String text) {
        return escape(text).replace("\"", "&quot;").replace("\n", "&#10;").replace("\t", "&#9;");
    }

    private static final class Builder extends DefaultHandler {

        private final Deque<Xml> open = new ArrayDeque<>();
        private final StringBuilder text = new StringBuilder();
        private Locator locator;
        private Xml root;
        private int elements;

        @Override
        public void setDocumentLocator(Locator given) {
            locator = given;
        }

        @Override
        public void startElement(String namespace, String localName, String written, Attributes given) throws SAXException {
            if (open.size() == MAX_DEPTH || ++elements > MAX_ELEMENTS) {
                throw new SAXException("It has more than " + MAX_ELEMENTS + " elements or " + MAX_DEPTH + " levels.");
            }
            // Names of XML 1.1 would make the answers unreadable in which they appear.
            if (locator instanceof Locator2 document && !"1.0".equals(document.getXMLVersion())) {
                throw new SAXException("Only XML 1.0 is understood.");
            }
            Map<QName, String> attributes = new LinkedHashMap<>();
            for (int i = 0; i < given.getLength(); i++) {
                attributes.put(name(given.getURI(i), given.getLocalName(i)), given.getValue(i));
            }
            Xml element = new Xml(name(namespace, localName), attributes, new ArrayList<>(), new ArrayList<>());
            if (open.isEmpty()) {
                root = element;
            } else {
                endText();
                open.peek().children.add(element);
            }
            open.push(element);
        }

        /** The JDK lets a name pass that begins with a colon. */
        private static QName name(String namespace, String localName) throws SAXException {
            if (localName.contains(":")) {
                throw new SAXException("A name has an empty prefix.");
            }
            return new QName(namespace, localName);
        }

        @Override
        public void characters(char[] characters, int start, int length) {
            text.append(characters, start, length);
        }

        @Override
        public void endElement(String namespace, String localName, String written) {
            endText();
            open.pop();
        }

        private void endText() {
            open.element().texts.add(text.toString());
            text.setLength(0);
        }
    }
}
