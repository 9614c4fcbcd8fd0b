package io.lazuli.packing.hocon;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys, values and substitutions of a text without comments, before anything is merged. The library shows no such tree. The
 * outline ends at an include or a fault of syntax, which the library then reports.
 */
final class HoconOutline {

    /** The library shows a control character as an escape of this length. */
    private static final int ESCAPE_CHARS = 6;

    /** A path, or an item of a list, with all values that the text gives it. */
    static final class Key {
        final Key parent;
        final Map<String, Key> children = HashMap.newHashMap(0);
        final List<Value> values = new ArrayList<>(1);
        /** The numbers of the values that have all earlier ones in them, as {@code +=} does. */
        final NavigableSet<Integer> extensions = new TreeSet<>();
        /** Whether a value is no plain object. The library then keeps the values apart until it resolves them. */
        boolean layered;
        /** Values from this number on are hidden, because one that refers to the earlier ones is being resolved. */
        int hiddenFrom = Integer.MAX_VALUE;
        /** Whether a {@code +=} is being resolved that sees all values of the key, and not just the earlier ones. */
        boolean appending;

        Key(Key parent) {
            this.parent = parent;
        }
    }

    /** What stands right of one key. {@code a.b = 1} is read as {@code a { b = 1 }}. */
    static final class Value {
        final Key key;
        /** It ascends through the text. */
        final int number;
        final List<Substitution> substitutions = new ArrayList<>(0);
        /** The fields of its objects, and the items of its lists. */
        final List<Value> inner = new ArrayList<>(0);
        /** Of itself and all below it. */
        int count = 1;
        long chars;
        /** The parts that are concatenated. */
        int pieces;
        int objects;
        boolean appends;
        /** False if it has only optional substitutions. */
        boolean certain;
        boolean resolved;

        Value(Key key, int number) {
            this.key = key;
            this.number = number;
            key.values.add(this);
        }
    }

    /** One {@code ${path}}. */
    static final class Substitution {
        final List<String> path;
        boolean resolving;

        Substitution(List<String> path) {
            this.path = path;
        }
    }

    final Value root = new Value(new Key(null), 0);
    private final HoconTokens tokens;
    private final String origin;
    private final HoconLimits limits;
    private final List<String> path = new ArrayList<>();
    private int lastNumber;
    private boolean broken;

    HoconOutline(String code, String origin, HoconLimits limits) {
        this.tokens = new HoconTokens(code);
        this.origin = origin;
        this.limits = limits;
        tokens.skipSpaceAndLines();
        if (tokens.peek().equals("{") || tokens.peek().equals("[")) {
            readPieces(root);
            tokens.skipSpaceAndLines();
        } else {
            readFields(root, "");
        }
        broken |= !tokens.atEnd();
        root.count = lastNumber + 1;
    }

    /** Whether it covers the whole text. */
    boolean isComplete() {
        return !broken;
    }

    private void readFields(Value object, String end) {
        while (hasNext(end)) {
            broken |= tokens.peek().equals("include");
            List<String> names = readPath();
            if (!broken) {
                readField(object, names);
            }
        }
    }

    private boolean hasNext(String end) {
        do {
            tokens.skipSpaceAndLines();
        } while (tokens.take(","));
        if (tokens.peek().equals(end)) {
            tokens.advance();
            return false;
        }
        broken |= tokens.atEnd();
        return !broken;
    }

    private List<String> readPath() {
        StringBuilder written = new StringBuilder();
        while (tokens.atText() || tokens.atSpace()) {
            written.append(tokens.advance());
        }
        try {
            return ConfigUtil.splitPath(written.toString());
        } catch (ConfigException reportedByTheLibrary) {
            broken = true;
            return List.of();
        }
    }

    private void readField(Value object, List<String> names) {
        path.add(names.getFirst());
        if (path.size() > HoconLimits.MAX_DEPTH) {
            throw new HoconLimitException(origin, HoconLimits.TOO_DEEP);
        }
        Value value = add(object, object.key.children.computeIfAbsent(names.getFirst(), any -> new Key(object.key)));
        value.chars = shownChars(names.getFirst());
        if (names.size() > 1) {
            value.certain = true;
            value.objects = 1;
            value.pieces = 1;
            readField(value, names.subList(1, names.size()));
        } else {
            readAfterKey(value);
        }
        value.count = lastNumber - value.number + 1;
        if (value.certain && value.substitutions.stream().anyMatch(each -> each.path.equals(path))) {
            value.key.extensions.add(value.number);
        }
        path.removeLast();
    }

    private void readAfterKey(Value value) {
        tokens.skipSpaceAndLines();
        value.appends = tokens.take("+=");
        broken |= !(value.appends || tokens.take("=") || tokens.take(":") || tokens.peek().equals("{"));
        tokens.skipSpaceAndLines();
        if (value.appends) {
            value.substitutions.add(new Substitution(List.copyOf(path)));
            value.certain = true;
            value.pieces = 2;
            value.key.layered = true;
            readItem(value);
        } else {
            readPieces(value);
        }
    }

    private Value add(Value outer, Key key) {
        if (++lastNumber > limits.maxValues()) {
            throw HoconCost.tooManyValues(origin, limits);
        }
        Value value = new Value(key, lastNumber);
        outer.inner.add(value);
        return value;
    }

    /** No path leads to an item. */
    private void readItem(Value list) {
        Value item = add(list, new Key(list.key));
        readPieces(item);
        item.count = lastNumber - item.number + 1;
    }

    private void readPieces(Value value) {
        while (!broken && readPiece(value)) {
            value.pieces++;
        }
        broken |= value.pieces == 0;
    }

    private boolean readPiece(Value value) {
        String token = tokens.peek();
        if (tokens.atSpace()) {
            value.chars += shownChars(tokens.advance());
            // Only space between two pieces belongs to the value.
            return tokens.atText() || tokens.peek().startsWith("${") || tokens.peek().equals("{") || tokens.peek().equals("[");
        }
        if (tokens.atText()) {
            value.chars += shownChars(tokens.advance());
        } else if (tokens.take("{")) {
            value.objects++;
            readFields(value, "}");
        } else if (tokens.take("[")) {
            while (hasNext("]")) {
                readItem(value);
            }
        } else if (tokens.take("${") || tokens.take("${?")) {
            value.substitutions.add(new Substitution(readPath()));
            // The library takes ${NAME[]} for a list of variables.
            broken |= (tokens.take("[") && !tokens.take("]")) || !takeAfterSpace("}");
        } else {
            return false;
        }
        value.certain |= !token.equals("${?");
        value.key.layered |= !token.equals("{");
        return true;
    }

    private boolean takeAfterSpace(String wanted) {
        if (tokens.atSpace()) {
            tokens.advance();
        }
        return tokens.take(wanted);
    }

    private static long shownChars(String text) {
        long chars = 0;
        for (int i = 0; i < text.length(); i++) {
            chars += Character.isISOControl(text.charAt(i)) ? ESCAPE_CHARS : 1;
        }
        return chars;
    }
}
