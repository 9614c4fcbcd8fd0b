package io.lazuli.spec.conf;

import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A row of the {@link RoleKeyTable}. Only the table calls the methods that describe it, so it never changes afterwards.
 *
 * <p>Unless the row says otherwise, all roles take the key, {@code --key} can set it, a change restarts the instances, and
 * {@code diff} shows it where it differs from its default. The default is the value that {@link #DEFAULTS} has.
 */
public final class RoleKey<T> {

    /** A role without any key. */
    public static final RoleSpec DEFAULTS = new RoleSpec("", RoleKind.WORKER, "", Isolation.SERVICE,
            PackageLimits.DEFAULT_MEMORY_MIB, PackageLimits.DEFAULT_STOP_TIMEOUT_MILLIS, Map.of(), 1);
    static final String KEY_OPTION = "--key";

    /**
     * Where the value is in a {@link RoleSpec}, and where it is stored.
     *
     * @param path as {@link Components} takes it
     * @param required whether its section always has it; otherwise a missing field is the default
     */
    public record Field(StoredSection section, String path, String storedName, boolean required, Object defaultValue) {}

    /** The form of the keys within it that are set by hand, and what a wrong one is told. */
    record Entries(Pattern form, String problem) {}

    /** Gives the value of a key that the role does not have. */
    interface Fallback<T> {
        T of(RoleDraft role) throws InvalidPackageException;
    }

    private final String name;
    private final KeyType<T> type;
    private final String sentence;
    private final List<KeyScope> scopes = new ArrayList<>();
    private final Map<RoleFeature, Predicate<RoleSpec>> valueFeatures = new LinkedHashMap<>();
    private Optional<Field> field = Optional.empty();
    private RoleFeature feature = RoleFeature.FIRST;
    private String defaultText = "";
    private Optional<Fallback<T>> fallback = Optional.empty();
    private Optional<Entries> entries = Optional.empty();
    private String option = KEY_OPTION;
    private Predicate<RoleDraft> read = role -> true;
    private Predicate<RoleSpec> shown = this::differsFromDefault;
    private Optional<Function<RoleSpec, String>> shownText = Optional.empty();
    private Predicate<RoleSpec> stored = this::differsFromDefault;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    /** What sets a row apart from the usual one. */
    public enum Trait {
        /** It stands beside {@code roles}, and its own class reads it. */
        AT_TOP,
        /** People do not write it. It is stored and compared as the keys are. */
        DERIVED,
        /** A change restarts no instance. */
        IN_PLACE,
        /** Code in a role host can read the value, see {@link RoleKeyTable#forRoleHost}. */
        TO_ROLE_HOST,
        /** {@code null} is an error, and not the default. */
        NOT_NULL,
        /** A value that is set by hand may be a list in HOCON. */
        LIST_BY_HAND,
        /** A number such as {@code 1.500} gets no warning, and {@code --key} takes it. */
        UNDOUBTED
    }

    /** @param sentence for the manual, in Markdown */
    RoleKey(String name, KeyType<T> type, String sentence) {
        this.name = name;
        this.type = type;
        this.sentence = sentence;
    }

    /** A component of the section's record that the section has always had. It is stored under its last name. */
    RoleKey<T> in(StoredSection section, String component) {
        return in(section, component, component.substring(component.lastIndexOf('.') + 1));
    }

    RoleKey<T> in(StoredSection section, String component, String storedName) {
        String path = section.pathPrefix + component;
        field = Optional.of(new Field(section, path, storedName, true, Components.get(DEFAULTS, path)));
        return since(section.feature);
    }

    /** A later component. It is stored only if it differs from its default, so older nodes read all other roles. */
    RoleKey<T> addedTo(StoredSection section, String component, int formatLevel) {
        return addedTo(section, component, RoleFeature.one(formatLevel, "the key " + name));
    }

    RoleKey<T> addedTo(StoredSection section, String component, RoleFeature later) {
        field = in(section, component).field
                .map(own -> new Field(section, own.path(), own.storedName(), false, own.defaultValue()));
        return since(later);
    }

    RoleKey<T> storedIf(Predicate<RoleSpec> condition) {
        stored = condition;
        return this;
    }

    RoleKey<T> since(RoleFeature needed) {
        feature = needed;
        return this;
    }

    /** Some values need a higher level than the key. */
    RoleKey<T> since(RoleFeature needed, Predicate<T> values) {
        valueFeatures.put(needed, role -> values.test(valueOf(role)));
        return this;
    }

    /** Roles of this kind need a higher level for the key than the others. */
    RoleKey<T> since(RoleFeature needed, RoleKind kind) {
        valueFeatures.put(needed, role -> role.kind() == kind && differsFromDefault(role));
        return this;
    }

    /** Some roles need a higher level for the key because of their other keys. */
    RoleKey<T> sinceIf(RoleFeature needed, Predicate<RoleSpec> roles) {
        valueFeatures.put(needed, roles);
        return this;
    }

    RoleKey<T> only(KeyScope... all) {
        scopes.addAll(List.of(all));
        return this;
    }

    RoleKey<T> with(Trait... more) {
        traits.addAll(List.of(more));
        return this;
    }

    /** What the manual says in the place of the default value, in Markdown. */
    RoleKey<T> byDefault(String text) {
        defaultText = text;
        return this;
    }

    /** For a default that depends on the role. */
    RoleKey<T> byDefault(String text, Fallback<T> value) {
        fallback = Optional.of(value);
        return byDefault(text);
    }

    /** Otherwise the key counts as missing, and its value is not checked. */
    RoleKey<T> readIf(Predicate<RoleDraft> condition) {
        read = condition;
        return this;
    }

    RoleKey<T> shownIf(Predicate<RoleSpec> condition) {
        shown = condition;
        return this;
    }

    /** For a key whose value fills several fields. */
    RoleKey<T> shownAs(Function<RoleSpec, String> text) {
        shownText = Optional.of(text);
        return this;
    }

    /** @param other the option that sets it in the place of {@code --key}; empty if only the package can */
    RoleKey<T> setBy(String other) {
        option = other;
        return this;
    }

    /** It is a block of named entries, which are set by hand one by one. */
    RoleKey<T> byName(Pattern form, String problem) {
        entries = Optional.of(new Entries(form, problem));
        return this;
    }

    /** Refuses the key on a role that does not take it. */
    void checkScope(RoleDraft role) {
        for (KeyScope scope : scopes) {
            if (isWritten(role) && !scope.takes().test(role)) {
                throw role.wrong(name, scope.problem());
            }
        }
    }

    /** Checks the key, and gives the draft its value. */
    void readInto(RoleDraft role) throws InvalidPackageException {
        checkScope(role);
        boolean written = isWritten(role) && read.test(role);
        if (written || fallback.isPresent()) {
            T value = written ? type.reader().read(role, name) : fallback.orElseThrow().of(role);
            field.filter(own -> !value.equals(valueOf(role.spec()))).ifPresent(own -> role.set(own.path(), value));
        }
    }

    private boolean isWritten(RoleDraft role) {
        return !has(Trait.DERIVED) && !isAtTop()
                && (has(Trait.NOT_NULL) ? role.keys().containsKey(name) : role.has(name));
    }

    /** Only for a row with a field. */
    @SuppressWarnings("unchecked") // A test compares the type of each row with that of its component.
    public T valueOf(RoleSpec role) {
        return (T) Components.get(role, field.orElseThrow().path());
    }

    boolean differsFromDefault(RoleSpec role) {
        return field.isPresent() && !valueOf(role).equals(field.get().defaultValue());
    }

    /** Whether the role's stored form has this field, if it has the section. */
    public boolean isStored(RoleSpec role) {
        return field.orElseThrow().required() || stored.test(role);
    }

    /** The texts of {@code diff}, by their keys. */
    Map<String, String> shown(RoleSpec role) {
        return field.isEmpty() || name.isEmpty() || !shown.test(role) ? Map.of()
                : shownText.map(text -> Map.of(name, text.apply(role))).orElseGet(() -> type.shown().apply(name, valueOf(role)));
    }

    Stream<RoleFeature> featuresOfValue(RoleSpec role) {
        return valueFeatures().stream().filter(needed -> valueFeatures.get(needed).test(role));
    }

    /** With dots within a block. {@code NAME} stands for that of an entry. */
    public String name() {
        return name;
    }

    /** Empty for a block, and for a key whose value is not kept by itself. */
    public Optional<Field> field() {
        return field;
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean isAtTop() {
        return has(Trait.AT_TOP);
    }

    boolean isBlock() {
        return type.equals(KeyType.BLOCK);
    }

    KeyType<T> type() {
        return type;
    }

    RoleFeature feature() {
        return feature;
    }

    Set<RoleFeature> valueFeatures() {
        return valueFeatures.keySet();
    }

    List<KeyScope> scopes() {
        return scopes;
    }

    String option() {
        return option;
    }

    Optional<Entries> entries() {
        return entries;
    }

    String sentence() {
        return sentence;
    }

    String defaultText() {
        return defaultText;
    }
}
