package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.ReleasedKeys;
import io.lazuli.node.CompiledClass.Member;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.pubsub.Topic;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.junit.jupiter.api.Test;

/** The keys are found in the class files of the product, so there is no list to forget. */
class ReceptionistKeysTest {

    @Test
    void oldAndNewNodesFindEachOthersActors() throws IOException, ReflectiveOperationException {
        List<String> released = Files.readAllLines(Path.of("src/test/resources/receptionist-keys.txt")).stream()
                .filter(line -> !line.startsWith("#")).sorted().toList();
        List<CompiledClass.Method> methods = Stream.of(Layer.values()).flatMap(layer -> layer.modules().stream())
                .flatMap(module -> module.classNames().stream().map(name -> CompiledClass.read(module.classesDirectory(), name)))
                .filter(type -> !type.name().equals(ReleasedKeys.class.getName()))
                .flatMap(type -> type.methods().stream()).toList();
        List<String> present = new ArrayList<>();
        for (CompiledClass.Method method : methods) {
            long made = method.calls().stream().filter(ReceptionistKeysTest::makesKey).count();
            if (made > 0) {
                List<Object> keys = keysOf(method);
                assertEquals(made, keys.size(), method.owner() + "." + method.name() + " makes a key that cannot be pinned."
                        + " Keep it in a static field, or return it from a static method that takes only texts");
                keys.forEach(key -> present.add(key.toString()));
            }
        }
        assertEquals(String.join("\n", released), String.join("\n", present.stream().sorted().toList()),
                "Add a new key to receptionist-keys.txt. A key whose class has moved keeps its name with ReleasedKeys.of");
    }

    /** A topic of Pekko makes a key from the class of its messages. */
    private static boolean makesKey(Member call) {
        return (call.owner().startsWith(ServiceKey.class.getName()) || call.owner().startsWith(Topic.class.getName()))
                        && List.of("create", "apply").contains(call.name())
                || call.owner().endsWith(".DefaultServiceKey") && call.name().equals("<init>")
                || call.owner().equals(ReleasedKeys.class.getName());
    }

    /** Returns the constants of an initializer, or what a static method makes for the node {@code node-1}. */
    private static List<Object> keysOf(CompiledClass.Method maker) throws ReflectiveOperationException {
        Class<?> owner = Class.forName(maker.owner());
        List<Object> keys = new ArrayList<>();
        for (Field field : owner.getDeclaredFields()) {
            if (maker.name().equals("<clinit>") && Modifier.isStatic(field.getModifiers())
                    && field.getType() == ServiceKey.class) {
                field.setAccessible(true);
                keys.add(field.get(null));
            }
        }
        for (Method method : owner.getDeclaredMethods()) {
            if (method.getName().equals(maker.name()) && Modifier.isStatic(method.getModifiers())
                    && method.getReturnType() == ServiceKey.class
                    && Stream.of(method.getParameterTypes()).allMatch(String.class::equals)) {
                method.setAccessible(true);
                keys.add(method.invoke(null, Collections.nCopies(method.getParameterCount(), "node-1").toArray()));
            }
        }
        return keys;
    }
}
