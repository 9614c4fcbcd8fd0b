package io.lazuli.host.inspection;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a class file declares. All classes have their internal names, such as {@code shop/Cart$Added}.
 *
 * @param supertypes its superclass, and then its interfaces
 * @param signature its generic signature; empty if it has none
 * @param permitted the subclasses of a sealed class
 * @param used the classes whose constructors, methods or fields its code uses
 * @param mentioned all classes that it names
 * @param namesPekko whether a class of Pekko is among those, or in a signature
 */
record ClassFile(String name, int flags, List<String> supertypes, String signature, List<String> permitted, List<Member> fields,
        List<Member> methods, Annotations annotations, List<String> used, List<String> mentioned, boolean namesPekko) {

    private static final int SYNTHETIC = 0x1000;
    private static final int ENUM = 0x4000;

    /**
     * A field or a method.
     *
     * @param type its generic signature, or else its descriptor
     * @param parameters the annotations of each parameter
     */
    record Member(String name, int flags, String type, Annotations annotations, List<Annotations> parameters) {

        boolean isEnumConstant() {
            return (flags & ENUM) != 0;
        }

        boolean isStored() {
            return (flags & (Modifier.STATIC | Modifier.TRANSIENT | SYNTHETIC)) == 0;
        }
    }

    /** Jackson's annotations by their simple names, each with the values of its elements. Enums and classes are strings. */
    record Annotations(Map<String, Map<String, List<Object>>> byName) {

        static final Annotations NONE = new Annotations(Map.of());

        boolean has(String... names) {
            return Stream.of(names).anyMatch(byName::containsKey);
        }

        /** An array has several. */
        <T> Stream<T> values(String annotation, String element, Class<T> type) {
            return byName.getOrDefault(annotation, Map.of()).getOrDefault(element, List.of()).stream()
                    .filter(type::isInstance).map(type::cast);
        }

        Stream<String> texts(String annotation, String element) {
            return values(annotation, element, String.class).filter(text -> !text.isEmpty());
        }

        Optional<String> text(String annotation) {
            return texts(annotation, "value").findFirst();
        }
    }

    /** Stands for a class that exists, but is too large to be read. */
    static ClassFile opaque(String name) {
        return new ClassFile(
                name, 0, List.of(), "", List.of(), List.of(), List.of(), Annotations.NONE, List.of(), List.of(), false);
    }

    boolean isEnum() {
        return supertypes.contains("java/lang/Enum");
    }

    boolean isRecord() {
        return supertypes.contains("java/lang/Record");
    }

    /** Whether a value can be stored with the name of this class. The body of an enum's constant is no such class. */
    boolean isConcrete() {
        return isEnum() || ((flags & (Modifier.ABSTRACT | ENUM)) == 0 && !simpleName().matches("\\d*"));
    }

    /** Whether it can have subclasses that it does not list. */
    boolean isOpen() {
        return !Modifier.isFinal(flags) && permitted.isEmpty() && !isEnum();
    }

    String simpleName() {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }
}
