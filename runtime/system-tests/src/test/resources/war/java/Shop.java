package shop;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpSession;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseBody;

/** Spring MVC. */
@Controller
public class Shop {

    @GetMapping("/")
    @ResponseBody
    public String version() throws IOException {
        try (InputStream in = Shop.class.getResourceAsStream("/version.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Changes the attribute without setting it again. */
    @GetMapping("/count")
    @ResponseBody
    public String count(HttpSession session) {
        if (session.getAttribute("count") == null) {
            session.setAttribute("count", new AtomicInteger());
        }
        return ((AtomicInteger) session.getAttribute("count")).incrementAndGet() + " " + System.getenv("LAZULI_INSTANCE_ID");
    }

    @GetMapping("/login")
    @ResponseBody
    public String login(HttpServletRequest request) {
        return request.changeSessionId();
    }

    @GetMapping("/logout")
    @ResponseBody
    public String logout(HttpSession session) {
        session.invalidate();
        return "gone";
    }

    @GetMapping("/page")
    public String page(Model model) {
        model.addAttribute("items", List.of("a<b", "c"));
        return "page";
    }

    @GetMapping("/sees")
    @ResponseBody
    public String sees(@RequestParam("file") String file) throws IOException {
        return Boolean.toString(Shop.class.getClassLoader().getResources(file).hasMoreElements());
    }
}
