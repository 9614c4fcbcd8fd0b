package io.lazuli.samples.teamsite.sheets;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Walks through a workbook before the library does, with the same readers of zip and XML. The library believes each size and
 * each index in a file, so a small one could fill the heap.
 */
final class XlsxCheck {
    static final int MAX_UNPACKED_BYTES = 100 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(XlsxCheck.class);
    private static final int MAX_TOKEN_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_PARTS = 5_000;
    private static final int MAX_WIDTH = 16_384;
    /** The library looks at each array formula for each cell. */
    private static final long MAX_FORMULA_STEPS = 1_000_000_000;
    /** The library keeps all of these in memory. */
    private static final Set<String> KEPT = Set.of("si", "xf", "numFmt", "sheet", "Relationship");
    private static final Pattern ADDRESS = Pattern.compile("[A-Z]{1,3}\\d{1,7}");

    private long bytes;
    private long tokenStart;
    private long characters;
    private long kept;
    private long cells;
    private long arrayFormulas;
    private long sharedStrings;
    private long highestString = -1;
    private int cellsInRow;
    private String cellType = "";
    private boolean awaitsResult;
    private int formulasWithoutResult;
    private boolean hasStyles;
    private boolean hasWorkbook;

    private XlsxCheck() {}

    /** @throws Refusal if the file is no workbook, or too large */
    static XlsxCheck of(byte[] file) throws IOException {
        XlsxCheck check = new XlsxCheck();
        XMLInputFactory xml = new InputFactoryImpl();
        xml.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        xml.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        try (ZipFile zip = ZipFile.builder().setByteArray(file).get()) {
            if (zip.getEntry("content.xml") != null) {
                throw Refusal.invalid("This is an OpenDocument file (.ods)." + SheetFile.ADVICE);
            }
            List<ZipArchiveEntry> parts = Collections.list(zip.getEntries());
            Sheet.require(parts.size(), MAX_PARTS, "parts in its workbook");
            for (ZipArchiveEntry part : parts) {
                try (InputStream in = check.counting(zip.getInputStream(part))) {
                    check.walk(xml.createXMLStreamReader(in));
                } catch (XMLStreamException e) {
                    // If the library needs this part, it fails at the same place.
                    LOG.debug("A part of a workbook is no XML: {}", e.toString());
                }
            }
        }
        if (!check.hasWorkbook) {
            throw Refusal.invalid("This archive is no xlsx workbook. Unpack it, or open it in its program." + SheetFile.ADVICE);
        }
        sound(check.highestString < check.sharedStrings);
        return check;
    }

    boolean hasStyles() {
        return hasStyles;
    }

    int formulasWithoutResult() {
        return formulasWithoutResult;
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

    private void walk(XMLStreamReader reader) throws XMLStreamException {
        int depth = 0;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> {
                    if (reader.getLocalName().equals("v")) {
                        value(reader.getElementText());
                    } else {
                        sound(++depth <= MAX_DEPTH);
                        element(reader);
                    }
                }
                case XMLStreamConstants.END_ELEMENT -> {
                    depth--;
                    if (awaitsResult && reader.getLocalName().equals("c")) {
                        formulasWithoutResult++;
                        awaitsResult = false;
                    }
                }
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> count(reader.isWhiteSpace() && depth < 3
                        ? 0 : reader.getTextLength());
                default -> { }
            }
            tokenStart = bytes;
        }
    }

    private void element(XMLStreamReader reader) {
        String name = reader.getLocalName();
        switch (name) {
            case "workbook" -> hasWorkbook = true;
            case "styleSheet" -> hasStyles = true;
            case "si" -> sharedStrings++;
            case "row" -> cellsInRow = 0;
            case "c" -> {
                String address = reader.getAttributeValue(null, "r");
                sound(address == null ? ++cellsInRow <= MAX_WIDTH : ADDRESS.matcher(address).matches());
                cellType = Objects.toString(reader.getAttributeValue(null, "t"), "");
                Sheet.require(++cells * arrayFormulas, MAX_FORMULA_STEPS, "pairs of a cell and an array formula");
            }
            case "f" -> {
                awaitsResult = !cellType.equals("str");
                arrayFormulas += "array".equals(reader.getAttributeValue(null, "t")) ? 1 : 0;
                kept += reader.getAttributeValue(null, "ref") == null ? 0 : 1;
            }
            default -> { }
        }
        if (KEPT.contains(name)) {
            kept++;
            IntStream.range(0, reader.getAttributeCount()).forEach(index -> count(reader.getAttributeValue(index).length()));
        }
        Sheet.require(kept, Sheet.MAX_CELLS, "texts and styles in its workbook");
    }

    private void value(String text) {
        awaitsResult &= text.isEmpty();
        if (cellType.equals("s") && !text.isEmpty()) {
            highestString = Math.max(highestString, Long.parseLong(text));
        }
    }

    /** The workbook has more text than one of its sheets, such as its formulas. */
    private void count(int more) {
        characters += more;
        Sheet.require(characters, 2L * Sheet.MAX_CHARACTERS, "characters in all sheets of its workbook");
    }

    private static void sound(boolean condition) {
        if (!condition) {
            throw XlsxFile.damaged();
        }
    }
}
