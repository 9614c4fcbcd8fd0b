package io.lazuli.host.inspection;

import io.lazuli.host.inspection.ClassFile.Annotations;
import io.lazuli.host.inspection.ClassFile.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which names the stored JSON of a package's classes has. It follows the settings of {@code JacksonJson}. */
record JsonShapes(PackageClassPath classes) {

    private static final int MAX_SUPERCLASSES = 16;
    private static final int MAX_NAMES = 10_000;
    private static final List<String> ACCESSOR_PREFIXES = List.of("get", "is", "set");

    /**
     * A component of a class, a constant of an enum, or a subtype.
     *
     * @param names those under which it is read; it is written under the first
     * @param type the signature of a component's type, or the class of a subtype; empty if code of the package reads it
     */
    record Part(List<String> names, String type) {

        String name() {
            return names.getFirst();
        }
    }

    /** @param otherNames those that only constructors and setters read */
    record Components(List<Part> parts, Set<String> otherNames) {}

    /** Whether code or a naming strategy decides what its JSON is. */
    static boolean isCustom(ClassFile type) {
        return type.annotations().has("JsonDeserialize", "JsonSerialize", "JsonNaming", "JsonFormat")
                || Stream.concat(type.fields().stream(), type.methods().stream()).map(Member::annotations).anyMatch(one ->
                        one.has("JsonValue", "JsonAnySetter", "JsonUnwrapped") || (type.isEnum() && one.has("JsonCreator")));
    }

    /** Whether a component of this type is stored with a name for its class. */
    static boolean namesSubtypes(ClassFile type) {
        return type.annotations().has("JsonTypeInfo") || (!type.permitted().isEmpty() && !type.isConcrete());
    }

    List<Part> constants(ClassFile type) throws IOException {
        List<Part> constants = new ArrayList<>();
        for (Member field : type.fields()) {
            if (field.isEnumConstant()) {
                constants.add(part(names(field.name(), List.of(field.annotations())), ""));
            }
        }
        return constants;
    }

    /** Includes the fields of its superclasses. */
    Components components(ClassFile type) throws IOException {
        List<Part> parts = new ArrayList<>();
        Set<String> otherNames = new HashSet<>();
        Optional<ClassFile> level = Optional.of(type);
        for (int left = MAX_SUPERCLASSES; left > 0 && level.isPresent(); left--) {
            addComponents(level.get(), parts, otherNames);
            if (parts.stream().mapToLong(part -> part.names().size()).sum() + otherNames.size() > MAX_NAMES) {
                throw tooManyNames();
            }
            level = classes.find(level.get().supertypes().stream().findFirst().orElse(""));
        }
        return new Components(parts, otherNames);
    }

    private void addComponents(ClassFile type, List<Part> parts, Set<String> otherNames) throws IOException {
        Map<String, List<Annotations>> byField = new HashMap<>();
        type.fields().stream().filter(Member::isStored)
                .forEach(field -> byField.put(field.name(), new ArrayList<>(List.of(field.annotations()))));
        for (Member method : type.methods()) {
            classes.charge(method.name().length());
            String property = byField.containsKey(method.name()) ? method.name() : propertyOf(method.name());
            if (byField.containsKey(property)) {
                byField.get(property).add(method.annotations());
            } else if (method.name().startsWith("set") || method.annotations().has("JsonSetter", "JsonProperty")) {
                otherNames.addAll(part(names(property, List.of(method.annotations())), "").names());
            }
            for (Annotations parameter : method.parameters()) {
                otherNames.addAll(part(names("", List.of(parameter)), "").names());
            }
        }
        for (Member field : type.fields()) {
            List<Annotations> all = byField.remove(field.name());
            if (all != null && all.stream().noneMatch(one -> one.has("JsonIgnore"))) {
                boolean custom = all.stream().anyMatch(one -> one.has("JsonDeserialize", "JsonTypeInfo", "JsonFormat"));
                parts.add(part(names(field.name(), all), custom ? "" : field.type()));
            }
        }
    }

    /** Of a type that {@link #namesSubtypes}. */
    List<Part> subtypes(ClassFile base) throws IOException {
        String naming = base.annotations().texts("JsonTypeInfo", "use").findFirst().orElse("");
        Map<String, List<String>> listed = new LinkedHashMap<>();
        for (Annotations entry : base.annotations().values("JsonSubTypes", "value", Annotations.class).toList()) {
            Part one = part(Stream.concat(entry.texts("JsonSubTypes$Type", "name"), entry.texts("JsonSubTypes$Type", "names")),
                    entry.text("JsonSubTypes$Type").orElse("V"));
            listed.put(TypeSignature.ofField(one.type()).name(), one.names());
        }
        List<Part> subtypes = new ArrayList<>();
        List<String> start = Stream.concat(Stream.of(base.name()), listed.keySet().stream()).toList();
        for (String name : new ClassHierarchy(classes).withPermitted(start)) {
            Optional<ClassFile> type = classes.find(name).filter(ClassFile::isConcrete);
            if (type.isPresent()) {
                subtypes.add(part(typeIds(type.get(), naming, listed.getOrDefault(name, List.of())), name));
            }
        }
        return subtypes;
    }

    /** @param naming the constant of {@code JsonTypeInfo.Id}; empty for a sealed type without that annotation */
    private static Stream<String> typeIds(ClassFile type, String naming, List<String> listed) {
        if (naming.endsWith("CLASS")) {
            return Stream.of(type.name());
        }
        if (!listed.isEmpty()) {
            return listed.stream();
        }
        return Stream.of(naming.isEmpty() ? type.simpleName() : type.annotations().text("JsonTypeName")
                .orElse(naming.equals("NAME") ? type.name().substring(type.name().lastIndexOf('/') + 1) : type.simpleName()));
    }

    private Part part(Stream<String> names, String type) throws IOException {
        List<String> listed = names.limit(MAX_NAMES + 1L).toList();
        if (listed.size() > MAX_NAMES) {
            throw tooManyNames();
        }
        if (listed.stream().anyMatch(name -> name.length() > PackageClassPath.MAX_NAME_CHARS)) {
            throw new IOException("a name in JSON has more than " + PackageClassPath.MAX_NAME_CHARS + " characters");
        }
        classes.charge(listed.stream().mapToLong(String::length).sum() + type.length());
        return new Part(listed, type);
    }

    private static Stream<String> names(String declared, List<Annotations> all) {
        Stream<String> explicit = all.stream()
                .flatMap(one -> Stream.of("JsonGetter", "JsonProperty", "JsonSetter").flatMap(name -> one.text(name).stream()));
        return Stream.concat(Stream.of(explicit.findFirst().orElse(declared)),
                all.stream().flatMap(one -> one.texts("JsonAlias", "value")));
    }

    private static String propertyOf(String method) {
        return ACCESSOR_PREFIXES.stream().filter(prefix -> method.startsWith(prefix) && method.length() > prefix.length())
                .map(prefix -> method.substring(prefix.length())).findFirst()
                .map(rest -> rest.substring(0, 1).toLowerCase(Locale.ROOT) + rest.substring(1)).orElse(method);
    }

    private static IOException tooManyNames() {
        return new IOException("a class has more than " + MAX_NAMES + " components");
    }
}
