package shop;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Application;

/** JAX-RS. */
@ApplicationPath("/rest")
public class Rest extends Application {

    /** Is found by its annotation. */
    @Path("/hello")
    public static class Hello {
        @GET
        public String hello() {
            return "from JAX-RS";
        }
    }
}
