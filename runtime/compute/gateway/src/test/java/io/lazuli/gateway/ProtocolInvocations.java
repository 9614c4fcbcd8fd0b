package io.lazuli.gateway;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;

/** Runs a test once for each pair of protocols that its {@link OverProtocols} allows. */
final class ProtocolInvocations implements TestTemplateInvocationContextProvider {

    private record Invocation(Protocols protocols) implements TestTemplateInvocationContext, BeforeEachCallback {

        @Override
        public String getDisplayName(int index) {
            return protocols.name();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            ((GatewayFixture) context.getRequiredTestInstance()).protocols = protocols;
        }
    }

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method test = context.getRequiredTestMethod();
        OverProtocols reasons = test.getAnnotation(OverProtocols.class);
        boolean anyInstance =
                reasons.http1Instance().isEmpty() && test.getDeclaringClass().isAnnotationPresent(AlsoHttp2Instances.class);
        return Stream.of(Protocols.values()).filter(pair -> pair.http1Client() || reasons.http1Client().isEmpty())
                .filter(pair -> pair.http1Instance() || anyInstance).map(Invocation::new);
    }
}
