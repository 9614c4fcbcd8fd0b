package io.lazuli.samples.teamsite.sites;

import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.sites.Right;
import io.lazuli.samples.teamsite.sites.Sites;
import io.lazuli.samples.teamsite.web.Anonymous;
import io.lazuli.samples.teamsite.web.SignIn;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;

/** Checks the sign-in and the rights before each handler, so that none can forget it. */
@Component
public final class Gate implements HandlerInterceptor {

    /** Attributes of the request, which templates see under the same names. */
    public static final String PERSON = "me";
    public static final String MEMBERSHIP = "member";

    private final SignIn signIn;
    private final People people;
    private final Sites sites;

    Gate(SignIn signIn, People people, Sites sites) {
        this.signIn = signIn;
        this.people = people;
        this.sites = sites;
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        if (!(handler instanceof HandlerMethod method) || method.getBeanType().isAnnotationPresent(Anonymous.class)
                || request.getAttribute(PERSON) != null) {
            return true;
        }
        Person person = signIn.personOf(request);
        people.remember(person);
        request.setAttribute(PERSON, person);
        if (request.getAttribute(HandlerMapping.URI_TEMPLATE_VARIABLES_ATTRIBUTE) instanceof Map<?, ?> variables
                && variables.get("site") instanceof String slug) {
            Membership membership = sites.enter(person, slug).orElseThrow(Refusal::notFound);
            Right needed = needed(method, request.getMethod());
            if (!membership.right().includes(needed)) {
                throw Refusal.forbidden("This needs the right “" + needed.label() + "” in " + membership.site().name() + ".");
            }
            request.setAttribute(MEMBERSHIP, membership);
        }
        return true;
    }

    private static Right needed(HandlerMethod handler, String httpMethod) {
        return Stream.of(handler.getMethodAnnotation(Needs.class), handler.getBeanType().getAnnotation(Needs.class))
                .filter(Objects::nonNull).map(Needs::value).findFirst()
                .orElse(httpMethod.equals("GET") || httpMethod.equals("HEAD") ? Right.READ : Right.EDIT);
    }
}
