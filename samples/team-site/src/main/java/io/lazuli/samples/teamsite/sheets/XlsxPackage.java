package io.lazuli.samples.teamsite.sheets;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.springframework.util.StringUtils;

/**
 * The parts of a workbook, read within limits, so that a small file cannot fill the heap. It ignores namespaces, which are all
 * that sets the XML of a strict workbook apart.
 */
final class XlsxPackage implements Closeable {
    private static final int MAX_UNPACKED_BYTES = 100 << 20;
    private static final int MAX_TOKEN_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_PARTS = 5_000;
    /** For others, the library needs classes that the site does not have. */
    private static final Set<Integer> METHODS =
            Set.of(ZipMethod.STORED.getCode(), ZipMethod.DEFLATED.getCode(), ZipMethod.ENHANCED_DEFLATED.getCode());

    /** Gets the elements of a part in their order. */
    interface Visitor {
        /** @param attribute gives a value by its local name, or an empty text */
        void start(String name, UnaryOperator<String> attribute);

        /** @param text between this tag and the one before */
        default void end(String name, String text) {}
    }

    /** @param type the last word of its address, such as "worksheet" @param target the name of a part, or a web address */
    record Relationship(String type, String target) {}

    private final XMLInputFactory parsers = new InputFactoryImpl();
    private final Map<String, ZipArchiveEntry> parts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ZipFile zip;
    private long bytes;
    private long tokenStart;
    private long keptTexts;
    private long keptCharacters;

    XlsxPackage(byte[] file) throws IOException {
        parsers.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        parsers.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        zip = ZipFile.builder().setByteArray(file).get();
        for (ZipArchiveEntry part : Collections.list(zip.getEntries())) {
            parts.put(part.getName(), part);
            Sheet.require(parts.size(), MAX_PARTS, "parts in its workbook");
        }
    }

    boolean has(String part) {
        return parts.containsKey(part);
    }

    /** By their ids. Those of the whole package belong to the empty name. */
    Map<String, Relationship> relationships(String part) throws IOException {
        int nameStart = part.lastIndexOf('/') + 1;
        String folder = part.substring(0, nameStart);
        String list = folder + "_rels/" + part.substring(nameStart) + ".rels";
        Map<String, Relationship> found = new LinkedHashMap<>();
        if (has(list)) {
            walk(list, (name, attribute) -> {
                if (name.equals("Relationship")) {
                    String type = attribute.apply("Type");
                    String target = attribute.apply("Target");
                    keep(attribute.apply("Id") + type + folder + target);
                    found.put(attribute.apply("Id"), new Relationship(type.substring(type.lastIndexOf('/') + 1),
                            attribute.apply("TargetMode").equals("External") ? target
                                    : target.startsWith("/") ? target.substring(1) : StringUtils.cleanPath(folder + target)));
                }
            });
        }
        return found;
    }

    void walk(String part, Visitor visitor) throws IOException {
        require(has(part));
        ZipArchiveEntry entry = parts.get(part);
        require(METHODS.contains(entry.getMethod()));
        try (CheckedInputStream in = new CheckedInputStream(counting(zip.getInputStream(entry)), new CRC32())) {
            XMLStreamReader xml = parsers.createXMLStreamReader(in);
            UnaryOperator<String> attribute = name -> attribute(xml, name);
            StringBuilder text = new StringBuilder();
            int depth = 0;
            while (xml.hasNext()) {
                int event = xml.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    require(++depth <= MAX_DEPTH);
                    visitor.start(xml.getLocalName(), attribute);
                } else if (event == XMLStreamConstants.END_ELEMENT) {
                    depth--;
                    visitor.end(xml.getLocalName(), text.toString());
                } else {
                    text.append(event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA ? xml.getText() : "");
                    continue;
                }
                text.setLength(0);
                tokenStart = bytes;
            }
            // The library does not compare it, and a damaged digit is still XML.
            require(in.getChecksum().getValue() == entry.getCrc());
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }

    private static String attribute(XMLStreamReader xml, String name) {
        for (int index = 0; index < xml.getAttributeCount(); index++) {
            if (xml.getAttributeLocalName(index).equals(name)) {
                return xml.getAttributeValue(index);
            }
        }
        return "";
    }

    private InputStream counting(InputStream part) {
        tokenStart = bytes;
        return new FilterInputStream(part) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                bytes += Math.max(count, 0);
                if (bytes > MAX_UNPACKED_BYTES || bytes - tokenStart > MAX_TOKEN_BYTES) {
                    throw Refusal.tooLarge("Unpacked, a workbook can have " + Formats.bytes(MAX_UNPACKED_BYTES)
                            + ", and one value in it " + Formats.bytes(MAX_TOKEN_BYTES) + ". Save the sheet as CSV.");
                }
                return count;
            }
        };
    }

    /** Counts a text that stays in memory beside the cells of a sheet, and gives it back. */
    String keep(String text) {
        keptCharacters += text.length();
        Sheet.require(++keptTexts, Sheet.MAX_CELLS, "texts, links and styles in its workbook");
        Sheet.require(keptCharacters, 2L * Sheet.MAX_CHARACTERS, "characters in all sheets of its workbook");
        return text;
    }

    /** @throws Refusal that calls the workbook damaged */
    static void require(boolean condition) {
        if (!condition) {
            throw XlsxFile.damaged();
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
