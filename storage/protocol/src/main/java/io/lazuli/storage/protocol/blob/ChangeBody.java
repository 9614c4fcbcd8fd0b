package io.lazuli.storage.protocol.blob;

import io.lazuli.security.PercentCoding;
import io.lazuli.storage.partition.blob.BlobChange;
import io.lazuli.storage.partition.blob.ChangePage;
import java.nio.charset.StandardCharsets;

/**
 * Changes as text: a line {@code KIND ETAG LENGTH MILLIS NAME} for each, then {@code more CURSOR} or {@code end CURSOR}.
 * XML would be four times as long, and cannot hold every name.
 */
final class ChangeBody {

    static final String TYPE = "text/plain; charset=utf-8";

    private static final char DELETE = 0x7f;

    private ChangeBody() {}

    static byte[] write(ChangePage page) {
        StringBuilder text = new StringBuilder();
        for (BlobChange change : page.changes()) {
            text.append(letter(change.kind())).append(' ').append(change.etag().isEmpty() ? "-" : change.etag().replace("\"", ""))
                    .append(' ').append(change.lengthBytes()).append(' ').append(change.dateMillis()).append(' ');
            appendName(change.name(), text);
            text.append('\n');
        }
        text.append(page.more() ? "more " : "end ").append(page.cursor()).append('\n');
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static char letter(BlobChange.Kind kind) {
        return switch (kind) {
            case WRITTEN -> 'W';
            case PROPERTIES -> 'P';
            case INCOMPLETE -> 'I';
            case DELETED -> 'D';
        };
    }

    private static void appendName(String name, StringBuilder text) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < ' ' || c == '%' || c == DELETE) {
                text.append(PercentCoding.encode(String.valueOf(c)));
            } else {
                text.append(c);
            }
        }
    }
}
