package io.lazuli.samples.teamsite.web;

import io.lazuli.samples.teamsite.base.Refusal;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.RequestMapping;

/** Hands to {@link Problems} what fails after the handler, such as a query of a template. */
@Controller
@Anonymous
final class LateProblems implements ErrorController {

    @RequestMapping("/error")
    void rethrow(HttpServletRequest request) throws Exception {
        throw request.getAttribute(RequestDispatcher.ERROR_EXCEPTION) instanceof Exception failure ? failure : Refusal.notFound();
    }
}
