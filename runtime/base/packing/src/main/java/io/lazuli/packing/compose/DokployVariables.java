package io.lazuli.packing.compose;

import static io.lazuli.packing.compose.Generator.DIGITS;
import static io.lazuli.packing.compose.Generator.HEX;
import static io.lazuli.packing.compose.Generator.LOWER;

import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands the {@code [variables]} and generators in the texts of a {@code template.toml}. A generated value becomes a reference,
 * and a domain a mark, because neither is known yet.
 */
final class DokployVariables {

    /** Its group names the domain. No text of a template has this character. */
    static final Pattern DOMAIN_MARK = Pattern.compile("\0([^\0]*+)\0");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}\\s]{1,256}+)}");
    private static final String KEY_PREFIX = "TEMPLATE_";
    private static final int MAX_LENGTH = 4_096;
    private static final int MAX_DEPTH = 32;
    private static final int MAX_NAME_CHARS = 48;
    /** Each service has its own network, so a port need not be random. */
    private static final int FIRST_PORT = 20_000;
    private static final int PORTS = 10_000;

    private final Map<String, String> definitions;
    private final ComposeFolder folder;
    private final SourceLine line;
    private final Map<String, String> values = new HashMap<>();
    private final Set<String> expanding = new HashSet<>();
    private final Set<String> generatedNames = new HashSet<>();

    DokployVariables(Map<String, String> definitions, ComposeFolder folder, SourceLine line) {
        this.definitions = definitions;
        this.folder = folder;
        this.line = line;
    }

    /** The variables that some text has used so far, with their values. */
    Map<String, String> used() {
        return values;
    }

    /** @param owner names what the text generates; it must be the same at each deploy */
    String expand(String text, String owner) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            String value = variable(found.group(1)).or(() -> generate(found.group(1), owner)).orElse(found.group());
            folder.budget().charge(value.length());
            return Matcher.quoteReplacement(value);
        });
    }

    /** Within its own definition, a name such as {@code password} means the generator. */
    private Optional<String> variable(String name) {
        if (!values.containsKey(name) && definitions.containsKey(name) && expanding.add(name)) {
            if (expanding.size() > MAX_DEPTH) {
                throw line.refusal("its variables name each other more than " + MAX_DEPTH + " levels deep");
            }
            values.put(name, expand(definitions.get(name), name));
            expanding.remove(name);
        }
        return Optional.ofNullable(values.get(name));
    }

    private Optional<String> generate(String call, String owner) {
        String[] parts = call.split(":", 2);
        String argument = parts.length == 2 ? parts[1] : "";
        return switch (call) {
            case "domain" -> Optional.of("\0" + uniqueName(owner) + "\0");
            case "randomPort" -> Optional.of(Integer.toString(FIRST_PORT + Math.floorMod(uniqueName(owner).hashCode(), PORTS)));
            case String dated when dated.matches("timestamp(ms|s):.+") ->
                    Optional.of(Long.toString(epochMillis(argument) / (parts[0].endsWith("ms") ? 1 : 1_000)));
            default -> generator(parts[0], argument).map(generator -> {
                String name = uniqueName(owner);
                return folder.generated().add(name, KEY_PREFIX + name, generator, line);
            });
        };
    }

    private Optional<Generator> generator(String kind, String argument) {
        // Scripts have ${password:-x} and the like.
        if (argument.matches("[-+?=].*")) {
            return Optional.empty();
        }
        return Optional.ofNullable(switch (kind) {
            case "password" -> new Generator.Characters(LOWER + DIGITS, length(argument, 16));
            case "base64" -> new Generator.Bytes(length(argument, 32));
            case "hash" -> new Generator.Characters(HEX, length(argument, 8));
            case "uuid" -> new Generator.Uuid();
            case "username" -> new Generator.Characters(LOWER, length(argument, 12));
            case "email" -> new Generator.Characters(LOWER, 12, "@example.com");
            case "timestamp", "timestampms" -> new Generator.Timestamp(1);
            case "timestamps" -> new Generator.Timestamp(1_000);
            case "jwt" ->
                    argument.matches("\\d{1,3}") ? new Generator.Characters(HEX, 2 * length(argument, 32)) : token(argument);
            default -> null;
        });
    }

    private Generator token(String argument) {
        String[] names = (argument + ":").split(":", -1);
        return new Generator.Jwt(variable(names[0]).orElse(names[0]), variable(names[1]).orElse(""), "dokploy");
    }

    private int length(String argument, int fallback) {
        if (argument.matches("\\d{5,}") || (argument.matches("\\d+") && Integer.parseInt(argument) > MAX_LENGTH)) {
            throw line.refusal("a generated value can have a length of at most " + MAX_LENGTH);
        }
        return argument.matches("0*[1-9]\\d*") ? Integer.parseInt(argument) : fallback;
    }

    private long epochMillis(String text) {
        try {
            return (text.contains("T") ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw line.refusal("'" + text + "' is no time; write it as 2030-01-01 or 2030-01-01T00:00:00Z");
        }
    }

    /** It fits into the names of a secret and of a variable. */
    private String uniqueName(String owner) {
        String plain = owner.replaceAll("\\W", "_");
        String stem = plain.substring(Math.max(0, plain.length() - MAX_NAME_CHARS));
        String name = stem;
        for (int number = 2; !generatedNames.add(name); number++) {
            folder.budget().charge(0);
            name = stem + "_" + number;
        }
        return name;
    }
}
