package io.lazuli.samples.guestbook;

import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a visitor sends. Markup in the texts is kept as it is: the page shows it as text.
 *
 * @param id made by the sender, and the same in every repeat
 */
record Signature(String id, String name, String message, Optional<Picture> picture) {

    static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{8,64}");
    static final int MAX_NAME_CHARS = 60;
    static final int MAX_MESSAGE_CHARS = 500;

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\n]]");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]*");

    /** @throws Refusal if a field is missing or beyond its limit */
    static Signature of(Form form) {
        if (!ID.matcher(form.get("id")).matches()) {
            throw new Refusal(HTTP_BAD_REQUEST, "The form needs an id of 8 to 64 letters, digits and hyphens, such as a UUID.");
        }
        String name = text(form, "name", MAX_NAME_CHARS).replace('\n', ' ');
        if (INVISIBLE.matcher(name).matches()) {
            throw new Refusal(HTTP_BAD_REQUEST, "Please give your name.");
        }
        return new Signature(form.get("id"), name, text(form, "message", MAX_MESSAGE_CHARS),
                Optional.of(form.get("picture")).filter(text -> !text.isEmpty()).map(Picture::ofBase64));
    }

    private static String text(Form form, String field, int maxChars) {
        String text = CONTROL.matcher(LINE_BREAK.matcher(form.get(field)).replaceAll("\n")).replaceAll(" ").strip();
        if (text.codePointCount(0, text.length()) > maxChars) {
            throw new Refusal(HTTP_BAD_REQUEST, "A " + field + " has at most " + maxChars + " characters.");
        }
        return text;
    }
}
