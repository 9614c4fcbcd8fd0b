package io.lazuli.host.link;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Frames as bytes, by their declared types: components in their order, a sealed type's subtype by its position. Role code
 * writes what a node reads, so nothing but these types is ever made, and a length is believed only up to the bytes at hand.
 */
final class FrameCodec {

    static final int MAX_ELEMENTS = 10_000;
    /** In a whole frame, so that small elements cannot make it many times as large in memory. */
    private static final int MAX_VALUES = 200_000;
    private static final int USUAL_FRAME_BYTES = 512;

    private interface Writer {
        void write(DataOutputStream out, Object value) throws IOException, ReflectiveOperationException;
    }

    private interface Reader {
        Object read(Input in) throws ReflectiveOperationException;
    }

    private record Codec(Writer writer, Reader reader) {}

    private static final class Input {
        private final ByteBuffer bytes;
        private int values;

        Input(byte[] frame) {
            bytes = ByteBuffer.wrap(frame);
        }

        Object read(Codec codec) throws ReflectiveOperationException {
            Objects.checkIndex(values++, MAX_VALUES);
            return codec.reader().read(this);
        }

        ByteBuffer slice(int bytesEach) {
            int length = bytesEach * Objects.checkIndex(bytes.getInt(), bytes.remaining() / bytesEach + 1);
            ByteBuffer slice = bytes.slice(bytes.position(), length);
            bytes.position(bytes.position() + length);
            return slice;
        }
    }

    private static final Map<Type, Codec> PLAIN = Map.of(
            long.class, new Codec((out, value) -> out.writeLong((Long) value), in -> in.bytes.getLong()),
            int.class, new Codec((out, value) -> out.writeInt((Integer) value), in -> in.bytes.getInt()),
            boolean.class, new Codec((out, value) -> out.writeBoolean((Boolean) value), in -> in.bytes.get() != 0),
            byte[].class, new Codec((out, value) -> {
                out.writeInt(((byte[]) value).length);
                out.write((byte[]) value);
            }, in -> {
                ByteBuffer slice = in.slice(1);
                byte[] bytes = new byte[slice.remaining()];
                slice.get(bytes);
                return bytes;
            }));
    /** UTF-16, since a persistence id may be any Java string. */
    private static final Codec ANY_STRING = new Codec((out, value) -> {
        String text = (String) value;
        byte[] bytes = new byte[Character.BYTES * text.length()];
        ByteBuffer.wrap(bytes).asCharBuffer().put(text);
        out.writeInt(text.length());
        out.write(bytes);
    }, in -> in.slice(Character.BYTES).asCharBuffer().toString());
    /** UTF-8, in which the limits of hubs are counted. An absent payload is null. */
    private static final Codec TEXT_OR_NULL = new Codec((out, value) -> {
        out.writeBoolean(value != null);
        if (value != null) {
            PLAIN.get(byte[].class).writer().write(out, ((String) value).getBytes(StandardCharsets.UTF_8));
        }
    }, in -> {
        ByteBuffer slice = in.bytes.get() == 0 ? null : in.slice(1);
        return slice == null ? null : new String(slice.array(), slice.arrayOffset(), slice.remaining(), StandardCharsets.UTF_8);
    });
    private static final Codec FRAME = of(Frame.class, ANY_STRING);

    /** Is loaded when a run first uses workflows. */
    private static final class Workflows {
        static final Codec MESSAGE = of(WorkflowMessage.class, TEXT_OR_NULL);
    }

    private FrameCodec() {}

    static byte[] write(Frame frame) {
        return write(FRAME, frame);
    }

    static Frame read(byte[] bytes) throws IOException {
        return (Frame) read(FRAME, bytes);
    }

    static byte[] writeBody(WorkflowMessage message) {
        return write(Workflows.MESSAGE, message);
    }

    static WorkflowMessage readBody(byte[] bytes) throws IOException {
        return (WorkflowMessage) read(Workflows.MESSAGE, bytes);
    }

    private static byte[] write(Codec codec, Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(USUAL_FRAME_BYTES);
        try {
            codec.writer().write(new DataOutputStream(bytes), value);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return bytes.toByteArray();
    }

    private static Object read(Codec codec, byte[] bytes) throws IOException {
        Input in = new Input(bytes);
        try {
            Object value = in.read(codec);
            if (in.bytes.hasRemaining()) {
                throw new IOException("a frame is longer than its content");
            }
            return value;
        } catch (BufferUnderflowException | IndexOutOfBoundsException | ReflectiveOperationException e) {
            throw new IOException("a frame is malformed", e);
        }
    }

    /** @param string for all strings within the type */
    private static Codec of(Type type, Codec string) {
        if (type instanceof ParameterizedType generic) {
            Codec first = of(generic.getActualTypeArguments()[0], string);
            if (generic.getRawType() == Map.class) {
                return ofMap(first, of(generic.getActualTypeArguments()[1], string));
            }
            Codec list = ofList(first);
            return generic.getRawType() == List.class ? list : new Codec(
                    (out, value) -> list.writer().write(out, ((Optional<?>) value).map(List::of).orElse(List.of())),
                    in -> in.read(list) instanceof List<?> one && !one.isEmpty()
                            ? Optional.of(one.getFirst()) : Optional.empty());
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            Object[] constants = plain.getEnumConstants();
            return new Codec((out, value) -> out.writeByte(((Enum<?>) value).ordinal()), in -> constants[in.bytes.get()]);
        }
        if (plain.isSealed()) {
            return ofSealed(List.of(plain.getPermittedSubclasses()), string);
        }
        if (plain.isRecord()) {
            return ofRecord(plain, string);
        }
        return plain == String.class ? string : Objects.requireNonNull(PLAIN.get(plain), plain.getName());
    }

    private static Codec ofMap(Codec key, Codec content) {
        return new Codec((out, value) -> {
            out.writeInt(((Map<?, ?>) value).size());
            for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
                key.writer().write(out, entry.getKey());
                content.writer().write(out, entry.getValue());
            }
        }, in -> {
            Map<Object, Object> map = new HashMap<>();
            for (int left = Objects.checkIndex(in.bytes.getInt(), MAX_ELEMENTS + 1); left > 0; left--) {
                map.put(in.read(key), in.read(content));
            }
            return map;
        });
    }

    private static Codec ofList(Codec element) {
        return new Codec((out, value) -> {
            out.writeInt(((List<?>) value).size());
            for (Object each : (List<?>) value) {
                element.writer().write(out, each);
            }
        }, in -> {
            List<Object> list = new ArrayList<>();
            for (int left = Objects.checkIndex(in.bytes.getInt(), MAX_ELEMENTS + 1); left > 0; left--) {
                list.add(in.read(element));
            }
            return list;
        });
    }

    private static Codec ofSealed(List<Class<?>> subtypes, Codec string) {
        List<Codec> codecs = subtypes.stream().map(subtype -> of(subtype, string)).toList();
        return new Codec((out, value) -> {
            int position = 0;
            while (!subtypes.get(position).isInstance(value)) {
                position++;
            }
            out.writeByte(position);
            codecs.get(position).writer().write(out, value);
        }, in -> in.read(codecs.get(in.bytes.get())));
    }

    private static Codec ofRecord(Class<?> type, Codec string) {
        List<Method> accessors = Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
        List<Codec> codecs = accessors.stream().map(accessor -> of(accessor.getGenericReturnType(), string)).toList();
        Constructor<?> constructor = Stream.of(type.getDeclaredConstructors())
                .filter(candidate -> candidate.getParameterCount() == accessors.size()).findFirst().orElseThrow();
        // Saves the check of the caller at each use.
        accessors.forEach(accessor -> accessor.setAccessible(true));
        constructor.setAccessible(true);
        return new Codec((out, value) -> {
            for (int i = 0; i < codecs.size(); i++) {
                codecs.get(i).writer().write(out, accessors.get(i).invoke(value));
            }
        }, in -> {
            Object[] components = new Object[codecs.size()];
            for (int i = 0; i < components.length; i++) {
                components[i] = in.read(codecs.get(i));
            }
            return constructor.newInstance(components);
        });
    }
}
