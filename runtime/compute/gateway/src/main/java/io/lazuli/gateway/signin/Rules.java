package io.lazuli.gateway.signin;

import io.lazuli.security.identity.Admissions;
import io.lazuli.security.identity.Principal;
import io.lazuli.spec.role.SignInRule;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The rules of a role that hold for one path. There are several only while versions with different rules serve. Then a request
 * must pass them all.
 */
record Rules(List<SignInRule> all) {

    /** What some server reads as a step upwards, a separator, a further escape or the end of the path. */
    private static final Pattern AMBIGUOUS = Pattern.compile("\\.\\.|[\\\\%\\p{Cntrl}\\x{FFFD}]");

    /** @param path as the role gets it */
    static Rules at(String path, List<SignInRule> rules) {
        for (SignInRule rule : rules) {
            if (exempts(rule, path)) {
                return new Rules(rules.stream().filter(each -> !exempts(each, path)).toList());
            }
        }
        return new Rules(rules);
    }

    private static boolean exempts(SignInRule rule, String path) {
        for (String prefix : rule.exempt()) {
            if (isBelow(path, prefix)) {
                return isPlain(path);
            }
        }
        return false;
    }

    static boolean isBelow(String path, String prefix) {
        return path.startsWith(prefix) && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
    }

    /** Whether no server can take it for a path outside its first segments. */
    private static boolean isPlain(String path) {
        byte[] bytes = Escapes.decode(path).getBytes(StandardCharsets.ISO_8859_1);
        String decoded = Normalizer.normalize(new String(bytes, StandardCharsets.UTF_8), Normalizer.Form.NFKC);
        return !AMBIGUOUS.matcher(decoded).find() && slashes(decoded) == slashes(path);
    }

    private static long slashes(String text) {
        return text.chars().filter(c -> c == '/').count();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Whether those are turned away who do not pass. Otherwise they are anonymous. */
    boolean required() {
        for (SignInRule rule : all) {
            if (rule.mode() == SignInRule.Mode.REQUIRED) {
                return true;
            }
        }
        return false;
    }

    long deploymentCreatedAtMillis() {
        long newest = 0;
        for (SignInRule rule : all) {
            newest = Math.max(newest, rule.deploymentCreatedAtMillis());
        }
        return newest;
    }

    boolean admit(Principal principal, String deployment) {
        for (SignInRule rule : all) {
            if (principal.admissions().include(deployment, rule.deploymentCreatedAtMillis()) && admitsInvited(rule)) {
                continue;
            }
            if (rule.groups().isEmpty() ? !passesWithoutGroup(principal, deployment)
                    : Collections.disjoint(principal.groups(), rule.groups())) {
                return false;
            }
        }
        return true;
    }

    boolean admitInvited() {
        return all.stream().allMatch(Rules::admitsInvited);
    }

    private static boolean admitsInvited(SignInRule rule) {
        return rule.groups().isEmpty() || rule.groups().contains(Admissions.GROUP);
    }

    private static boolean passesWithoutGroup(Principal principal, String deployment) {
        return !principal.isOutside() && !principal.isGuest() && switch (principal.kind()) {
            case USER, CLIENT -> true;
            case DEPLOYMENT -> principal.name().equals(deployment);
            case PLATFORM -> false;
        };
    }
}
