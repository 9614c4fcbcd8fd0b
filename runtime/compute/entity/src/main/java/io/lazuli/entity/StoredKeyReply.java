package io.lazuli.entity;

import io.lazuli.api.entity.EntityApi;
import io.lazuli.fabric.state.ReminderRows;
import io.lazuli.fabric.state.StoredKey;
import io.lazuli.storage.journal.RoleJournal;
import io.lazuli.storage.journal.StoredEvent;
import io.lazuli.storage.journal.StoredPayload;
import io.lazuli.support.link.JournalEntry;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Makes what a key has stored readable, without the role's classes. Pure. */
final class StoredKeyReply {

    /** Of one event or command. */
    static final int MAX_SHOWN_BYTES = 16 << 10;

    /** The ids of Pekko's own serializers. */
    private static final int PEKKO_BYTES = 4;
    private static final int PEKKO_LONG = 18;
    private static final int PEKKO_INT = 19;
    private static final int PEKKO_STRING = 20;
    private static final int PEKKO_BOOLEAN = 35;
    private static final Pattern QUALIFIER = Pattern.compile("^.*[.$](?=.)");

    private StoredKeyReply() {}

    static EntityApi.Stored of(StoredKey stored) {
        return new EntityApi.Stored(stored.reminders().stream().map(StoredKeyReply::reminder).toList(), stored.moreReminders(),
                stored.events().events().stream().map(StoredKeyReply::event).toList(), stored.events().more());
    }

    private static EntityApi.Reminder reminder(ReminderRows.Reminder reminder) {
        return new EntityApi.Reminder(
                reminder.due().name(), reminder.due().millis(), reminder.attempts(), text("json", reminder.command()));
    }

    private static EntityApi.Event event(RoleJournal.Numbered numbered) {
        StoredEvent event = numbered.event();
        // Only a durable state is stored without a writer.
        return new EntityApi.Event(numbered.sequenceNr(), event.timestampMillis(), type(event.payload()),
                event.writerUuid().isEmpty(), content(event.payload()));
    }

    private static String type(StoredPayload payload) {
        return switch (payload.serializerId()) {
            case PEKKO_BYTES -> "byte[]";
            case PEKKO_LONG -> "Long";
            case PEKKO_INT -> "Integer";
            case PEKKO_STRING -> "String";
            case PEKKO_BOOLEAN -> "Boolean";
            case JournalEntry.Payload.JSON -> QUALIFIER.matcher(payload.manifest()).replaceFirst("");
            default -> ("serializer " + payload.serializerId() + " " + payload.manifest()).strip();
        };
    }

    /** Role code is not trusted to give a number its proper length. */
    private static EntityApi.Content content(StoredPayload payload) {
        byte[] bytes = payload.bytes();
        ByteBuffer number = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        return switch (payload.serializerId()) {
            case JournalEntry.Payload.JSON -> text("json", bytes);
            case PEKKO_STRING -> text("text", bytes);
            case PEKKO_LONG -> bytes.length == Long.BYTES ? literal(number.getLong(), bytes) : hex(bytes);
            case PEKKO_INT -> bytes.length == Integer.BYTES ? literal(number.getInt(), bytes) : hex(bytes);
            case PEKKO_BOOLEAN -> bytes.length == 1 ? literal(bytes[0] != 0, bytes) : hex(bytes);
            default -> hex(bytes);
        };
    }

    private static EntityApi.Content literal(Object value, byte[] bytes) {
        return new EntityApi.Content("json", value.toString(), bytes.length, false);
    }

    private static EntityApi.Content text(String format, byte[] utf8) {
        int end = Math.min(utf8.length, MAX_SHOWN_BYTES);
        while (end > 0 && end < utf8.length && continuesCharacter(utf8[end])) {
            end--;
        }
        return new EntityApi.Content(format, new String(utf8, 0, end, StandardCharsets.UTF_8), utf8.length, end < utf8.length);
    }

    private static boolean continuesCharacter(byte utf8) {
        return (utf8 & 0xC0) == 0x80;
    }

    private static EntityApi.Content hex(byte[] bytes) {
        int end = Math.min(bytes.length, MAX_SHOWN_BYTES);
        return new EntityApi.Content("hex", HexFormat.of().formatHex(bytes, 0, end), bytes.length, end < bytes.length);
    }
}
