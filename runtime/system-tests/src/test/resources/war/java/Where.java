package shop;

import java.io.IOException;
import javax.servlet.annotation.WebServlet;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;

/** Is mapped by its annotation, by web.xml and by a fragment. */
@WebServlet("/where/*")
public class Where extends HttpServlet {

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(request.getRequestURL() + " " + request.isSecure() + " " + request.getPathInfo());
    }
}
