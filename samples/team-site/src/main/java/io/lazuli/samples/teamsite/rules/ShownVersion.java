package io.lazuli.samples.teamsite.rules;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Gives the page of a row or a document the variable {@code shownVersion}, which an answer to an approval must bring. It is read
 * before the page reads anything else, so it is never newer than what the page shows.
 */
@Component
final class ShownVersion implements HandlerInterceptor, WebMvcConfigurer {

    private static final Pattern PAGE = Pattern.compile("/sites/[^/]+/(?:rows|documents)/(\\d{1,18})");

    private final Subjects subjects;

    ShownVersion(Subjects subjects) {
        this.subjects = subjects;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
        Matcher page = PAGE.matcher(request.getRequestURI());
        if (request.getMethod().equals("GET") && page.matches()) {
            subjects.version(Long.parseLong(page.group(1))).ifPresent(version -> request.setAttribute("shownVersion", version));
        }
        return true;
    }
}
