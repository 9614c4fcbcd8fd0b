package io.lazuli.cli.importing;

import io.lazuli.api.database.LoginApi;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Rewrites the lists of roles in the grants and policies of a dump, and tells what has become of those roles. */
final class DumpRoles {

    private static final int MAX_ROLES = 10_000;
    private static final String OWNER = "CURRENT_USER";

    /** The words from {@code first} to {@code last}, both included. */
    private record RoleList(int first, int last, List<String> names) {}

    private final Set<String> present;
    private final Map<String, LoginApi.ExtraLogin> logins;
    private final Set<String> formerOwners = new HashSet<>();
    private final Set<String> mappedOwners = new HashSet<>();
    private final Set<String> mapped = new HashSet<>();
    private final Set<String> unknown = new LinkedHashSet<>();

    /** @param present the roles that the server has */
    DumpRoles(Set<String> present, RoleMap map) {
        this.present = present;
        logins = map.logins();
    }

    /** @param sql it ends with the name of an owner, or of the role that runs the next statements */
    void addOwner(DumpStatement sql) {
        String role = sql.name(sql.words().size() - 1);
        add(formerOwners, role);
        if (sql.has(0, "ALTER") && !sql.has(1, "DATABASE") && logins.containsKey(role)) {
            mappedOwners.add(role);
        }
    }

    /**
     * The policy of a former owner is that of the new one. Otherwise a table that forces its policies would seem empty.
     *
     * @return empty if none of its roles is here
     */
    Optional<String> policy(DumpStatement sql) {
        Optional<RoleList> list = listAfter(sql, keyword(sql, "TO"));
        if (list.isEmpty()) {
            return Optional.of(sql.text());
        }
        Set<String> kept = new LinkedHashSet<>();
        for (String role : list.get().names()) {
            if (isOwner(role)) {
                kept.add(OWNER);
            }
            if (!isOwner(role) || logins.containsKey(role)) {
                here(role).ifPresent(kept::add);
            }
        }
        return kept.isEmpty() ? Optional.empty() : Optional.of(sql.with(list.get().first(), list.get().last(), kept).text());
    }

    /**
     * For GRANT, REVOKE and ALTER DEFAULT PRIVILEGES. Without a map they stay as they are, and so does a membership.
     *
     * @return empty if none of its roles is here
     */
    Optional<String> grant(DumpStatement sql) {
        Optional<RoleList> list = listAfter(sql, keyword(sql, keyword(sql, "REVOKE") < 0 ? "TO" : "FROM"));
        if (list.isEmpty() || keyword(sql, "ON") < 0) {
            return Optional.of(sql.text());
        }
        List<String> kept = list.get().names().stream().flatMap(role -> here(role).stream()).distinct().toList();
        if (logins.isEmpty()) {
            return Optional.of(sql.text());
        }
        if (kept.isEmpty()) {
            return Optional.empty();
        }
        // The edits go from the end to the beginning, so that the earlier words keep their places.
        DumpStatement rewritten = withoutGrantor(sql, list.get().last()).with(list.get().first(), list.get().last(), kept);
        return Optional.of(creators(sql).filter(creators -> creators.last() < list.get().first())
                .map(creators -> rewritten.with(creators.first(), creators.last(), List.of(OWNER))).orElse(rewritten).text());
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!unknown.isEmpty()) {
            notes.add(LeftOut.listing("These roles do not exist here, so their grants and policies are left out",
                    unknown.stream().map(SqlIdentifiers::quoted).toList(), unknown.size())
                    + "\nAn import with --role DUMPED=LOGIN gives them to a login.");
        }
        logins.forEach((role, login) -> {
            if (mappedOwners.contains(role)) {
                notes.add(SqlIdentifiers.quoted(role) + " owns objects in the dump. The login " + login.name()
                        + " does not own them"
                        + (login.access().equals("granted") ? ", and may lack rights to them. Grant those." : "."));
            } else if (!mapped.contains(role)) {
                notes.add("No grant or policy of the dump names " + SqlIdentifiers.quoted(role) + ", so the login " + login.name()
                        + " got nothing of it. --role takes the name in its letter case, without the quotes of SQL.");
            }
        });
        return notes;
    }

    /** How SQL names the role here. */
    private Optional<String> here(String role) {
        if (logins.containsKey(role)) {
            mapped.add(role);
            return Optional.of(SqlIdentifiers.quoted(logins.get(role).role()));
        }
        if (present.contains(role) || role.equals("public")) {
            return Optional.of(SqlIdentifiers.quoted(role));
        }
        if (!isOwner(role)) {
            add(unknown, role);
        }
        return Optional.empty();
    }

    private boolean isOwner(String role) {
        return formerOwners.contains(role) || role.matches("current_(user|role)|session_user");
    }

    /** The roles after FOR ROLE, if the owner takes their place. A dump that was made with --no-owner names no owners. */
    private Optional<RoleList> creators(DumpStatement sql) {
        int at = keyword(sql, "FOR");
        return listAfter(sql, sql.has(at + 1, "ROLE") || sql.has(at + 1, "USER") ? at + 1 : -1)
                .filter(list -> formerOwners.isEmpty() || list.names().stream().anyMatch(this::isOwner));
    }

    /** Here the owner grants all. */
    private static DumpStatement withoutGrantor(DumpStatement sql, int lastRole) {
        return IntStream.range(lastRole + 1, sql.words().size() - 2).filter(at -> sql.has(at, "GRANTED") && sql.has(at + 1, "BY"))
                .mapToObj(at -> sql.with(at, at + 2, List.of())).findFirst().orElse(sql);
    }

    /** Its first place, or -1. After a dot it would be a name. */
    private static int keyword(DumpStatement sql, String shape) {
        return IntStream.range(0, sql.words().size()).filter(at -> sql.has(at, shape) && !sql.has(at - 1, ".")).findFirst()
                .orElse(-1);
    }

    private static Optional<RoleList> listAfter(DumpStatement sql, int keyword) {
        List<String> names = new ArrayList<>();
        int last = keyword;
        for (int before = keyword; before == keyword || sql.has(before, ","); before = last + 1) {
            last = before + (sql.has(before + 1, "GROUP") ? 2 : 1);
            if (keyword < 0 || last >= sql.words().size()) {
                return Optional.empty();
            }
            names.add(sql.name(last));
        }
        return Optional.of(new RoleList(keyword + 1, last, names));
    }

    private static void add(Set<String> roles, String role) {
        if (roles.size() < MAX_ROLES) {
            roles.add(role);
        }
    }
}
