package io.lazuli.cli.team;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.api.access.AccessApi.Grant;
import io.lazuli.api.access.AccessApi.Token;
import io.lazuli.api.project.ProjectApi.Project;
import io.lazuli.cli.diagnosis.Diagnosis;
import io.lazuli.cli.diagnosis.Finding;
import io.lazuli.cli.team.AccessRules.AccessFacts;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AccessRulesTest {

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long NOW_MILLIS = 1_000 * DAY_MILLIS;
    private static final Project DEFAULT = project("default", false);

    private final Diagnosis diagnosis = new Diagnosis();

    @Test
    void aCloudWithoutProjectsAndTokensGetsNoLine() {
        problems(new AccessFacts(List.of(DEFAULT), List.of(), List.of(), true, NOW_MILLIS));

        assertEquals(new Diagnosis().text(), diagnosis.text());
    }

    @Test
    void onlyATokenInTheLastPartOfItsLifeEndsSoon() {
        List<Token> tokens = List.of(token("ci", -87, 3), token("brief", -1, 3), token("ended", -90, -1), token("new", 0, 90));

        assertEquals(List.of("tokens end soon: ci in 3d"),
                problems(new AccessFacts(List.of(DEFAULT), tokens, List.of(), false, NOW_MILLIS)));
    }

    @Test
    void whoMayDeployWithoutASandboxIsNamedUnlessTheyOwnTheCloud() {
        List<Token> tokens = List.of(token("ci", 0, 90), token("boss", 0, 90), token("other", 0, 90), token("ended", -90, -1));
        List<Grant> grants = List.of(
                grant("ci", "operator", "deployment/cart", "default"), grant("ended", "owner", "project/default", "default"),
                grant("boss", "owner", "cloud", ""), grant("boss", "operator", "project/default", "default"),
                grant("other", "reader", "project/default", "default"), grant("other", "owner", "account/photos", "default"),
                grant("other", "owner", "project/shop", "shop"));

        assertEquals(List.of("the project default has no sandbox, and these may deploy there: token/ci",
                        "the cloud has projects or tokens, but no lazuli.admin.token"),
                problems(new AccessFacts(List.of(DEFAULT, project("shop", true)), tokens, grants, true, NOW_MILLIS)));
    }

    @Test
    void soAreUsersAndGroupsButNotForRolesThatCannotDeploy() {
        List<Grant> grants = List.of(new Grant("group/staff", "operator", "project/default", "default", "admin", 0),
                new Grant("deployment/cart", "directory-reader", "project/default", "default", "admin", 0));

        assertEquals(List.of("the project default has no sandbox, and these may deploy there: group/staff"),
                problems(new AccessFacts(List.of(DEFAULT), List.of(), grants, false, NOW_MILLIS)));
    }

    private List<String> problems(AccessFacts access) {
        new AccessRules().judge(access, diagnosis);
        return diagnosis.findings().stream().map(Finding::problem).toList();
    }

    private static Project project(String name, boolean sandbox) {
        return new Project(name, name, sandbox, 0, List.of(), List.of(), List.of(), List.of(), null, null, false, null, null,
                null, null, null, null);
    }

    private static Token token(String name, int madeDay, int endDay) {
        return new Token(
                name, "cloud", "", "admin", NOW_MILLIS + madeDay * DAY_MILLIS, NOW_MILLIS + endDay * DAY_MILLIS, List.of());
    }

    private static Grant grant(String token, String role, String scope, String project) {
        return new Grant("token/" + token, role, scope, project, "admin", 0);
    }
}
