package shop;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.ViewResolverRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.support.AbstractAnnotationConfigDispatcherServletInitializer;

/** Spring's ServletContainerInitializer finds it. */
public class Start extends AbstractAnnotationConfigDispatcherServletInitializer {

    /** Views are pages. */
    @Configuration(proxyBeanMethods = false)
    @EnableWebMvc
    @Import(Shop.class)
    public static class Web implements WebMvcConfigurer {
        @Override
        public void configureViewResolvers(ViewResolverRegistry views) {
            views.jsp("/WEB-INF/", ".jsp");
        }
    }

    @Override
    protected Class<?>[] getRootConfigClasses() {
        if (System.getenv("BROKEN") != null) {
            throw new IllegalStateException("no shop", new IllegalArgumentException(System.getenv("BROKEN")));
        }
        return null;
    }

    @Override
    protected Class<?>[] getServletConfigClasses() {
        return new Class<?>[] {Web.class};
    }

    @Override
    protected String[] getServletMappings() {
        return new String[] {"/"};
    }
}
