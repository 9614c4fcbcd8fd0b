package io.lazuli.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Checks properties in a JVM that has little heap, and that ends when the heap is full, as a node does. */
public final class SmallHeap {

    private SmallHeap() {}

    /** @param properties each of its public static methods is one, and takes a {@link Random} and an empty directory */
    public static void check(Class<?> properties, int heapMib, long seed, Path directory)
            throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-ea", "-Xmx" + heapMib + "m",
                "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
                "-Dlazuli.rounds=" + LongForm.choose(1, 20), SmallHeap.class.getName(), properties.getName(),
                Long.toString(seed), directory.toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process child = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertEquals(0, child.waitFor(), Files.readString(output));
            System.out.print(Files.readString(output));
        } finally {
            child.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws ReflectiveOperationException, IOException {
        List<Method> properties = Stream.of(Class.forName(arguments[0]).getMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers())).sorted(Comparator.comparing(Method::getName))
                .toList();
        assertNotEquals(List.of(), properties);
        for (Method property : properties) {
            Random random = new Random(Long.parseLong(arguments[1]));
            long startNanos = System.nanoTime();
            System.out.print(property.getName());
            for (int round = 0; round < Integer.getInteger("lazuli.rounds", 1); round++) {
                property.invoke(null, random, Files.createTempDirectory(Path.of(arguments[2]), "round"));
            }
            System.out.println(": " + (System.nanoTime() - startNanos) / 1_000_000 + " ms");
        }
    }
}
