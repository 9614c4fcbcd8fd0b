package io.lazuli.cli.report;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A report as one printable file. It is ASCII, so the character set of the terminal does not matter. */
final class HtmlPage {
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%1$s</title>
            <style>
              body { font: 14px/1.4 system-ui, sans-serif; color: #1b2130; max-width: 68em; margin: 3em auto; padding: 0 1em }
              h1 { color: #1f3f94; margin: 0 0 .4em; overflow-wrap: anywhere }
              p { margin: .2em 0 }
              table { border-collapse: collapse; width: 100%%; margin-top: 2em }
              th, td { padding: .3em .6em; text-align: left; vertical-align: top; white-space: nowrap }
              td.long { white-space: normal; overflow-wrap: anywhere; min-width: 12em }
              th { border-bottom: 2px solid #1f3f94 }
              tr { break-inside: avoid }
              .number { text-align: right; font-variant-numeric: tabular-nums }
              .subtotal td { border-top: 1px solid #b8bfce; font-weight: 600; padding-bottom: 1.4em }
              .total td { border-top: 2px solid #1f3f94; font-weight: 700 }
              @page { margin: 15mm }
              @media print { body { font-size: 8pt; margin: 0; padding: 0 } }
            </style>
            <h1>%1$s</h1>
            %2$s<table>
            <thead><tr>%3$s</tr></thead>
            <tbody>
            %4$s</tbody>
            </table>
            </html>""";
    private static final int MAX_UNWRAPPED_CHARS = 26;

    private HtmlPage() {}

    static String of(Report report) {
        String notes = report.notes().stream().map(note -> "<p>" + escape(note) + "</p>\n").collect(Collectors.joining());
        String rows = report.lines().stream().map(line -> "<tr class=\"" + line.kind().name().toLowerCase(Locale.ROOT) + "\">"
                + cells(report, "td", line.cells()) + "</tr>\n").collect(Collectors.joining());
        return PAGE.formatted(escape(report.title()), notes, cells(report, "th", report.columns()), rows);
    }

    private static String cells(Report report, String element, List<String> texts) {
        StringBuilder html = new StringBuilder();
        for (int i = 0; i < texts.size(); i++) {
            String wrapping = texts.get(i).length() > MAX_UNWRAPPED_CHARS ? " class=\"long\"" : "";
            String style = report.numeric().contains(report.columns().get(i)) ? " class=\"number\"" : wrapping;
            html.append("<%1$s%2$s>%3$s</%1$s>".formatted(element, style, escape(texts.get(i))));
        }
        return html.toString();
    }

    private static String escape(String text) {
        return text.codePoints().mapToObj(c -> c < ' ' || c > '~' || "<>&\"".indexOf(c) >= 0 ? "&#" + c + ";"
                : Character.toString(c)).collect(Collectors.joining());
    }
}
