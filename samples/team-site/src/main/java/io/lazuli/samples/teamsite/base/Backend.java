package io.lazuli.samples.teamsite.base;

import io.lazuli.role.RoleContext;
import java.time.Clock;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.ClassPathBeanDefinitionScanner;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.stereotype.Service;

/**
 * The site's services for a role that is a class. It makes only those that the role asks for. The web program lacks the role API,
 * so a class that needs the {@link RoleContext} is no service, and comes from {@link #make}.
 */
public final class Backend implements AutoCloseable {

    private static final String ROOT_PACKAGE = "io.lazuli.samples.teamsite";

    private final AnnotationConfigApplicationContext beans = new AnnotationConfigApplicationContext();

    public Backend(RoleContext context) {
        Settings settings = Settings.ofClass(context.deployment(), context.settings());
        beans.setClassLoader(Backend.class.getClassLoader());
        beans.registerBean(RoleContext.class, () -> context);
        beans.registerBean(Settings.class, () -> settings);
        beans.registerBean(Clock.class, settings::clock);
        ClassPathBeanDefinitionScanner scanner = new ClassPathBeanDefinitionScanner(beans, false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(Service.class));
        scanner.getBeanDefinitionDefaults().setLazyInit(true);
        scanner.scan(ROOT_PACKAGE);
        beans.refresh();
    }

    public <T> T get(Class<T> service) {
        return beans.getBean(service);
    }

    /** Makes an object of a class that is no service, with the services that its constructor names. */
    public <T> T make(Class<T> type) {
        return beans.getAutowireCapableBeanFactory().createBean(type);
    }

    @Override
    public void close() {
        beans.close();
    }
}
