package io.lazuli.database.supervisor;

import io.lazuli.database.model.StoredJson;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Event;
import io.lazuli.storage.journal.RoleJournals;
import java.io.NotSerializableException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Writes the events and snapshots of supervisors as JSON. The manifest is the record's name and a version. */
public final class StoredSerializer extends SerializerWithStringManifest {

    private static final String VERSION = "/1";

    @Override
    public int identifier() {
        return RoleJournals.DATABASE_SERIALIZER_ID;
    }

    @Override
    public String manifest(Object stored) {
        return stored.getClass().getSimpleName() + VERSION;
    }

    @Override
    public byte[] toBinary(Object stored) {
        return StoredJson.write(stored).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        Class<?> type = Stream.concat(Stream.of(DatabaseState.class), Stream.of(Event.class.getPermittedSubclasses()))
                .filter(known -> manifest.equals(known.getSimpleName() + VERSION)).findAny()
                .orElseThrow(() -> new NotSerializableException("this version does not know a database's " + manifest));
        return StoredJson.read(new String(bytes, StandardCharsets.UTF_8), type);
    }
}
