package io.lazuli.host.inspection;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A type as the signatures of class files write it. An array stands for its elements, and a wildcard for its bound.
 *
 * @param name of a class or a type variable; empty for a primitive type or a wildcard without a bound
 */
record TypeSignature(String name, boolean variable, List<TypeSignature> arguments) {

    private static final int MAX_DEPTH = 32;
    private static final TypeSignature NONE = new TypeSignature("", false, List.of());

    /** @param parameters the first bound of each type parameter, in their order */
    record OfClass(Map<String, TypeSignature> parameters, TypeSignature superclass) {}

    static TypeSignature ofField(String signature) throws IOException {
        return new Parser(signature).type(0);
    }

    static OfClass ofClass(ClassFile type) throws IOException {
        if (type.signature().isEmpty()) {
            return new OfClass(Map.of(), new TypeSignature(type.supertypes().stream().findFirst().orElse(""), false, List.of()));
        }
        Parser parser = new Parser(type.signature());
        return new OfClass(parser.parameters(), parser.type(0));
    }

    private static final class Parser {

        private final String text;
        private int position;

        Parser(String text) {
            this.text = text;
        }

        Map<String, TypeSignature> parameters() throws IOException {
            Map<String, TypeSignature> bounds = new LinkedHashMap<>();
            if (skips('<')) {
                while (!skips('>')) {
                    String name = nameBefore(":");
                    while (skips(':')) {
                        // A parameter whose bounds are interfaces begins with an empty one.
                        if (peek() != ':') {
                            bounds.putIfAbsent(name, type(0));
                        }
                    }
                }
            }
            return bounds;
        }

        TypeSignature type(int depth) throws IOException {
            if (depth > MAX_DEPTH) {
                throw new IOException("a type has more than " + MAX_DEPTH + " levels");
            }
            char kind = peek();
            position++;
            return switch (kind) {
                case '[', '+', '-' -> type(depth + 1);
                case 'L', 'T' -> named(kind == 'T', depth);
                default -> NONE;
            };
        }

        /** A dot leads from a generic class to its inner class. */
        private TypeSignature named(boolean variable, int depth) throws IOException {
            StringBuilder name = new StringBuilder(nameBefore("<.;"));
            List<TypeSignature> arguments = new ArrayList<>();
            while (!skips(';')) {
                if (skips('<')) {
                    while (!skips('>')) {
                        arguments.add(type(depth + 1));
                    }
                } else {
                    position++;
                    name.append('$').append(nameBefore("<.;"));
                    arguments.clear();
                }
            }
            return new TypeSignature(name.toString(), variable, arguments);
        }

        private String nameBefore(String ends) throws IOException {
            int start = position;
            while (ends.indexOf(peek()) < 0) {
                position++;
            }
            return text.substring(start, position);
        }

        private boolean skips(char expected) throws IOException {
            boolean found = peek() == expected;
            position += found ? 1 : 0;
            return found;
        }

        private char peek() throws IOException {
            if (position >= text.length()) {
                throw new IOException("the signature of a type is damaged");
            }
            return text.charAt(position);
        }
    }
}
