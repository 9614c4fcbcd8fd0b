package io.lazuli.samples.teamsite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.samples.teamsite.base.Json;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The databases of sites hold the JSON of records and the names of constants. Those change only with a migration. */
class StoredFormsTest {

    private static final Path FILE = Path.of("src/test/resources/stored-forms.txt");
    private static final Path CLASSES = Path.of("target/classes");
    private static final String SITE = StoredFormsTest.class.getPackageName() + ".";
    private static final Pattern READ = Pattern.compile("Json\\.read\\([^;]*?(\\w+)(\\[])?\\.class");
    private static final String ADVICE = "a stored name changes only with a migration; what is new needs a line in " + FILE;

    @Test
    void storedJsonIsReadAndWrittenAsBefore() throws IOException {
        for (String[] line : lines("sample")) {
            assertEquals(line[2], Json.write(Json.read(line[2], load(SITE + line[1]))), ADVICE);
        }
    }

    @Test
    void eachEnumAndEachRecordThatIsReadFromJsonKeepsItsFormOrIsNotStored() throws IOException {
        Set<String> read = new TreeSet<>();
        for (Path source : files(Path.of("src/main/java"), ".java")) {
            READ.matcher(Files.readString(source)).results().forEach(call -> read.add(call.group(1)));
        }
        Set<String> unstored = lines("unstored").stream().map(line -> SITE + line[1]).collect(Collectors.toSet());
        SortedSet<String> present = new TreeSet<>();
        for (Path file : files(CLASSES, ".class")) {
            Class<?> type = load(CLASSES.relativize(file).toString().replace(".class", "").replace('/', '.'));
            if ((type.isEnum() || read.contains(type.getSimpleName())) && !unstored.contains(type.getName())) {
                describe(type, present);
            }
        }

        assertEquals(String.join("\n", lines("form").stream().map(line -> line[1] + " " + line[2]).sorted().toList()),
                String.join("\n", present), ADVICE);
    }

    /** Adds a line for the type and for each one that it holds. */
    private static void describe(Type type, Set<String> forms) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> describe(argument, forms));
        } else if (type instanceof Class<?> own && own.getName().startsWith(SITE)) {
            List<String> words = new ArrayList<>(List.of(own.getName().substring(SITE.length())));
            if (own.isEnum()) {
                Stream.of(own.getEnumConstants()).forEach(constant -> words.add(((Enum<?>) constant).name()));
            } else if (own.isSealed()) {
                Stream.of(own.getPermittedSubclasses()).forEach(subtype -> describe(subtype, forms));
                return;
            } else {
                Stream.of(own.getRecordComponents()).forEach(component -> {
                    words.add(component.getName() + ":" + component.getGenericType().getTypeName().replaceAll("\\w+\\.| ", ""));
                    describe(component.getGenericType(), forms);
                });
            }
            forms.add(String.join(" ", words));
        }
    }

    private static List<String[]> lines(String kind) throws IOException {
        return Files.readAllLines(FILE).stream().map(line -> line.split(" ", 3)).filter(line -> line[0].equals(kind)).toList();
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, Json.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is gone or has another name; " + ADVICE, e);
        }
    }
}
