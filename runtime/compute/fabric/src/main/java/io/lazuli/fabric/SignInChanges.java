package io.lazuli.fabric;

import io.lazuli.fabric.api.Overrides;
import io.lazuli.spec.conf.IdentityConf;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.SignInRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the roles that a change opens to people who could not reach them before. Pure. */
final class SignInChanges {

    /** @param before of the role of that name, or of the strictest that goes, because it may have been renamed */
    private record Change(String role, SignInRule before, SignInRule after) {

        /** Without groups, all local users pass and nobody from outside. */
        List<String> newGroups() {
            return after.groups().stream()
                    .filter(group -> before.groups().isEmpty() ? group.contains(":") : !before.groups().contains(group)).toList();
        }

        boolean hasWeakerMode() {
            return after.mode().compareTo(before.mode()) < 0;
        }

        boolean losesGroups() {
            return after.groups().isEmpty() && !before.groups().isEmpty();
        }

        List<String> newExemptions() {
            return after.mode().compareTo(before.mode()) > 0 ? List.of() : after.exempt().stream()
                    .filter(path -> before.exempt().stream().noneMatch(known -> (path + "/").startsWith(known + "/"))).toList();
        }

        /** It is empty if nobody gains. */
        List<String> openings() {
            List<String> openings = new ArrayList<>();
            if (hasWeakerMode()) {
                openings.add(after.isOn() ? "makes its sign-in optional" : "has no sign-in");
            }
            if (before.isOn() && after.isOn()) {
                if (losesGroups()) {
                    openings.add("lets all local users in");
                }
                newGroups().forEach(group -> openings.add("lets the group " + group + " in"));
                newExemptions().forEach(path -> openings.add("needs no sign-in at " + path));
            }
            return openings;
        }

        /** What is stricter afterwards stays so. */
        Map<String, String> keysThatKeep() {
            Map<String, String> keys = new TreeMap<>();
            if (hasWeakerMode()) {
                keys.put(IdentityConf.SIGN_IN, before.mode().name().toLowerCase(Locale.ROOT));
            }
            if (!after.isOn() || losesGroups() || !newGroups().isEmpty()) {
                keys.put(IdentityConf.GROUPS, text(before.groups()));
            }
            if (!after.isOn() || !newExemptions().isEmpty()) {
                keys.put(IdentityConf.EXEMPT, text(before.exempt()));
            }
            if (!after.isOn() && !before.origins().isEmpty()) {
                keys.put(IdentityConf.ORIGINS, text(before.origins()));
            }
            return keys;
        }
    }

    private final List<Change> opening;

    SignInChanges(List<RoleSpec> before, List<RoleSpec> after) {
        Map<String, SignInRule> was = rulesOf(before);
        Map<String, SignInRule> is = rulesOf(after);
        Optional<SignInRule> gone = was.entrySet().stream().filter(role -> !is.containsKey(role.getKey()))
                .map(Map.Entry::getValue).max(Comparator.comparing(SignInRule::mode));
        opening = is.entrySet().stream().flatMap(role -> Optional.ofNullable(was.get(role.getKey())).or(() -> gone)
                        .map(rule -> new Change(role.getKey(), rule, role.getValue())).stream())
                .filter(change -> !change.openings().isEmpty()).toList();
    }

    boolean opensAny() {
        return !opening.isEmpty();
    }

    /** One for each role, such as {@code role 'web' has no sign-in}. */
    Stream<String> clauses() {
        return opening.stream().map(change -> "role '" + change.role() + "' " + String.join(" and ", change.openings()));
    }

    List<String> warnings() {
        return clauses().map(clause -> "this opens a role to people who could not reach it: " + clause + " afterwards").toList();
    }

    /** With these, the roles open to nobody new. */
    Overrides keeping() {
        return Overrides.ofKeys(opening.stream().collect(Collectors.toMap(Change::role, Change::keysThatKeep)));
    }

    private static Map<String, SignInRule> rulesOf(List<RoleSpec> roles) {
        Map<String, SignInRule> rules = new TreeMap<>();
        roles.stream().filter(role -> role.options().servesHttp(role.kind()))
                .forEach(role -> rules.put(role.name(), role.options().identity().signIn()));
        return rules;
    }

    private static String text(List<String> items) {
        return items.stream().map(item -> item.contains(",") ? '"' + item + '"' : item).collect(Collectors.joining(","));
    }
}
