package io.lazuli.host.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the parsers of class files and signatures against reflection, and against damaged input. The samples are the JDK's. */
class ClassFileParserTest {

    private static final Path JAVA_BASE = Path.of(URI.create("jrt:/java.base"));

    private final Random random = new Random(TestSeed.get());

    @Test
    void aClassIsReadAsReflectionSeesIt() throws Exception {
        for (Path file : samples(500)) {
            String name = JAVA_BASE.relativize(file).toString().replace(".class", "");
            Class<?> expected = Class.forName(name.replace('/', '.'), false, null);
            ClassFile read = ClassFileParser.parse(name, Files.readAllBytes(file));
            assertEquals(expected.isRecord(), read.isRecord(), name);
            assertEquals(expected.isSealed(), !read.permitted().isEmpty(), name);
            TypeSignature.OfClass signature = TypeSignature.ofClass(read);
            assertEquals(signatureOf(expected.isInterface() ? Object.class : expected.getGenericSuperclass()),
                    signature.superclass(), name);
            assertEquals(Stream.of(expected.getTypeParameters()).map(TypeVariable::getName).toList(),
                    List.copyOf(signature.parameters().keySet()), name);
            for (Field field : expected.getDeclaredFields()) {
                ClassFile.Member member =
                        read.fields().stream().filter(one -> one.name().equals(field.getName())).findFirst().orElseThrow();
                assertEquals(signatureOf(field.getGenericType()), TypeSignature.ofField(member.type()), field.toString());
            }
        }
    }

    @Test
    void aDamagedOrCutFileIsReadOrRefusedWithAnIoException() throws IOException {
        int refused = 0;
        for (Path file : samples(3_000)) {
            byte[] bytes = Files.readAllBytes(file);
            for (int left = random.nextInt(8); left >= 0; left--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                int lengthBytes = random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length;
                TypeSignature.ofClass(ClassFileParser.parse("Sample", Arrays.copyOf(bytes, lengthBytes)));
            } catch (IOException expected) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void anyTextIsReadAsASignatureOrRefusedWithAnIoException() {
        String alphabet = "LT[<>;.:+-*Ia";
        int refused = 0;
        for (int i = 0; i < 20_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(24), 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
            try {
                TypeSignature.ofClass(new ClassFile("Sample", 0, List.of(), text.toString(), List.of(), List.of(), List.of(),
                        ClassFile.Annotations.NONE, List.of(), List.of(), false));
            } catch (IOException expected) {
                refused++;
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void annotationsCannotFillTheHeap() throws IOException {
        assertTrue(ClassFileParser.parse("Sample", withAnnotations(1_000)).annotations().has("Mark"));
        assertThrows(IOException.class, () -> ClassFileParser.parse("Sample", withAnnotations(60_000)));
    }

    private static byte[] withAnnotations(int count) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            // The header, and a pool with a class and two texts.
            out.write(HexFormat.of().parseHex("cafebabe00000041" + "0004" + "070002" + "01"));
            out.writeUTF("RuntimeVisibleAnnotations");
            out.write(1);
            out.writeUTF("Lcom/fasterxml/jackson/Mark;");
            // The flags, that class as itself and as its superclass, three empty tables, and the name of one attribute.
            out.write(HexFormat.of().parseHex("0001" + "00010001" + "000000000000" + "00010002"));
            out.writeInt(Short.BYTES + count * Integer.BYTES);
            out.writeShort(count);
            out.write(HexFormat.of().parseHex("00030000".repeat(count)));
        }
        return bytes.toByteArray();
    }

    private List<Path> samples(int count) throws IOException {
        try (Stream<Path> files = Files.walk(JAVA_BASE.resolve("java/util"))) {
            List<Path> all = files.filter(file -> file.toString().endsWith(".class")).sorted().toList();
            return random.ints(count, 0, all.size()).mapToObj(all::get).toList();
        }
    }

    private static TypeSignature signatureOf(Type type) {
        return switch (type) {
            case Class<?> array when array.isArray() -> signatureOf(array.componentType());
            case Class<?> plain -> named(plain.isPrimitive() ? "" : plain.getName(), List.of());
            case GenericArrayType array -> signatureOf(array.getGenericComponentType());
            case ParameterizedType generic -> named(generic.getRawType().getTypeName(),
                    Stream.of(generic.getActualTypeArguments()).map(ClassFileParserTest::signatureOf).toList());
            case WildcardType any when any.getTypeName().equals("?") -> named("", List.of());
            case WildcardType bounded ->
                    signatureOf((bounded.getLowerBounds().length > 0 ? bounded.getLowerBounds() : bounded.getUpperBounds())[0]);
            default -> new TypeSignature(type.getTypeName(), true, List.of());
        };
    }

    private static TypeSignature named(String binaryName, List<TypeSignature> arguments) {
        return new TypeSignature(binaryName.replace('.', '/'), false, arguments);
    }
}
