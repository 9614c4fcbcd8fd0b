package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.PlainText;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.customers.CardReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a file by what is in it, whatever its name says. */
final class SheetFile {
    static final List<String> CHARSETS = List.of("UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252", "windows-1250", "windows-1251",
            "windows-1253", "windows-1254", "x-MacRoman", "IBM850", "Shift_JIS", "GBK", "EUC-KR");
    static final String ADVICE = " Save it as an Excel workbook (.xlsx) or as CSV, and import that.";

    private static final int HEAD_BYTES = 4_096;
    private static final Pattern CARD = Pattern.compile("(?i)\\s*BEGIN:VCARD");
    private static final Pattern CARD_CHARSET = Pattern.compile("(?i);CHARSET=\"?(\\p{Alnum}[\\w-]{1,30})");
    private static final Pattern OTHER_TEXT = Pattern.compile("(?i)\\s*(<[?!]|<html|<table|%PDF|\\{\\\\rtf|[\\[{\\s]*\\{\\s*\")");

    private SheetFile() {}

    /** @throws Refusal that says what to do with a file that cannot be read */
    static Sheet read(byte[] file, Options options) {
        String head = new String(file, 0, Math.min(file.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        if (head.startsWith("\u00D0\u00CF\u0011\u00E0")) {
            throw Refusal.invalid("This is an old Office file (.xls), or one with a password. Remove any password." + ADVICE);
        }
        Sheet sheet = head.startsWith("PK\3\4") ? XlsxFile.read(file, options) : readText(file, head, options);
        if (sheet.lines().isEmpty() && options.form().isEmpty()) {
            throw Refusal.invalid("The file is empty.");
        }
        return sheet;
    }

    private static Sheet readText(byte[] file, String head, Options options) {
        Charset guessed = charset(file, head);
        Charset charset = options.text("charset").map(name -> Charset.forName(Stream.concat(CHARSETS.stream(),
                Stream.of(guessed.name())).filter(name::equals).findFirst().orElseThrow(() -> Options.wrong("charset"))))
                .orElse(guessed);
        // Files that were joined have a byte order mark at each seam.
        String text = new String(file, charset).replace("\uFEFF", "");
        String start = text.substring(0, Math.min(text.length(), HEAD_BYTES));
        long controls = start.chars().filter(character -> character < ' ' && !Character.isWhitespace(character)).count();
        if (charset.equals(guessed) && (OTHER_TEXT.matcher(start).lookingAt() || controls > 2 + start.length() / 20)) {
            throw Refusal.invalid("This is no CSV, xlsx or vCard file. If it has a table, open it in a spreadsheet." + ADVICE);
        }
        Sheet sheet = CARD.matcher(start).lookingAt() ? cards(text.stripLeading(), charset)
                : CsvFile.read(text, charset, options);
        if (text.indexOf('\uFFFD') >= 0) {
            sheet.note("Some characters cannot be read, and appear as “\uFFFD”. Try another character set.");
        } else if (options.text("charset").isEmpty() && !charset.name().startsWith("UTF")) {
            sheet.note("The file is read as " + charset.name() + ". If letters look wrong, choose another character set.");
        }
        return sheet;
    }

    private static Charset charset(byte[] file, String head) {
        return PlainText.unicodeOf(file, false).or(() -> CARD_CHARSET.matcher(head).results().map(found -> found.group(1))
                .filter(Charset::isSupported).map(Charset::forName)
                .filter(named -> !named.name().startsWith("UTF") && !named.equals(StandardCharsets.ISO_8859_1)).findFirst())
                .orElse(PlainText.WESTERN);
    }

    /** Each card is a line, below a line of headings that has the number 0. */
    private static Sheet cards(String text, Charset charset) {
        CardSheet cards = new CardSheet(new Sheet.Source(Sheet.Format.VCARD, List.of(), 0, charset.name(), Separator.COMMA), 0);
        int number = 0;
        for (Iterator<CardReader.Card> read = CardReader.read(text).iterator(); read.hasNext();) {
            cards.add(++number, read.next());
        }
        return cards.finish();
    }
}
