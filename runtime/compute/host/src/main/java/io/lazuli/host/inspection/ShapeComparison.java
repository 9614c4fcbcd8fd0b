package io.lazuli.host.inspection;

import io.lazuli.host.inspection.JsonShapes.Components;
import io.lazuli.host.inspection.JsonShapes.Part;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds what one package has stored and another does not read. Only an event or state itself is stored with the name of its
 * class. The classes inside of it are paired by their place, so they may be renamed.
 */
final class ShapeComparison {

    private static final int MAX_PAIRS = 10_000;

    enum Kind {
        /** The class of an event or a state. */
        CLASS_GONE,
        /** The same class still exists, but no behavior takes it. */
        CLASS_UNUSED,
        /** A class inside of an event or a state. */
        NESTED_CLASS_GONE,
        CONSTANT_GONE,
        COMPONENT_RENAMED
    }

    /** The names are those of components or constants. */
    record Finding(Kind kind, String className, List<String> lost, List<String> added) {

        Finding(Kind kind, String className) {
            this(kind, className, List.of(), List.of());
        }
    }

    /** @param declared whether these are the types of a component, and not the classes of a value */
    private record Pair(String before, String after, boolean declared) {}

    private final JsonShapes before;
    private final JsonShapes after;
    private final Consumer<Finding> findings;
    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> waiting = new ArrayDeque<>();

    ShapeComparison(PackageClassPath before, PackageClassPath after, Consumer<Finding> findings) {
        this.before = new JsonShapes(before);
        this.after = new JsonShapes(after);
        this.findings = findings;
    }

    /** @param stored the classes of the earlier package's events and states */
    void compare(Set<String> stored, PersistedTypes next) throws IOException {
        for (String name : stored) {
            if (after.classes().find(name).filter(ClassFile::isConcrete).isEmpty()) {
                findings.accept(new Finding(Kind.CLASS_GONE, name));
            } else if (!next.mayAccept(name)) {
                findings.accept(new Finding(Kind.CLASS_UNUSED, name));
            } else {
                add(new Pair(name, name, false));
            }
        }
        while (!waiting.isEmpty()) {
            Pair pair = waiting.remove();
            Optional<ClassFile> old = before.classes().find(pair.before());
            Optional<ClassFile> now = after.classes().find(pair.after());
            if (old.isPresent() && now.isPresent() && !JsonShapes.isCustom(old.get()) && !JsonShapes.isCustom(now.get())) {
                compare(old.get(), now.get(), pair.declared());
            }
        }
    }

    private void compare(ClassFile old, ClassFile now, boolean declared) throws IOException {
        boolean hadSubtypes = declared && JsonShapes.namesSubtypes(old);
        if (old.isEnum() != now.isEnum() || hadSubtypes != (declared && JsonShapes.namesSubtypes(now))) {
            reportIfGone(old.name());
        } else if (hadSubtypes) {
            compareSubtypes(old, now);
        } else if (old.isEnum()) {
            Map<String, Part> read = byName(after.constants(now));
            List<String> lost = before.constants(old).stream().map(Part::name).filter(name -> !read.containsKey(name)).toList();
            if (!lost.isEmpty()) {
                findings.accept(new Finding(Kind.CONSTANT_GONE, now.name(), lost, List.of()));
            }
        } else {
            compareComponents(old, now);
        }
    }

    private void compareSubtypes(ClassFile old, ClassFile now) throws IOException {
        Map<String, Part> read = byName(after.subtypes(now));
        for (Part subtype : before.subtypes(old)) {
            if (read.containsKey(subtype.name())) {
                add(new Pair(subtype.type(), read.get(subtype.name()).type(), false));
            } else {
                findings.accept(new Finding(Kind.NESTED_CLASS_GONE, subtype.type()));
            }
        }
    }

    private void compareComponents(ClassFile old, ClassFile now) throws IOException {
        List<Part> written = before.components(old).parts();
        Components next = after.components(now);
        Map<String, Part> read = byName(next.parts());
        List<String> lost = new ArrayList<>();
        for (Part component : written) {
            if (read.containsKey(component.name())) {
                pairTypes(component.type(), read.get(component.name()).type());
            } else if (!next.otherNames().contains(component.name())) {
                lost.add(component.name());
            }
        }
        Set<String> known = written.stream().map(Part::name).collect(Collectors.toSet());
        List<String> added = next.parts().stream().filter(part -> part.names().stream().noneMatch(known::contains))
                .map(Part::name).toList();
        if (!lost.isEmpty() && !added.isEmpty()) {
            findings.accept(new Finding(Kind.COMPONENT_RENAMED, now.name(), lost, added));
        }
    }

    /** Of a list that becomes a set or an array, the elements are still paired. */
    private void pairTypes(String oldSignature, String newSignature) throws IOException {
        if (oldSignature.isEmpty() || newSignature.isEmpty()) {
            return;
        }
        List<String> old = classesIn(TypeSignature.ofField(oldSignature), before.classes());
        List<String> now = classesIn(TypeSignature.ofField(newSignature), after.classes());
        Set<String> kept = new HashSet<>(now);
        for (int i = 0; i < old.size(); i++) {
            String name = old.get(i);
            if (old.size() == now.size() || kept.contains(name)) {
                add(new Pair(name, old.size() == now.size() ? now.get(i) : name, true));
            } else if (before.classes().find(name).filter(type -> !type.isEnum() && !JsonShapes.isCustom(type)).isPresent()) {
                reportIfGone(name);
            }
        }
    }

    /** The package's own classes. A reference such as {@code EntityRef<Command>} stores no value of its argument. */
    private static List<String> classesIn(TypeSignature type, PackageClassPath classes) throws IOException {
        List<String> found = new ArrayList<>();
        boolean own = !type.variable() && classes.find(type.name()).isPresent();
        if (own) {
            found.add(type.name());
        }
        if (own || type.name().startsWith("java/util/")) {
            for (TypeSignature argument : type.arguments()) {
                found.addAll(classesIn(argument, classes));
            }
        }
        return found;
    }

    private void reportIfGone(String name) throws IOException {
        if (after.classes().find(name).isEmpty()) {
            findings.accept(new Finding(Kind.NESTED_CLASS_GONE, name));
        }
    }

    private void add(Pair pair) throws IOException {
        if (seen.add(pair)) {
            waiting.add(pair);
        }
        if (seen.size() > MAX_PAIRS) {
            throw new IOException("the events and states of a role have more than " + MAX_PAIRS + " classes");
        }
    }

    /** A name wins over the alias of another part. */
    private static Map<String, Part> byName(List<Part> parts) {
        Map<String, Part> byName = new HashMap<>();
        parts.forEach(part -> part.names().forEach(name -> byName.put(name, part)));
        parts.forEach(part -> byName.put(part.name(), part));
        return byName;
    }
}
