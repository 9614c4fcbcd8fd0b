package io.lazuli.cli.team;

import static io.lazuli.cli.diagnosis.Finding.Severity.NOTE;
import static io.lazuli.cli.diagnosis.Finding.Severity.WARNING;

import io.lazuli.api.Resource;
import io.lazuli.api.access.AccessApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.diagnosis.Check;
import io.lazuli.cli.diagnosis.CloudProbe;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.diagnosis.Words;
import io.lazuli.cli.terminal.Age;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tokens that end, and rights that reach further than they seem to. A cloud without projects and grants gets no line. */
final class AccessRules extends ServiceCheck<AccessRules.AccessFacts> {

    private static final long ENDS_SOON_MILLIS = Duration.ofDays(7).toMillis();
    /** A token that was made for a few days is meant to end. */
    private static final int LAST_PART_OF_LIFE = 4;
    private static final int MAX_NAMES = 10;
    private static final Set<String> DEPLOYING_ROLES = Set.of("operator", "owner");

    /** @param byLoopback whether the cloud has no admin token, and is of a version that does not report that itself */
    record AccessFacts(List<ProjectApi.Project> projects, List<AccessApi.Token> tokens, List<AccessApi.Grant> grants,
            boolean byLoopback, long nowMillis) {}

    AccessRules() {
        super(Check.ACCESS, FormatLevel.TEAMS);
    }

    @Override
    public AccessFacts gather(CloudProbe cloud) {
        AdminClient admin = cloud.admin();
        AccessApi.Identity caller = admin.call(AccessApi.WHOAMI);
        if (caller.grants().stream().noneMatch(AccessRules::ownsCloud)) {
            throw new CliException("only an owner of the cloud sees all tokens");
        }
        return new AccessFacts(admin.call(ProjectApi.LIST).projects(), admin.call(AccessApi.TOKENS).tokens(),
                admin.call(AccessApi.GRANTS, new AccessApi.ListGrants(null, null)).grants(),
                caller.by().equals("loopback") && !cloud.allUnderstand(FormatLevel.ISOLATION), cloud.nowMillis());
    }

    @Override
    public void judge(AccessFacts access, Diagnosis diagnosis) {
        if (access.projects().size() <= 1 && access.tokens().isEmpty() && access.grants().isEmpty()) {
            return;
        }
        diagnosis.checked(Check.ACCESS,
                Words.count(access.projects().size(), "project") + ", " + Words.count(access.tokens().size(), "token"));
        long nowMillis = access.nowMillis();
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
        access.grants().stream().filter(AccessRules::ownsCloud).forEach(grant -> confined.remove(grant.principal()));
        access.projects().stream().filter(project -> !project.sandbox())
                .forEach(project -> judgeOperators(project, access.grants(), confined, diagnosis));
        if (access.byLoopback()) {
            diagnosis.add(NOTE, Check.ACCESS, "", "the cloud has projects or tokens, but no lazuli.admin.token",
                    "every program on the machine of a node owns the cloud, also a role in a sandbox",
                    "set lazuli.admin.token on all edge nodes, and restart them");
        }
    }

    private static boolean ownsCloud(AccessApi.Grant grant) {
        return grant.role().equals("owner") && grant.scope().equals(Resource.CLOUD.toString());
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
