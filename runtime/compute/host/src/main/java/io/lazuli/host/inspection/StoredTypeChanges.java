package io.lazuli.host.inspection;

import io.lazuli.host.inspection.ShapeComparison.Finding;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Warns of the events and states of one package that another may not read. It reads class files, and runs no code. */
public record StoredTypeChanges(List<RolePair> roles) {

    private static final int MAX_WARNINGS = 20;
    private static final int MAX_STORED_CLASSES = 20_000;
    private static final Set<String> EVENT_UPGRADE = Set.of("io/lazuli/role/EventUpgrade");

    /** A role of the new package, with the internal names of its class before and afterwards. */
    public record RolePair(String name, String classBefore, String classAfter) {}

    /** Gets the file of a package. It blocks. */
    public interface PackageFile {
        Path get() throws IOException;
    }

    /** Pairs the actor and entity roles by name. Actor roles share their persistence ids, so a renamed one is paired by class. */
    public static StoredTypeChanges of(List<RoleSpec> before, List<RoleSpec> after) {
        List<RoleSpec> next = after.stream().filter(StoredTypeChanges::hasBehavior).toList();
        return new StoredTypeChanges(before.stream().filter(StoredTypeChanges::hasBehavior).flatMap(old -> next.stream()
                .filter(role -> role.name().equals(old.name())).findFirst()
                .or(() -> next.stream().filter(role -> role.kind() == RoleKind.ACTOR && role.roleClass().equals(old.roleClass()))
                        .findFirst())
                .map(role -> new RolePair(role.name(), old.roleClass().replace('.', '/'), role.roleClass().replace('.', '/')))
                .stream()).distinct().toList());
    }

    static boolean hasBehavior(RoleSpec role) {
        return role.kind() == RoleKind.ACTOR || role.kind() == RoleKind.ENTITY;
    }

    /**
     * Compares the packages, and blocks.
     *
     * @param after is not asked for if the earlier package stores nothing
     * @param scratch gets the libraries; the caller deletes it
     * @throws IOException also if a package is damaged or beyond a limit
     */
    public List<String> warnings(Path before, PackageFile after, Path scratch) throws IOException {
        try (PackageClassPath old = new PackageClassPath(before, scratch)) {
            Map<RolePair, Set<String>> stored = new LinkedHashMap<>();
            for (RolePair role : roles) {
                Set<String> names = new PersistedTypes(old, role.classBefore(), all(RolePair::classBefore)).concreteClasses();
                if (!names.isEmpty()) {
                    stored.put(role, names);
                }
                if (stored.values().stream().mapToInt(Set::size).sum() > MAX_STORED_CLASSES) {
                    throw new IOException("the roles have more than " + MAX_STORED_CLASSES + " classes of events and states");
                }
            }
            if (stored.isEmpty()) {
                return List.of();
            }
            try (PackageClassPath next = new PackageClassPath(after.get(), scratch)) {
                return compare(old, next, stored);
            }
        }
    }

    private List<String> compare(PackageClassPath old, PackageClassPath next, Map<RolePair, Set<String>> stored)
            throws IOException {
        Set<String> found = new LinkedHashSet<>();
        for (Map.Entry<RolePair, Set<String>> entry : stored.entrySet()) {
            RolePair role = entry.getKey();
            boolean upgrades = new ClassHierarchy(next).isBelow(role.classAfter(), EVENT_UPGRADE);
            new ShapeComparison(old, next, finding -> {
                if (found.size() <= MAX_WARNINGS) {
                    found.add("role '" + role.name() + "': " + sentences(finding, upgrades));
                }
            }).compare(entry.getValue(), new PersistedTypes(next, role.classAfter(), all(RolePair::classAfter)));
        }
        List<String> warnings = new ArrayList<>(found);
        if (warnings.size() > MAX_WARNINGS) {
            warnings.set(MAX_WARNINGS, "further types of events or states have changed in such ways");
        }
        return List.copyOf(warnings);
    }

    private Set<String> all(Function<RolePair, String> roleClass) {
        return roles.stream().map(roleClass).collect(Collectors.toSet());
    }

    private static String sentences(Finding finding, boolean upgrades) {
        String type = WarningText.name(finding.className().replace('/', '.'));
        String fails = ", so a recovery that reads one fails";
        String problem = switch (finding.kind()) {
            case CLASS_GONE -> "stored events or states may be of the class " + type + ", which the new version lacks" + fails;
            case CLASS_UNUSED -> "stored events or states may be of the class " + type
                    + ", which is no event or state of the new version" + fails;
            case NESTED_CLASS_GONE -> "stored events or states may hold a value of the class " + type
                    + ", which the new version does not read there" + fails;
            case CONSTANT_GONE -> "stored events or states may hold " + WarningText.quoted(finding.lost()) + " of the enum "
                    + type + ", which the new version lacks" + fails;
            case COMPONENT_RENAMED -> type + " loses " + WarningText.quoted(finding.lost()) + " and gains "
                    + WarningText.quoted(finding.added()) + " without an alias, so stored events or states are read with"
                    + " 0, false, empty or null there";
        };
        String remedy = switch (finding.kind()) {
            case CLASS_GONE, CLASS_UNUSED, NESTED_CLASS_GONE -> "Keep the class";
            case CONSTANT_GONE -> "Keep the constant, or name it in a @JsonAlias of another";
            case COMPONENT_RENAMED ->
                    "If that is a rename, add @JsonAlias(\"" + WarningText.name(finding.lost().getFirst()) + "\")";
        };
        return problem + (upgrades ? ", unless the role's EventUpgrade converts them. Check that it has a rule for this"
                : ". " + remedy + ", or let the role's class implement EventUpgrade to convert them");
    }
}
