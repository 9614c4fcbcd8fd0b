package io.lazuli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.node.RoleKeysAdapter.Deployed;
import io.lazuli.node.RoleKeysAdapter.Refusal;
import io.lazuli.node.RoleKeysAdapter.Source;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Runs the cases of {@code role-keys}, and writes their outcomes as its {@code README.md} explains them. */
final class RoleKeyOutcomes {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> ODD_VALUES = List.of("null", "\"\"", "word", "true", "[word]", "{}");
    private static final String FILE = "META-INF/lazuli/service.conf";
    private static final Pattern GATE = Pattern.compile("OUT_OF_RANGE not every node of the cloud is known to support (.*)"
            + " \\(format level (\\d+)\\); finish the upgrade first");
    private static final Pattern BLAMED = Pattern.compile("roles\\.app\\.([a-z-]+)|'([a-z-]+)' of role");
    private static final int MAX_VALUE_CHARS = 100;
    private static final int MAX_TEXT_CHARS = 700;
    private static final String NONE = "none";

    /** What the product has made of one package with its keys. The other components are null if it was refused. */
    private record Run(String refusal, Deployed deployed, JsonNode stored, JsonNode line, JsonNode arrived, String bytes) {

        boolean isRefused() {
            return !refusal.isEmpty();
        }
    }

    private final RoleKeysAdapter product;
    private final Map<String, RoleKeyCase> samples = new LinkedHashMap<>();
    private final Map<String, String> typicalValues = new TreeMap<>();
    private final Map<List<Object>, Run> runs = new HashMap<>();
    private final String allKeys;
    private final StringBuilder details = new StringBuilder();

    RoleKeyOutcomes(RoleKeysAdapter product, List<RoleKeyCase> cases) throws Exception {
        this.product = product;
        this.allKeys = String.join(", ", product.roleKeys());
        cases.stream().filter(one -> List.of("role", "sample").contains(one.verb())).forEach(one -> samples.put(one.role(), one));
        cases.stream().filter(one -> one.verb().equals("key"))
                .forEach(one -> typicalValues.put(one.key(), one.values().getFirst()));
    }

    /** All that the checksums of the golden files stand for. */
    String details() {
        return details.toString();
    }

    /** @param pinned the outcome in the golden file */
    List<String> of(RoleKeyCase one, List<String> pinned) throws Exception {
        List<String> lines = switch (one.verb()) {
            case "role", "sample" -> sample(one, pinned);
            case "key" -> key(one);
            case "also" -> values(one, one.values(), true, true);
            case "file" -> values(one, one.values(), true, false);
            case "hand" -> values(one, one.values(), false, true);
            case "order" -> order(one);
            case "list" -> List.of(one.role().equals("settable") ? String.join(", ", product.settableKeys()) : allKeys);
            default -> throw new IllegalArgumentException("unknown verb " + one.verb());
        };
        return lines.stream().map(line -> line.replace(FILE, "FILE").replaceAll("(\\w)\\1{63}", "$1{64}")
                .replace("\0", "\\0").replace("\n", "\\n").stripTrailing()).toList();
    }

    private List<String> sample(RoleKeyCase sample, List<String> pinned) throws Exception {
        Run run = run(sample.sample(), Map.of());
        if (run.isRefused()) {
            return List.of(run.refusal());
        }
        List<String> lines = new ArrayList<>(List.of("stored " + product.stored(run.deployed()),
                "upload " + uploadLevel(sample.sample()), "level " + run.deployed().level(), "bytes " + run.bytes()));
        product.hostLine(run.deployed()).ifPresent(line -> lines.add("line " + line));
        // The released bytes stay in the file for as long as they read as the same messages.
        List<Object> messages = product.messages(run.deployed());
        Optional<String> released = pinned.stream().filter(line -> line.startsWith("wire ")).findFirst();
        boolean readable = released.isPresent() && messages.equals(product.fromWire(unpacked(released.get().substring(5))));
        lines.add(readable ? released.get() : "wire " + product.toWire(messages));
        return lines;
    }

    private static String unpacked(String hex) {
        return Pattern.compile("(\\w)\\{64}").matcher(hex).replaceAll(found -> found.group(1).repeat(64));
    }

    private List<String> key(RoleKeyCase one) throws Exception {
        List<String> values = Stream.concat(one.values().stream(), ODD_VALUES.stream()).distinct().toList();
        List<String> lines = values(one, values, true, true);
        String value = one.values().getFirst();
        String misspelled = one.key().replaceFirst("^(.*\\.|\\^|)(\\w)", "$1$2$2");
        lines.add("as " + misspelled + ": " + brief(one, misspelled, value));
        Map<String, List<String>> rolesByOutcome = new LinkedHashMap<>();
        StringBuilder bytes = new StringBuilder();
        for (RoleKeyCase sample : samples.values()) {
            if (sample.verb().equals("role")) {
                RoleKeyCase moved = one.on(sample.role());
                rolesByOutcome.computeIfAbsent(brief(moved, one.key(), value), any -> new ArrayList<>()).add(sample.role());
                bytes.append(inFile(moved, one.key(), value).bytes()).append(byHand(moved, one.key(), value).bytes());
            }
        }
        rolesByOutcome.forEach((outcome, roles) -> lines.add("on " + String.join(" ", roles) + ": " + outcome));
        lines.set(lines.size() - 1, lines.getLast() + " | bytes on all " + checksum(bytes.toString()));
        return lines;
    }

    /** Leaves out the levels of the sample roles, so that more of them have the same outcome. */
    private String brief(RoleKeyCase one, String key, String value) throws Exception {
        Run before = before(one);
        Run inFile = inFile(one, key, value);
        Run byHand = byHand(one, key, value);
        String file = inFile.isRefused() ? inFile.refusal() : taken(before, inFile);
        String hand = byHand.isRefused() ? refusalByHand(inFile, byHand) : taken(before, byHand);
        return file + " || by hand " + (hand.equals(file) ? "alike" : hand);
    }

    private String taken(Run before, Run after) throws Exception {
        String level = after.deployed().level();
        return "taken at " + (level.equals(before.deployed().level()) ? "the role's level" : level.split(" ")[0]) + ", "
                + update(before, after).replace(", also in a new package", "") + ", diff " + diff(before, after);
    }

    private List<String> values(RoleKeyCase one, List<String> values, boolean withFile, boolean withHand) throws Exception {
        Run before = before(one);
        Map<String, List<String>> valuesByOutcome = new LinkedHashMap<>();
        Run first = null;
        Map<String, String> firstFacts = Map.of();
        for (String value : values) {
            Run inFile = withFile ? inFile(one, one.key(), value) : before;
            Map<String, String> facts = Map.of();
            List<String> parts = new ArrayList<>();
            if (withFile && inFile.isRefused()) {
                parts.add(inFile.refusal());
            } else if (withFile) {
                Source source = one.source(samples.get(one.role()), one.key() + " = " + value);
                facts = facts(before, inFile);
                facts.put("upload", uploadLevel(source));
                facts.put("warns", listed(product.warnings(source)));
                Map<String, String> shown = new LinkedHashMap<>(facts);
                if (first != null && !facts.get("stored").equals(NONE) && !facts.get("stored").equals(firstFacts.get("stored"))) {
                    shown.put("stored", "as the first but " + delta(first.stored(), inFile.stored()));
                }
                parts.add(changed(firstFacts, shown));
                firstFacts = first == null ? facts : firstFacts;
                first = first == null ? inFile : first;
            }
            if (withHand) {
                parts.add("by hand " + outcomeByHand(one, value, inFile, facts));
            }
            valuesByOutcome.computeIfAbsent(String.join(" || ", parts), any -> new ArrayList<>()).add(value);
        }
        List<String> lines = new ArrayList<>();
        String earlier = "";
        for (Map.Entry<String, List<String>> group : valuesByOutcome.entrySet()) {
            String[] parts = group.getKey().split(" \\|\\| ", 2);
            String hand = parts.length == 1 ? ""
                    : " || " + (parts[1].equals(earlier) && !earlier.equals("by hand alike") ? "by hand as above" : parts[1]);
            earlier = parts[parts.length - 1];
            String line = "= " + String.join(" | ", group.getValue()) + " -> " + parts[0] + hand;
            boolean spread = lines.isEmpty() && one.verb().equals("key");
            lines.addAll(!spread ? List.of(line)
                    : List.of(line.replaceAll(" \\| (?=(stored|level) .* \\|\\| )| \\|\\| ", "\n    ").split("\n")));
        }
        return lines;
    }

    private String outcomeByHand(RoleKeyCase one, String value, Run inFile, Map<String, String> factsInFile) throws Exception {
        Run run = byHand(one, one.key(), value);
        String doubt = product.doubt(one.key(), RoleKeyCase.typed(value)).map(text -> " | doubt " + text).orElse("");
        if (run.isRefused()) {
            return refusalByHand(inFile, run) + doubt;
        }
        Map<String, String> facts = facts(before(one), run);
        facts.put("marks", listed(product.diff(before(one).deployed(), run.deployed(), true)));
        if (!one.verb().equals("also") && value.equals(one.values().getFirst())) {
            ObjectNode event = (ObjectNode) JSON.readTree(product.stored(run.deployed()));
            facts.put("journal", shortened(event.remove(List.of("requestId", "packageDigest", "atMillis", "roles")).toString()));
            facts.put("backup", shortened(product.backup(run.deployed()).toString()));
        }
        return changed(factsInFile, facts) + doubt;
    }

    private static String refusalByHand(Run inFile, Run byHand) {
        String usual = inFile.refusal().replace("OUT_OF_RANGE " + FILE + ": roles.",
                "OUT_OF_RANGE a key that is set by hand does not fit the package: ")
                + "; --unset-key ROLE.KEY takes an earlier one back";
        return byHand.refusal().equals(usual) ? "alike"
                : byHand.refusal().equals(inFile.refusal()) ? "the same words" : byHand.refusal();
    }

    /** Gives a role all keys at once, and takes away the one that the refusal names, until the role is taken. */
    private List<String> order(RoleKeyCase one) throws Exception {
        RoleKeyCase sample = samples.get(one.role());
        Map<String, String> keys = new TreeMap<>();
        for (String key : typicalValues.keySet()) {
            if (!key.startsWith("^") && !key.equals("kind") && !List.of(one.beside().split(" ")).contains(key)) {
                keys.put(key.split("\\.")[0], one.subject().equals("typical") ? "" : " = " + one.subject());
            }
        }
        RoleKeyCase plain = new RoleKeyCase(one.verb(), one.role(), "", "", "", "");
        List<String> blamed = new ArrayList<>();
        while (true) {
            String text = keys.entrySet().stream().map(key -> key.getValue().isEmpty() ? typical(key.getKey())
                    : key.getKey() + key.getValue()).collect(Collectors.joining("\n"));
            String refusal = run(plain.source(sample, text), Map.of()).refusal();
            Matcher named = BLAMED.matcher(refusal);
            String key = !named.find() ? "" : named.group(named.group(1) == null ? 2 : 1);
            if (keys.remove(key) == null) {
                return List.of("refused in this order: " + String.join(" ", blamed),
                        "then " + (refusal.isEmpty() ? "taken with: " + String.join(" ", keys.keySet()) : refusal));
            }
            blamed.add(key);
        }
    }

    private String typical(String key) {
        return typicalValues.entrySet().stream().filter(found -> (found.getKey() + ".").startsWith(key + ".")).limit(1)
                .map(found -> found.getKey() + " = " + found.getValue()).collect(Collectors.joining());
    }

    private Map<String, String> facts(Run before, Run after) throws Exception {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("diff", diff(before, after));
        facts.put("update", update(before, after));
        facts.put("stored", delta(before.stored(), after.stored()));
        facts.put("manifest", delta(product.manifestOnly(before.deployed()), product.manifestOnly(after.deployed())));
        facts.put("line", delta(before.line(), after.line()));
        facts.put("arrives", delta(before.arrived(), after.arrived()));
        facts.put("bytes", after.bytes().equals(before.bytes()) ? "as without it" : after.bytes());
        facts.put("level", after.deployed().level());
        return facts;
    }

    private static String changed(Map<String, String> known, Map<String, String> facts) {
        String text = facts.entrySet().stream().filter(fact -> !fact.getValue().equals(known.getOrDefault(fact.getKey(), NONE)))
                .map(fact -> fact.getKey() + " " + fact.getValue()).collect(Collectors.joining(" | "));
        return text.isEmpty() ? "alike" : text;
    }

    private String diff(Run before, Run after) throws Exception {
        return listed(product.diff(before.deployed(), after.deployed(), false).stream()
                .map(change -> shortened(change.replaceFirst("^app\\.", ""), MAX_VALUE_CHARS)).toList());
    }

    private String update(Run before, Run after) throws Exception {
        Set<String> restarted = product.restarted(before.deployed(), after.deployed(), false);
        if (!restarted.isEmpty()) {
            return restarted.equals(Set.of(RoleKeyCase.ROLE_NAME)) ? "restarts" : shortened("restarts " + restarted);
        }
        return product.restarted(before.deployed(), after.deployed(), true).isEmpty()
                ? "in place, also in a new package" : "in place";
    }

    /** Each level that the upload waits for. It asks at the first level, just below the one that a refusal names, and at it. */
    private String uploadLevel(Source source) throws Exception {
        Set<String> gates = new LinkedHashSet<>();
        int level = RoleKeysAdapter.FIRST_LEVEL;
        int needed = level;
        for (Optional<String> refusal; (refusal = product.uploadRefusal(source, level)).isPresent(); ) {
            Matcher gate = GATE.matcher(refusal.get());
            if (!gate.matches() || Integer.parseInt(gate.group(2)) <= level) {
                return "at level " + level + ": " + refusal.get();
            }
            needed = Integer.parseInt(gate.group(2));
            gates.add(needed + " (" + gate.group(1) + ")");
            level = level < needed - 1 ? needed - 1 : needed;
        }
        return level != needed ? "at " + level + " despite " + gates
                : gates.isEmpty() ? "at any level" : shortened(String.join(", then ", gates));
    }

    /** The role without the key. If that is refused, it is the sample role alone, or else the first of all. */
    private Run before(RoleKeyCase one) throws Exception {
        RoleKeyCase sample = samples.get(one.role());
        Run run = run(one.source(sample, ""), one.keys());
        run = run.isRefused() ? run(sample.sample(), Map.of()) : run;
        return run.isRefused() ? run(samples.get("worker").sample(), Map.of()) : run;
    }

    private Run inFile(RoleKeyCase one, String key, String value) throws Exception {
        return run(one.source(samples.get(one.role()), key + " = " + value), one.keys());
    }

    private Run byHand(RoleKeyCase one, String key, String value) throws Exception {
        return run(one.source(samples.get(one.role()), ""), one.keys(key + "=" + value));
    }

    private Run run(Source source, Map<String, String> keys) throws Exception {
        List<Object> input = List.of(source, keys);
        if (!runs.containsKey(input)) {
            runs.put(input, runOnce(source, keys));
        }
        return runs.get(input);
    }

    private Run runOnce(Source source, Map<String, String> keys) throws Exception {
        Deployed deployed;
        try {
            deployed = product.deploy(source, keys);
        } catch (Refusal e) {
            return new Run(shortened(e.getMessage().replace(allKeys, "ALL KEYS")
                    .replace(String.join(", ", product.settableKeys()), "SETTABLE KEYS")), null, null, null, null, null);
        }
        JsonNode roles = JSON.readTree(product.stored(deployed)).get("roles");
        Optional<String> line = product.hostLine(deployed);
        JsonNode arrived = line.isEmpty() ? JSON.createObjectNode() : JSON.readTree(product.arrived(line.get())).at("/roles/0");
        String wire = product.wireForm(deployed);
        String bytes = checksum(roles.toString()) + "/" + checksum(wire) + (line.isEmpty() ? "" : "/" + checksum("" + arrived));
        details.append(String.join("\n  ", source.serviceConf().replace("\n", " ; ") + new TreeMap<>(keys), bytes,
                roles.toString(), wire, arrived.toString())).append('\n');
        ObjectNode byName = (ObjectNode) roles.get(0).deepCopy();
        for (int i = 1; i < roles.size(); i++) {
            byName.set("role " + roles.get(i).get("name").asText(), roles.get(i));
        }
        return new Run("", deployed, byName, JSON.readTree(line.orElse("{}")), arrived, bytes);
    }

    private static String delta(JsonNode before, JsonNode after) {
        List<String> changes = new ArrayList<>();
        addChanges("", before, after, changes);
        return listed(changes);
    }

    private static void addChanges(String path, JsonNode before, JsonNode after, List<String> changes) {
        if (before.isObject() && after.isObject()) {
            Stream.concat(after.properties().stream(), before.properties().stream()).map(Map.Entry::getKey).distinct()
                    .forEach(name -> addChanges(
                            path.isEmpty() ? name : path + "." + name, before.path(name), after.path(name), changes));
        } else if (!before.equals(after)) {
            changes.add(after.isMissingNode() ? "no " + path
                    : path + "=" + shortened(after.toString(), after.isTextual() ? MAX_VALUE_CHARS : MAX_TEXT_CHARS));
        }
    }

    private static String listed(List<String> texts) {
        return texts.isEmpty() ? NONE : shortened(String.join(", ", texts));
    }

    private static String shortened(String text) {
        return shortened(text, MAX_TEXT_CHARS);
    }

    private static String shortened(String text, int maxChars) {
        int kept = maxChars / 5;
        return text.length() <= maxChars ? text : text.substring(0, kept) + "...(" + text.length() + " characters, "
                + checksum(text) + ")..." + text.substring(text.length() - kept);
    }

    private static String checksum(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
