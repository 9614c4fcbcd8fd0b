package io.lazuli.testsupport;

import java.lang.reflect.Constructor;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * The JUnit extension that gives tests each {@link Fixture}: as a parameter, or by {@link #get} in the initializer of a field.
 * JUnit's store holds the instances, so classes that run at the same time do not overwrite each other's.
 */
public final class Fixtures implements ParameterResolver, InvocationInterceptor {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(Fixtures.class);
    private static final ThreadLocal<ExtensionContext> CONSTRUCTING = new ThreadLocal<>();

    /**
     * The fixture of the test whose instance JUnit is constructing. This spares each subclass of a base class a constructor.
     *
     * @throws IllegalStateException at any other time, or if the test's class lacks this extension
     */
    public static <T> T get(Class<T> type) {
        ExtensionContext context = CONSTRUCTING.get();
        if (context == null) {
            throw new IllegalStateException(
                    "only the constructor of a test with @ExtendWith(Fixtures.class) can get " + type.getSimpleName());
        }
        return find(type, context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType().isAnnotationPresent(Fixture.class);
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return find(parameter.getParameter().getType(), context);
    }

    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context) throws Throwable {
        CONSTRUCTING.set(context);
        try {
            return invocation.proceed();
        } finally {
            CONSTRUCTING.remove();
        }
    }

    private static <T> T find(Class<T> type, ExtensionContext context) {
        ExtensionContext owner = switch (type.getAnnotation(Fixture.class).value()) {
            case CLASS -> topLevelClassOf(context);
            case JVM -> context.getRoot();
        };
        return owner.getStore(NAMESPACE).computeIfAbsent(type);
    }

    private static ExtensionContext topLevelClassOf(ExtensionContext context) {
        ExtensionContext parent = context.getParent().orElseThrow();
        return parent.getParent().isEmpty() ? context : topLevelClassOf(parent);
    }
}
