package org.apache.pekko.example;

import org.apache.pekko.serialization.JSerializer;

/** Stands for a value of one of Pekko's libraries, which registers a serializer for it. */
public record Offset(byte position) {

    /** Made by Pekko. */
    public static final class Serializer extends JSerializer {

        @Override
        public int identifier() {
            return 4_711;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object value) {
            return new byte[] {((Offset) value).position()};
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
            return new Offset(bytes[0]);
        }
    }
}
