package io.lazuli.samples.teamsite;

import io.lazuli.samples.teamsite.inbox.Inbox;
import io.lazuli.samples.teamsite.lists.Lists;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Gate;
import io.lazuli.samples.teamsite.sites.Membership;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Gives each page what its frame shows: the person, the number of unread notifications, and the site with its lists. */
@Component
final class Frame implements HandlerInterceptor, WebMvcConfigurer {

    private final Inbox inbox;
    private final Lists lists;

    Frame(Inbox inbox, Lists lists) {
        this.inbox = inbox;
        this.lists = lists;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(this);
    }

    @Override
    public void postHandle(HttpServletRequest request, HttpServletResponse response, Object handler, ModelAndView page) {
        if (page == null) {
            return;
        }
        // After a sign-out, the browser's history must not show the page.
        response.setHeader(HttpHeaders.CACHE_CONTROL, CacheControl.noStore().getHeaderValue());
        if (request.getAttribute(Gate.PERSON) instanceof Person person) {
            page.addObject("unread", inbox.countUnread(person)).addObject("requestPath", request.getRequestURI());
        }
        if (request.getAttribute(Gate.MEMBERSHIP) instanceof Membership member) {
            page.addObject("site", member.site()).addObject("siteLists", lists.names(member.site()));
        }
    }
}
