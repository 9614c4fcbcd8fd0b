package io.lazuli.admin.tokens;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One revision of the table, arranged for the look-ups of requests. Immutable. */
public final class AccessCopy {

    static final AccessCopy EMPTY = new AccessCopy(Optional.empty());

    private final Optional<String> text;
    private final AccessTable table;
    private final Map<String, TokenCaller> byHash = new HashMap<>();
    private final Map<String, TokenCaller> byId = new HashMap<>();
    private final Map<String, TokenCaller> byName = new HashMap<>();

    AccessCopy(Optional<String> text) {
        this.text = text;
        this.table = AccessTable.read(text);
        Map<String, List<Grant>> grants = table.grants().stream().collect(Collectors.groupingBy(Grant::principal));
        for (StoredToken token : table.tokens()) {
            TokenCaller caller = new TokenCaller(token, List.copyOf(grants.getOrDefault(token.principal(), List.of())));
            byHash.put(token.hash(), caller);
            byId.put(token.id(), caller);
            byName.put(token.name(), caller);
        }
    }

    public Optional<TokenCaller> withHash(String hash) {
        return Optional.ofNullable(byHash.get(hash));
    }

    public Optional<TokenCaller> withId(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Optional<TokenCaller> withName(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    AccessTable table() {
        return table;
    }

    /** Parses only a text that has changed. */
    AccessCopy or(Optional<String> other) {
        return text.equals(other) ? this : new AccessCopy(other);
    }
}
