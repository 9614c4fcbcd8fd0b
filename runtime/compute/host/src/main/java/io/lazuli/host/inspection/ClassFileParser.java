package io.lazuli.host.inspection;

import io.lazuli.host.inspection.ClassFile.Annotations;
import io.lazuli.host.inspection.ClassFile.Member;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads a class file as chapter 4 of the JVM's specification defines it. Reflection would not do, because it initializes the
 * enums that annotations name. This parser allocates nothing by a length that the file only claims.
 */
final class ClassFileParser {

    private static final int MAGIC = 0xCAFEBABE;
    private static final int MAX_ANNOTATION_DEPTH = 16;
    /** Jackson's annotations and their elements. Five bytes of a file can take more than 500 of the heap. */
    private static final int MAX_ANNOTATION_PARTS = 10_000;
    private static final List<String> JACKSON_PREFIXES = List.of("Lcom/fasterxml/jackson/", "Ltools/jackson/");

    private static final int UTF8 = 1;
    private static final int INTEGER = 3;
    private static final int FLOAT = 4;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_HANDLE = 15;
    private static final int METHOD_TYPE = 16;
    private static final int DYNAMIC = 17;
    private static final int INVOKE_DYNAMIC = 18;

    private final DataInputStream in;
    /** The constant pool's texts, and the indexes of the names of its classes. */
    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<Integer, Integer> classes = new HashMap<>();
    private final List<Integer> memberOwners = new ArrayList<>();
    private int annotationParts;

    private record Attributes(String signature, List<String> permitted, Annotations annotations, List<Annotations> parameters) {}

    private interface Item<T> {
        T read() throws IOException;
    }

    private ClassFileParser(byte[] bytes) {
        in = new DataInputStream(new ByteArrayInputStream(bytes));
    }

    /** @throws IOException if the bytes are no class file */
    static ClassFile parse(String name, byte[] bytes) throws IOException {
        return new ClassFileParser(bytes).classFile(name);
    }

    private ClassFile classFile(String name) throws IOException {
        if (in.readInt() != MAGIC) {
            throw damaged();
        }
        // The version, and below the class's own name.
        in.skipNBytes(Integer.BYTES);
        readConstantPool();
        int flags = in.readUnsignedShort();
        in.skipNBytes(Short.BYTES);
        List<String> supertypes = new ArrayList<>(List.of(className(in.readUnsignedShort())));
        supertypes.addAll(table(() -> className(in.readUnsignedShort())));
        List<Member> fields = table(this::member);
        List<Member> methods = table(this::member);
        Attributes own = attributes();
        return new ClassFile(name, flags, supertypes, own.signature(), own.permitted(), fields, methods, own.annotations(),
                classNames(memberOwners.stream().distinct().toList()), classNames(List.copyOf(classes.keySet())),
                texts.values().stream().anyMatch(text -> text.contains("org/apache/pekko/")));
    }

    private void readConstantPool() throws IOException {
        int count = in.readUnsignedShort();
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> texts.put(index, in.readUTF());
                case CLASS -> classes.put(index, in.readUnsignedShort());
                case FIELD, METHOD, INTERFACE_METHOD -> {
                    memberOwners.add(in.readUnsignedShort());
                    in.skipNBytes(Short.BYTES);
                }
                case STRING, METHOD_TYPE -> in.skipNBytes(Short.BYTES);
                case METHOD_HANDLE -> in.skipNBytes(Byte.BYTES + Short.BYTES);
                case INTEGER, FLOAT, NAME_AND_TYPE, DYNAMIC, INVOKE_DYNAMIC -> in.skipNBytes(Integer.BYTES);
                case LONG, DOUBLE -> in.skipNBytes(Long.BYTES);
                default -> throw damaged();
            }
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
    }

    private Member member() throws IOException {
        int flags = in.readUnsignedShort();
        String name = text();
        String descriptor = text();
        Attributes own = attributes();
        return new Member(
                name, flags, own.signature().isEmpty() ? descriptor : own.signature(), own.annotations(), own.parameters());
    }

    private Attributes attributes() throws IOException {
        String signature = "";
        List<String> permitted = List.of();
        Annotations annotations = Annotations.NONE;
        List<Annotations> parameters = List.of();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            String name = text();
            long lengthBytes = Integer.toUnsignedLong(in.readInt());
            switch (name) {
                case "Signature" -> signature = text();
                case "PermittedSubclasses" -> permitted = table(() -> className(in.readUnsignedShort()));
                case "RuntimeVisibleAnnotations" -> annotations = annotations();
                case "RuntimeVisibleParameterAnnotations" -> parameters = items(in.readUnsignedByte(), this::annotations);
                default -> in.skipNBytes(lengthBytes);
            }
        }
        return new Attributes(signature, permitted, annotations, parameters);
    }

    private Annotations annotations() throws IOException {
        Map<String, Map<String, List<Object>>> all = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            all.putAll(annotation(0).byName());
        }
        return all.isEmpty() ? Annotations.NONE : new Annotations(all);
    }

    /** Returns none for an annotation that is not Jackson's. */
    private Annotations annotation(int depth) throws IOException {
        String descriptor = text();
        Map<String, List<Object>> elements = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            List<Object> values = new ArrayList<>();
            elements.put(text(), values);
            readValue(values, depth);
        }
        boolean ofJackson = descriptor.length() <= PackageClassPath.MAX_NAME_CHARS && descriptor.endsWith(";")
                && JACKSON_PREFIXES.stream().anyMatch(descriptor::startsWith);
        if (!ofJackson) {
            return Annotations.NONE;
        }
        annotationParts += 1 + elements.size();
        if (annotationParts > MAX_ANNOTATION_PARTS) {
            throw new IOException("a class has more than " + MAX_ANNOTATION_PARTS + " annotations and elements of them");
        }
        return new Annotations(Map.of(descriptor.substring(descriptor.lastIndexOf('/') + 1, descriptor.length() - 1), elements));
    }

    /** It leaves out numbers and booleans. */
    private void readValue(List<Object> values, int depth) throws IOException {
        if (depth > MAX_ANNOTATION_DEPTH) {
            throw damaged();
        }
        switch (in.readUnsignedByte()) {
            case 's', 'c' -> values.add(text());
            case 'e' -> {
                in.skipNBytes(Short.BYTES);
                values.add(text());
            }
            case '@' -> values.add(annotation(depth + 1));
            case '[' -> {
                for (int left = in.readUnsignedShort(); left > 0; left--) {
                    readValue(values, depth + 1);
                }
            }
            default -> in.skipNBytes(Short.BYTES);
        }
    }

    private <T> List<T> table(Item<T> item) throws IOException {
        return items(in.readUnsignedShort(), item);
    }

    private static <T> List<T> items(int count, Item<T> item) throws IOException {
        List<T> items = new ArrayList<>();
        while (items.size() < count) {
            items.add(item.read());
        }
        return items;
    }

    private List<String> classNames(List<Integer> indexes) throws IOException {
        List<String> names = new ArrayList<>();
        for (int index : indexes) {
            names.add(className(index));
        }
        return names;
    }

    private String className(int index) throws IOException {
        return textAt(classes.getOrDefault(index, 0));
    }

    private String text() throws IOException {
        return textAt(in.readUnsignedShort());
    }

    private String textAt(int index) throws IOException {
        String text = texts.get(index);
        if (text == null) {
            throw damaged();
        }
        return text;
    }

    private static IOException damaged() {
        return new IOException("a class file is damaged");
    }
}
