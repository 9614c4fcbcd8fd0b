package io.lazuli.node;

import io.lazuli.node.CompiledClass.Member;
import io.lazuli.node.CompiledClass.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the types that code reads by their Java names. It follows the class that a decoder gets back to its literal, through
 * all methods that pass it on. Writes need no search: if only the writer goes by Java names, a rename breaks each round trip.
 */
final class StoredTypes {

    private static final Pattern LIBRARY_DECODERS = Pattern.compile("(com\\.fasterxml\\.jackson|io\\.vertx\\.core\\.json)\\..*"
            + "#(read|convert|treeTo|forType|mapTo|decode).*|java\\.lang\\.Enum#valueOf");
    private static final Pattern TAKES_TYPE =
            Pattern.compile("\\(.*L(java/lang/(Class|reflect/Type)|com/fasterxml/[\\w/]+/(TypeReference|JavaType))[;<].*\\)");
    private static final Pattern BOUND = Pattern.compile("^<\\w+::?L(io/lazuli/[^;<]+)");
    private static final Pattern MAPPER = Pattern.compile("Lcom/fasterxml/.*Mapper;");
    private static final String CLASS = "Ljava/lang/Class;";
    private static final Set<String> CONVERSIONS = Set.of("valueOf", "name", "ordinal");
    private static final String ENUM_TO_TEXT = "(Ljava/lang/Enum;)Ljava/lang/String;";

    /**
     * @param methods those that name it
     * @param mappers the fields that hold the mappers which read it; none for an enum that is read by hand
     * @param byOrdinal whether the positions of its constants count
     */
    record Use(SortedSet<String> methods, Set<Member> mappers, boolean byOrdinal) {}

    private final Map<String, CompiledClass> classes;
    private final Set<String> exempt;
    private final Set<String> usedExemptions = new HashSet<>();
    /** Our methods that pass a class on to a decoder, with their mappers. */
    private final Map<String, Set<Member>> decoders = new HashMap<>();
    private final SortedMap<String, Use> uses = new TreeMap<>();
    private final SortedSet<String> unresolved = new TreeSet<>();

    /** @param exempt types that need no golden file, and methods as {@code CLASS#NAME} whose reads need none */
    StoredTypes(List<CompiledClass> compiled, Set<String> exempt) {
        this.classes = compiled.stream().collect(Collectors.toMap(CompiledClass::name, one -> one, (one, same) -> one));
        this.exempt = exempt;
        List<Method> methods = compiled.stream().flatMap(one -> one.methods().stream())
                .filter(method -> !(isEnum(method.owner()) && method.name().equals("valueOf"))).toList();
        List<Method> candidates = methods.stream().filter(method -> method.calls().stream().anyMatch(StoredTypes::passesType))
                .toList();
        Map<String, Set<Member>> before;
        do {
            before = Map.copyOf(decoders);
            candidates.forEach(this::follow);
        } while (!before.equals(decoders));
        // Nobody seems to call a decoder that is called through an interface.
        Set<String> called = candidates.stream().flatMap(method -> method.calls().stream())
                .map(call -> id(call.owner(), call.name())).collect(Collectors.toSet());
        decoders.keySet().stream().filter(decoder -> !called.contains(decoder)).forEach(unresolved::add);
        methods.forEach(this::findEnums);
    }

    SortedMap<String, Use> uses() {
        return uses;
    }

    /** The methods that decode a class which cannot be told. */
    SortedSet<String> unresolved() {
        return unresolved;
    }

    List<String> needlessExemptions() {
        return exempt.stream().filter(name -> !usedExemptions.contains(name)).sorted().toList();
    }

    private void follow(Method method) {
        String id = id(method.owner(), method.name());
        List<Member> decodings = method.calls().stream().filter(this::decodes).toList();
        if (decodings.isEmpty() || isExempt(id)) {
            return;
        }
        Set<Member> mappers = Stream.concat(method.reads().stream().filter(field -> MAPPER.matcher(field.descriptor()).matches()),
                decodings.stream().flatMap(call -> decoders.getOrDefault(id(call.owner(), call.name()), Set.of()).stream()))
                .collect(Collectors.toSet());
        method.literals().forEach(type -> add(type, id, mappers, false));

        List<String> generic = method.signatures().stream().filter(signature -> TAKES_TYPE.matcher(signature).find()).toList();
        for (String signature : generic) {
            BOUND.matcher(signature).results().findAny().ifPresentOrElse(
                    bound -> add(bound.group(1).replace('/', '.'), id, mappers, false), () -> addDecoder(id, mappers));
        }
        if (generic.isEmpty() && method.literals().size() < decodings.size()) {
            if (method.reads().stream().filter(field -> field.owner().equals(method.owner()))
                    .anyMatch(field -> field.descriptor().equals(CLASS))) {
                addDecoder(id(method.owner(), "<init>"), mappers);
            } else {
                unresolved.add(id);
            }
        }
    }

    private void addDecoder(String id, Set<Member> mappers) {
        decoders.merge(id, mappers, (known, more) -> Stream.concat(known.stream(), more.stream()).collect(Collectors.toSet()));
    }

    private boolean decodes(Member call) {
        String id = id(call.owner(), call.name());
        return passesType(call) && (decoders.containsKey(id) || LIBRARY_DECODERS.matcher(id).matches() || listsConstants(call));
    }

    private static boolean passesType(Member call) {
        return listsConstants(call) || (call.descriptor().contains("Type") || call.descriptor().contains(CLASS))
                && TAKES_TYPE.matcher(call.descriptor()).find();
    }

    private static boolean listsConstants(Member call) {
        return call.name().equals("getEnumConstants");
    }

    /** A name can be a key that is never read back, so each use of a name or a position counts. */
    private void findEnums(Method method) {
        String id = id(method.owner(), method.name());
        for (Member call : method.calls()) {
            boolean converts = CONVERSIONS.contains(call.name());
            if (converts && isEnum(call.owner())) {
                add(call.owner(), id, Set.of(), call.name().equals("ordinal"));
            } else if (call.descriptor().equals(ENUM_TO_TEXT) && isEnum(method.owner())) {
                add(method.owner(), id, Set.of(), false);
            } else if (converts && call.owner().equals(Enum.class.getName())
                    && method.signatures().stream().noneMatch(taken -> taken.contains("Ljava/lang/Enum")) && !isExempt(id)) {
                // It takes any object, such as the parameter of a statement.
                classes.keySet().stream().filter(type -> isEnum(type) && packageOf(type).equals(packageOf(method.owner())))
                        .forEach(type -> add(type, id, Set.of(), call.name().equals("ordinal")));
            }
        }
    }

    private boolean isEnum(String type) {
        return classes.containsKey(type) && classes.get(type).supertypes().contains(Enum.class.getName());
    }

    /** Adds the subtypes instead of a type that has some. */
    private void add(String type, String method, Set<Member> mappers, boolean byOrdinal) {
        if (!classes.containsKey(type) || isExempt(type)) {
            return;
        }
        List<String> subtypes = isEnum(type) ? List.of()
                : classes.values().stream().filter(other -> other.supertypes().contains(type)).map(CompiledClass::name).toList();
        subtypes.forEach(subtype -> add(subtype, method, mappers, byOrdinal));
        if (subtypes.isEmpty()) {
            Use known = uses.getOrDefault(type, new Use(new TreeSet<>(), new HashSet<>(), false));
            known.methods().add(method);
            known.mappers().addAll(mappers);
            uses.put(type, new Use(known.methods(), known.mappers(), known.byOrdinal() || byOrdinal));
        }
    }

    private boolean isExempt(String name) {
        if (exempt.contains(name)) {
            usedExemptions.add(name);
        }
        return exempt.contains(name);
    }

    private static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    private static String id(String owner, String method) {
        return owner + "#" + method;
    }
}
