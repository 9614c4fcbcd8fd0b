package io.lazuli.node;

import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassReader;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.ClassVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Handle;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Label;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.MethodVisitor;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Opcodes;
import com.tngtech.archunit.thirdparty.org.objectweb.asm.Type;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the methods of a class file call and name. All names are binary names. It uses the ASM inside ArchUnit, because ArchUnit's
 * own import takes many times as long, and the ASM of the node's libraries is too old for these files.
 */
record CompiledClass(String name, List<String> supertypes, List<Method> methods) {

    /** A call, a reference to a method, or the read of a field. */
    record Member(String owner, String name, String descriptor) {}

    /**
     * All methods of one name, with their lambdas.
     *
     * @param signatures the generic ones, where there are any
     * @param literals the classes that it names as in {@code Volume.class}; of an array, its elements
     */
    record Method(String owner, String name, List<String> signatures, List<Member> calls, List<Member> reads,
            List<String> literals) {}

    static CompiledClass read(Path directory, String owner) {
        try {
            ClassReader reader = new ClassReader(Files.readAllBytes(directory.resolve(owner.replace('.', '/') + ".class")));
            Map<String, Method> methods = new HashMap<>();
            reader.accept(new ClassVisitor(Opcodes.ASM9) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                    if ((reader.getAccess() & Opcodes.ACC_SYNTHETIC) != 0) {
                        // The compiler's tables for switches take the ordinal of each constant.
                        return null;
                    }
                    Method method = methods.computeIfAbsent(enclosing(name), key ->
                            new Method(owner, key, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
                    if ((access & Opcodes.ACC_SYNTHETIC) == 0) {
                        method.signatures().add(signature == null ? descriptor : signature);
                    }
                    return new Instructions(method);
                }
            }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            return new CompiledClass(owner, Stream.concat(Stream.of(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                    .map(CompiledClass::dotted).toList(), List.copyOf(methods.values()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String enclosing(String method) {
        if (!method.startsWith("lambda$")) {
            return method;
        }
        String name = method.substring("lambda$".length(), method.lastIndexOf('$'));
        return Map.of("new", "<init>", "static", "<clinit>").getOrDefault(name, name);
    }

    private static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }

    private static final class Instructions extends MethodVisitor {

        private final Method method;
        /** The enum whose {@code values()} were just called and are in no variable. */
        private String listed;

        Instructions(Method method) {
            super(Opcodes.ASM9);
            this.method = method;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            method.calls().add(new Member(dotted(owner), name, descriptor));
            listed = name.equals("values") ? dotted(owner) : null;
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            listed = opcode == Opcodes.ASTORE ? null : listed;
        }

        /** {@code values()[code]} counts as a call of {@code ordinal}. */
        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.AALOAD && listed != null) {
                method.calls().add(new Member(listed, "ordinal", "()I"));
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory") && arguments[1] instanceof Handle target) {
                // Only the instantiated type tells whose name() or ordinal() is meant.
                Type[] taken = ((Type) arguments[2]).getArgumentTypes();
                String owner = target.getOwner().equals("java/lang/Enum") && taken.length > 0
                        ? taken[0].getClassName() : dotted(target.getOwner());
                method.calls().add(new Member(owner, target.getName(), target.getDesc()));
            }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
                method.reads().add(new Member(dotted(owner), name, descriptor));
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            if (value instanceof Type type) {
                method.literals().add(type.getClassName().replace("[]", ""));
            }
        }

        @Override
        public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... labels) {
            forgetOrdinalOfSwitch();
        }

        @Override
        public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] labels) {
            forgetOrdinalOfSwitch();
        }

        /** The compiler has added that call. */
        private void forgetOrdinalOfSwitch() {
            if (!method.calls().isEmpty() && method.calls().getLast().name().equals("ordinal")) {
                method.calls().removeLast();
            }
        }
    }
}
