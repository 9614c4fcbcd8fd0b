package io.lazuli.cli.doctor;

import static io.lazuli.cli.doctor.Finding.Severity.NOTE;
import static io.lazuli.cli.doctor.Finding.Severity.WARNING;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.terminal.Age;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tokens that end, and rights that reach further than they seem to. A cloud without projects and grants gets no line. */
final class AccessRules {

    private static final long ENDS_SOON_MILLIS = Duration.ofDays(7).toMillis();
    /** A token that was made for a few days is meant to end. */
    private static final int LAST_PART_OF_LIFE = 4;
    private static final int MAX_NAMES = 10;
    private static final Set<String> DEPLOYING_ROLES = Set.of("operator", "owner");

    private AccessRules() {}

    static void judge(Facts.Access access, long nowMillis, Diagnosis diagnosis) {
        if (!access.silence().isEmpty()) {
            diagnosis.unchecked("", access.silence(), Check.ACCESS);
        }
        if (access.projects().size() <= 1 && access.tokens().isEmpty() && access.grants().isEmpty()) {
            return;
        }
        diagnosis.checked(Check.ACCESS,
                Words.count(access.projects().size(), "project") + ", " + Words.count(access.tokens().size(), "token"));
        List<AccessApi.Token> valid = access.tokens().stream().filter(token -> token.expiresAtMillis() > nowMillis).toList();
        List<String> ending = valid.stream().filter(token -> token.expiresAtMillis() - nowMillis < Math.min(
                        ENDS_SOON_MILLIS, (token.expiresAtMillis() - token.createdAtMillis()) / LAST_PART_OF_LIFE))
                .map(token -> token.name() + " in " + Age.of(token.expiresAtMillis() - nowMillis)).toList();
        if (!ending.isEmpty()) {
            diagnosis.add(WARNING, Check.ACCESS, "", "tokens end soon: " + some(ending), "whoever uses one is refused then",
                    "make its successor with 'lazuli token create', hand that over, and revoke the old one");
        }
        Set<String> confined = valid.stream().map(token -> "token/" + token.name()).collect(Collectors.toSet());
        access.grants().stream().map(AccessApi.Grant::principal).filter(who -> !who.startsWith("token/")).forEach(confined::add);
        access.grants().stream().filter(grant -> grant.role().equals("owner") && grant.scope().equals(Resource.CLOUD.toString()))
                .forEach(grant -> confined.remove(grant.principal()));
        access.projects().stream().filter(project -> !project.sandbox())
                .forEach(project -> judgeOperators(project, access.grants(), confined, diagnosis));
        if (access.byLoopback()) {
            diagnosis.add(NOTE, Check.ACCESS, "", "the cloud has projects or tokens, but no lazuli.admin.token",
                    "every program on the machine of a node owns the cloud, also a role in a sandbox",
                    "set lazuli.admin.token on all edge nodes, and restart them");
        }
    }

    /** @param confined the valid principals that do not own the cloud anyway */
    private static void judgeOperators(
            ProjectApi.Project project, List<AccessApi.Grant> grants, Set<String> confined, Diagnosis diagnosis) {
        List<String> operators = grants.stream()
                .filter(grant -> grant.project().equals(project.name()) && DEPLOYING_ROLES.contains(grant.role())
                        && !grant.scope().startsWith("account/") && !grant.scope().startsWith("database/"))
                .map(AccessApi.Grant::principal).filter(confined::contains).distinct().sorted().toList();
        if (!operators.isEmpty()) {
            diagnosis.add(WARNING, Check.ACCESS, "",
                    "the project " + project.name() + " has no sandbox, and these may deploy there: " + some(operators),
                    "their code runs as the user of the nodes, which amounts to owning the cloud",
                    "turn it on with 'lazuli project set " + project.name() + " --sandbox', or see 'lazuli grant rm'");
        }
    }

    private static String some(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
