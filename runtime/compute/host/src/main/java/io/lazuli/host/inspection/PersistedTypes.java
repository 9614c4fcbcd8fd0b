package io.lazuli.host.inspection;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The types of a role's events and states. A role does not declare them. They are the type arguments of the persistent behaviors
 * among the classes that its code uses, directly or through others. In the code of other vendors, the search goes on only from
 * classes that name Pekko. Others hand on no behavior, and there are thousands of them.
 */
final class PersistedTypes {

    /** The search ends silently there. By then it is deep in libraries, since the role's own packages come first. */
    private static final int MAX_USED_CLASSES = 2_000;
    private static final int MAX_MENTIONED_CLASSES = 10_000;
    private static final int MAX_SUPERCLASSES = 16;
    private static final int MAX_DECLARED_TYPES = 1_000;
    private static final String OBJECT = "java/lang/Object";
    /** The first type argument of each is that of the commands. The others are stored. */
    private static final Set<String> BEHAVIORS = Set.of(
            "org/apache/pekko/persistence/typed/javadsl/EventSourcedBehavior",
            "org/apache/pekko/persistence/typed/javadsl/EventSourcedBehaviorWithEnforcedReplies",
            "org/apache/pekko/persistence/typed/state/javadsl/DurableStateBehavior",
            "org/apache/pekko/persistence/typed/state/javadsl/DurableStateBehaviorWithEnforcedReplies");

    private final PackageClassPath classes;
    private final ClassHierarchy hierarchy;
    private final Set<String> declared = new LinkedHashSet<>();
    private final Set<String> mentioned = new LinkedHashSet<>();

    /** @param otherRoles their classes, whose behaviors are not this role's even if it uses one of their constants */
    PersistedTypes(PackageClassPath classes, String roleClass, Set<String> otherRoles) throws IOException {
        this.classes = classes;
        this.hierarchy = new ClassHierarchy(classes);
        String vendor = vendorOf(roleClass);
        Set<String> seen = new HashSet<>(Set.of(roleClass));
        Deque<String> own = new ArrayDeque<>(seen);
        Deque<String> foreign = new ArrayDeque<>();
        for (int left = MAX_USED_CLASSES; left > 0 && !(own.isEmpty() && foreign.isEmpty()); left--) {
            Optional<ClassFile> found = classes.find((own.isEmpty() ? foreign : own).remove());
            if (found.isPresent()) {
                ClassFile type = found.get();
                addTypeArguments(type);
                type.mentioned().stream().filter(PersistedTypes::isOfPackage).limit(MAX_MENTIONED_CLASSES - mentioned.size())
                        .forEach(mentioned::add);
                List<String> used = type.name().startsWith(vendor) || type.namesPekko() ? type.used() : List.of();
                Stream.concat(type.supertypes().stream(), used.stream().filter(name -> !otherRoles.contains(name)))
                        .filter(name -> isOfPackage(name) && seen.size() < MAX_MENTIONED_CLASSES && seen.add(name))
                        .forEach(name -> (name.startsWith(vendor) ? own : foreign).add(name));
            }
        }
    }

    /** The classes whose names a row of the journal can have. An interface that is not sealed has those that the code names. */
    SortedSet<String> concreteClasses() throws IOException {
        Set<String> candidates = hierarchy.withPermitted(declared);
        Set<String> open = new HashSet<>();
        for (String name : candidates) {
            classes.find(name).filter(ClassFile::isOpen).ifPresent(type -> open.add(name));
        }
        for (String name : open.isEmpty() ? Set.<String>of() : mentioned) {
            if (hierarchy.isBelow(name, open)) {
                candidates.add(name);
            }
        }
        SortedSet<String> concrete = new TreeSet<>();
        for (String name : candidates) {
            classes.find(name).filter(ClassFile::isConcrete).ifPresent(type -> concrete.add(name));
        }
        return concrete;
    }

    /** Whether a behavior of the role may take a value of this class. That is assumed if its types are unknown. */
    boolean mayAccept(String name) throws IOException {
        return declared.isEmpty() || declared.contains(OBJECT) || hierarchy.isBelow(name, declared);
    }

    /** Follows the superclasses, which may pass their own type parameters on. */
    private void addTypeArguments(ClassFile type) throws IOException {
        TypeSignature.OfClass signature = TypeSignature.ofClass(type);
        // Of a generic behavior that is used without a subclass, only the bounds are known.
        Map<String, String> bindings = new HashMap<>();
        String unknown = Modifier.isAbstract(type.flags()) ? "" : OBJECT;
        signature.parameters().forEach((name, bound) ->
                bindings.put(name, bound.variable() || unknown.isEmpty() ? unknown : bound.name()));
        for (int level = 0; level < MAX_SUPERCLASSES; level++) {
            List<String> arguments = signature.superclass().arguments().stream()
                    .map(one -> one.variable() ? bindings.getOrDefault(one.name(), unknown) : one.name()).toList();
            if (BEHAVIORS.contains(signature.superclass().name())) {
                arguments.stream().skip(1).filter(name -> !name.isEmpty() && name.length() <= PackageClassPath.MAX_NAME_CHARS)
                        .limit(MAX_DECLARED_TYPES - declared.size()).forEach(declared::add);
                if (arguments.lastIndexOf(OBJECT) > 0) {
                    addRecords(type, arguments.getFirst());
                }
                return;
            }
            // A superclass that gets no arguments is visited by itself.
            Optional<ClassFile> above = arguments.isEmpty() ? Optional.empty() : classes.find(signature.superclass().name());
            if (above.isEmpty()) {
                return;
            }
            signature = TypeSignature.ofClass(above.get());
            bindings.clear();
            signature.parameters().keySet().stream().limit(arguments.size())
                    .forEachOrdered(name -> bindings.put(name, arguments.get(bindings.size())));
        }
    }

    /** A behavior that declares {@code Object} may store each record that it uses. Its commands are the least likely. */
    private void addRecords(ClassFile behavior, String commands) throws IOException {
        for (String name : behavior.used()) {
            if (declared.size() < MAX_DECLARED_TYPES && classes.find(name).filter(ClassFile::isRecord).isPresent()
                    && !hierarchy.isBelow(name, Set.of(commands))) {
                declared.add(name);
            }
        }
    }

    private static boolean isOfPackage(String name) {
        return name.length() <= PackageClassPath.MAX_NAME_CHARS && !PackageClassPath.isProvided(name);
    }

    /** Up to two levels of its package, such as {@code com/example/}. */
    private static String vendorOf(String name) {
        int first = name.indexOf('/');
        return name.substring(0, Math.max(first, name.indexOf('/', first + 1)) + 1);
    }
}
