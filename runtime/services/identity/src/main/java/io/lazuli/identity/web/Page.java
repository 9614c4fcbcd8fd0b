package io.lazuli.identity.web;

import io.nayuki.qrcodegen.QrCode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds one page. Every text that it is given is escaped. */
final class Page {

    private static final int QR_MARGIN = 4;
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    private final String cloudName;
    private final String title;
    private final StringBuilder html = new StringBuilder();
    private boolean focused;
    private String scripts = "";

    Page(String cloudName, String title) {
        this.cloudName = cloudName;
        this.title = title;
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;").replace("'", "&#39;");
    }

    /** Gives a message of an exception its capital and its full stop. */
    static String sentence(String message) {
        return message.substring(0, 1).toUpperCase(Locale.ROOT) + message.substring(1) + (message.endsWith(".") ? "" : ".");
    }

    /** The day in UTC, as pages write it. */
    static String dayOf(long epochMillis) {
        return DAY.format(Instant.ofEpochMilli(epochMillis));
    }

    Page text(String text) {
        return add("<p>%s</p>", text);
    }

    Page hint(String text) {
        return add("<p class=\"hint\">%s</p>", text);
    }

    Page hintLink(String label, String url) {
        return add("<p class=\"hint\"><a href=\"%s\">%s</a></p>", url, label);
    }

    Page code(String text) {
        return add("<p class=\"code\">%s</p>", text);
    }

    /** An empty one is left out. */
    Page problem(String message) {
        return message.isEmpty() ? this : add("<p class=\"problem\" role=\"alert\">%s</p>", sentence(message));
    }

    /** Says that something has succeeded. An empty one is left out. */
    Page notice(String text) {
        return text.isEmpty() ? this : add("<p class=\"notice\" role=\"status\">%s</p>", text);
    }

    /** A form that goes to the issuer itself, and so gets the browser's binding and proof. */
    Page ownForm(String action, Browser browser, Map<String, String> hidden) {
        Map<String, String> fields = new TreeMap<>(hidden);
        fields.put("binding", browser.binding());
        fields.put("proof", browser.proof());
        scripts = "<script src=\"/assets/own-form.js\" data-address=\"" + escaped(browser.address()) + "\"></script>";
        return form(action, fields);
    }

    /** @param hidden empty values are left out */
    Page form(String action, Map<String, String> hidden) {
        add("<form method=\"post\" action=\"%s\">", action);
        new TreeMap<>(hidden).forEach((name, value) -> {
            if (!value.isEmpty()) {
                add("<input type=\"hidden\" name=\"%s\" value=\"%s\">", name, value);
            }
        });
        return this;
    }

    /** The first one without a value gets the focus. */
    Page field(String label, String name, String autocomplete, String value) {
        boolean focus = !focused && value.isEmpty();
        focused |= focus;
        String kind = autocomplete.endsWith("password") ? "type=\"password\""
                : autocomplete.equals("one-time-code") ? "type=\"text\" inputmode=\"numeric\"" : "type=\"text\"";
        return add("<label for=\"%2$s\">%1$s</label><input id=\"%2$s\" name=\"%2$s\" " + kind + " autocomplete=\"%3$s\""
                + " value=\"%4$s\" autocapitalize=\"none\" spellcheck=\"false\" required" + (focus ? " autofocus>" : ">"),
                label, name, autocomplete, value);
    }

    /** Tells a password manager whose password it is. */
    Page userName(String name) {
        return add("<input type=\"text\" autocomplete=\"username\" value=\"%s\" hidden>", name);
    }

    /** Ends the form. */
    Page submit(String label) {
        return add("<button type=\"submit\">%s</button></form>", label);
    }

    /** For a form that is not what the page is for. */
    Page submitPlainly(String label) {
        return add("<button type=\"submit\" class=\"plain\">%s</button></form>", label);
    }

    /** Ends the form with a second button, which sends the field {@code cancel}. */
    Page submitOrCancel(String label) {
        return add("<button type=\"submit\">%s</button>", label)
                .add("<button class=\"plain\" name=\"cancel\" value=\"yes\">Cancel</button></form>");
    }

    Page link(String label, String url) {
        return add("<a class=\"button plain\" href=\"%s\">%s</a>", url, label);
    }

    /** For the link that most people follow from this page. */
    Page mainLink(String label, String url) {
        return add("<a class=\"button\" href=\"%s\">%s</a>", url, label);
    }

    Page heading(String text) {
        return add("<h2>%s</h2>", text);
    }

    /** Ends the form with one line of a list, whose button acts on that line. */
    Page submitBeside(String name, String detail, String label) {
        return add("<div class=\"line\"><span><b>%1$s</b><small>%2$s</small></span>"
                + "<button class=\"plain\" aria-label=\"%3$s %1$s\">%3$s</button></div></form>", name, detail, label);
    }

    /** A value with a button that copies it. */
    Page copyField(String label, String id, String value) {
        return add("<div class=\"line\"><span><small>%1$s</small><code id=\"%2$s\">%3$s</code></span><button class=\"plain\""
                + " data-copy=\"%2$s\" aria-label=\"Copy: %1$s\" hidden>Copy</button></div>"
                + "<script type=\"module\" src=\"/assets/copy.js\"></script>", label, id, value);
    }

    /** A numbered list that can be folded. */
    Page steps(String summary, List<String> steps, boolean open) {
        add((open ? "<details open>" : "<details>") + "<summary>%s</summary><ol>", summary);
        steps.forEach(step -> add("<li>%s</li>", step));
        return add("</ol></details>");
    }

    /** Ends a form, which a script sends once the browser has answered these options of WebAuthn. */
    Page submitPasskey(String label, boolean plain, String origin, String options) {
        return add("<button class=\"%s\" data-origin=\"%s\" data-passkey=\"%s\">%s</button></form>", plain ? "plain" : "", origin,
                options, label).add("<noscript><p class=\"hint\">Passkeys need JavaScript.</p></noscript>")
                .add("<script src=\"/assets/passkey.js\"></script>");
    }

    /** A part that the person opens. */
    Page fold(String summary, boolean open, Consumer<Page> inside) {
        inside.accept(add("<details class=\"fold\"" + (open ? " open" : "") + "><summary>%s</summary>", summary));
        return add("</details>");
    }

    Page codes(List<String> lines) {
        return add("<pre class=\"code\">%s</pre>", String.join("\n", lines));
    }

    Page rule() {
        return add("<hr>");
    }

    Page or() {
        return add("<p class=\"or\">or</p>");
    }

    /** The browser sends the form by itself. */
    Page sendingAtOnce() {
        scripts += "<script src=\"/assets/send.js\"></script>";
        return this;
    }

    Page qrCode(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                path.append(code.getModule(x, y) ? "M" + (x + QR_MARGIN) + " " + (y + QR_MARGIN) + "h1v1h-1z" : "");
            }
        }
        return add("<svg class=\"qr\" role=\"img\" aria-label=\"QR code\" viewBox=\"0 0 %1$s %1$s\"><path d=\"%2$s\"/></svg>",
                Integer.toString(code.size + 2 * QR_MARGIN), path.toString());
    }

    WebReply reply(int status) {
        return WebReply.of(status, "text/html", """
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%1$s · %2$s</title><link rel="icon" href="/assets/icon.svg">
                <link rel="stylesheet" href="/assets/style.css">
                </head><body><main><p class="brand"><img src="/assets/icon.svg" alt="">%2$s</p><h1>%1$s</h1>
                %3$s
                </main></body></html>
                """.formatted(escaped(title), escaped(cloudName), html + scripts));
    }

    private Page add(String template, String... texts) {
        html.append(template.formatted(Stream.of(texts).map(Page::escaped).toArray()));
        return this;
    }
}
