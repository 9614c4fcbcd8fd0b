package shop;

import java.io.IOException;
import javax.servlet.annotation.WebServlet;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;

/** Tells who has signed in. With a query it counts such requests in the session. */
@WebServlet("/who")
public class Who extends HttpServlet {

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getQueryString() != null) {
            Integer before = (Integer) request.getSession().getAttribute("asked");
            request.getSession().setAttribute("asked", before == null ? 1 : before + 1);
            response.getWriter().print(request.getSession().getAttribute("asked"));
            return;
        }
        response.getWriter().print(request.getRemoteUser() + " " + request.getUserPrincipal() + " " + request.getAuthType() + " "
                + request.isUserInRole("admin"));
    }
}
