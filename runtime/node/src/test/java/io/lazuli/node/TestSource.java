package io.lazuli.node;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Java file among the tests of a module.
 *
 * @param name of its class
 */
record TestSource(String name, String text) {

    private static final Set<String> CLOUDS = Set.of("TestCloud", "LazuliCloud", "MachineCloud");
    private static final Pattern COMMENT_OR_IMPORT = Pattern.compile("^\\s*(/?\\*|//|import ).*$", Pattern.MULTILINE);
    private static final Pattern CLASS_NAME = Pattern.compile("\\b[A-Z]\\w+");
    private static final Pattern AREA = Pattern.compile("^( *)@Tag\\(Area\\.(\\w+)\\)", Pattern.MULTILINE);
    private static final Pattern MEMBER =
            Pattern.compile("^ {4}@(Nested|\\w*Test(Factory)?)\\b.*(\\n {4}@.*)*", Pattern.MULTILINE);
    private static final Pattern ABSTRACT = Pattern.compile("^(public )?(abstract class|@?interface) ", Pattern.MULTILINE);
    private static final Pattern STATIC_VARIABLE =
            Pattern.compile("^ {4}(\\w+ )?static (final AtomicReference<|(?!final ))[^(=;{]*[=;]", Pattern.MULTILINE);

    boolean isAbstract() {
        return ABSTRACT.matcher(text).find();
    }

    /** Whether it is a helper or a base class, and has a static field that tests can set. */
    boolean sharesStaticState() {
        return (isAbstract() || !isRunnable()) && STATIC_VARIABLE.matcher(text).find();
    }

    /** Whether the build looks for tests in a class of this name. */
    boolean isRunnable() {
        return name.endsWith("Test") || name.endsWith("IT");
    }

    /** The constants of {@code Area} on its class, its methods and its nested classes. */
    Set<String> areas() {
        return AREA.matcher(text).results().map(tag -> tag.group(2)).collect(Collectors.toSet());
    }

    /** Whether its class has an area, or each of its tests and nested classes has one. */
    boolean isWhollyTagged() {
        List<String> members = annotationsOfMembers();
        return hasAreaOnClass() || (!members.isEmpty() && members.stream().allMatch(member -> AREA.matcher(member).find()));
    }

    /** Whether a test of it may be in two areas. Members inherit the tag of their class. */
    boolean hasOverlappingAreas() {
        return hasAreaOnClass() ? areas().size() > 1
                : annotationsOfMembers().stream().anyMatch(member -> AREA.matcher(member).results().count() > 1);
    }

    private boolean hasAreaOnClass() {
        return AREA.matcher(text).results().anyMatch(tag -> tag.group(1).isEmpty());
    }

    /** For each test and nested class, the annotations from its {@code @Test} or {@code @Nested} on. */
    private List<String> annotationsOfMembers() {
        return MEMBER.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The test classes of one module that name a cloud, or a helper that does. */
    static List<TestSource> withCloud(Collection<TestSource> module) {
        Set<String> leadToCloud = new HashSet<>(CLOUDS);
        boolean grows = true;
        while (grows) {
            grows = leadToCloud.addAll(module.stream().filter(source -> !source.isRunnable() && source.namesAny(leadToCloud))
                    .map(TestSource::name).toList());
        }
        return module.stream().filter(source -> source.isRunnable() && source.namesAny(leadToCloud)).toList();
    }

    private boolean namesAny(Set<String> classes) {
        return CLASS_NAME.matcher(COMMENT_OR_IMPORT.matcher(text).replaceAll("")).results()
                .anyMatch(word -> classes.contains(word.group()));
    }
}
