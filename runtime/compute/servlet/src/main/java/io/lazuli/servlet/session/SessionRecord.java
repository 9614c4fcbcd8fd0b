package io.lazuli.servlet.session;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * The stored form of a session. It has no time of the last use, because the storage's own clock tells the age of a blob.
 *
 * @param maxInactiveMillis 0 or less if it never expires
 * @param attributes each serialized by itself
 */
record SessionRecord(String id, long createdMillis, long maxInactiveMillis, Map<String, byte[]> attributes) {

    private static final int VERSION = 1;

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(VERSION);
        out.writeUTF(id);
        out.writeLong(createdMillis);
        out.writeLong(maxInactiveMillis);
        out.writeInt(attributes.size());
        for (Map.Entry<String, byte[]> attribute : attributes.entrySet()) {
            out.writeUTF(attribute.getKey());
            out.writeInt(attribute.getValue().length);
            out.write(attribute.getValue());
        }
        return bytes.toByteArray();
    }

    static SessionRecord decode(byte[] bytes) throws UnreadableSessionException {
        try {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
            if (in.readByte() != VERSION) {
                throw new IOException("unknown version");
            }
            SessionRecord record = new SessionRecord(in.readUTF(), in.readLong(), in.readLong(), new HashMap<>());
            for (int left = in.readInt(); left > 0; left--) {
                String name = in.readUTF();
                int length = in.readInt();
                if (length < 0 || length > in.available()) {
                    throw new IOException("an attribute is cut off");
                }
                record.attributes.put(name, in.readNBytes(length));
            }
            return record;
        } catch (IOException e) {
            throw new UnreadableSessionException("its blob is no session", e);
        }
    }
}
