package io.lazuli.systemtest.signin;

import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixture;
import java.util.List;

/** The one node of a class of {@link IssuerTests}. As a service of that node, it gets what the others check tokens with. */
@Fixture(Fixture.Scope.CLASS)
final class IssuerNode implements Service, AutoCloseable {

    final TestCloud cloud = TestCloud.startWith(() -> List.of(this), 1);
    private volatile ServiceContext context;

    ServiceContext context() {
        return context;
    }

    @Override
    public Descriptor describe() {
        return Descriptor.named("probe");
    }

    @Override
    public void start(ServiceContext node) {
        context = node;
    }

    @Override
    public void close() {
        cloud.close();
    }
}
