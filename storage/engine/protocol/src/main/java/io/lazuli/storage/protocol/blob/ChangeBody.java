package io.lazuli.storage.protocol.blob;

import io.lazuli.security.PercentCoding;
import io.lazuli.storage.partition.blob.BlobChange;
import io.lazuli.storage.partition.blob.ChangePage;
import io.lazuli.storage.partition.blob.MovePeer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Changes as text: a line {@code KIND ETAG LENGTH MILLIS NAME} for each, then {@code more CURSOR} or {@code end CURSOR}.
 * XML would be four times as long, and cannot hold every name. On request, a change is followed by the lines
 * {@code by AUTHOR}, {@code from ETAG NAME} and {@code to ETAG NAME}, each behind a space.
 */
final class ChangeBody {

    static final String TYPE = "text/plain; charset=utf-8";

    private static final char DELETE = 0x7f;

    private ChangeBody() {}

    static byte[] write(ChangePage page, Optional<ProvenanceView> provenance) {
        StringBuilder text = new StringBuilder();
        for (BlobChange change : page.changes()) {
            text.append(letter(change.kind())).append(' ').append(change.etag().isEmpty() ? "-" : change.etag().replace("\"", ""))
                    .append(' ').append(change.lengthBytes()).append(' ').append(change.dateMillis()).append(' ');
            endLineWith(change.name(), text);
            provenance.filter(view -> change.attribution() != null).ifPresent(view -> appendProvenance(change, view, text));
        }
        text.append(page.more() ? "more " : "end ").append(page.cursor()).append('\n');
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void appendProvenance(BlobChange change, ProvenanceView view, StringBuilder text) {
        view.visible(change.attribution().author()).ifPresent(author -> endLineWith(author, text.append(" by ")));
        view.visible(change.attribution().moveSource()).ifPresent(source -> appendPeer(" from ", source, text));
        view.visible(change.attribution().moveTarget()).ifPresent(target -> appendPeer(" to ", target, text));
    }

    private static void appendPeer(String key, MovePeer peer, StringBuilder text) {
        endLineWith(peer.name(), text.append(key).append(peer.etag().replace("\"", "")).append(' '));
    }

    private static char letter(BlobChange.Kind kind) {
        return switch (kind) {
            case WRITTEN -> 'W';
            case PROPERTIES -> 'P';
            case INCOMPLETE -> 'I';
            case DELETED -> 'D';
        };
    }

    private static void endLineWith(String name, StringBuilder text) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c < ' ' || c == '%' || c == DELETE) {
                text.append(PercentCoding.encode(String.valueOf(c)));
            } else {
                text.append(c);
            }
        }
        text.append('\n');
    }
}
