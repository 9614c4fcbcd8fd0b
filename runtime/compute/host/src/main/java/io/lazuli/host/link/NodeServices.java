package io.lazuli.host.link;

import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.web.CallableRole;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.link.WorkflowRequest;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What a node does for role code beside running it. Methods return at once. */
public interface NodeServices {

    /** For an agent without a cloud around it. */
    NodeServices NONE = (instance, link) -> request -> RequestException.failed("this node has no store");

    /** What answers the requests of a run that has connected. Its code is not trusted, but the instance is the true one. */
    Endpoint connect(InstanceSpec instance, Link link);

    /** Looks into any package of the cloud. */
    interface PackageClasses {
        CompletionStage<Boolean> has(String packageDigest, String className);
    }

    /** Told before the instances that come with these roles start. */
    default void learn(List<CallableRole> roles, PackageClasses packages) {}

    /** The part of a node that answers each {@link WorkflowRequest}. */
    interface OfWorkflows extends NodeServices {}

    /** These services for all requests but those about workflows. */
    default NodeServices and(OfWorkflows workflows) {
        return except(WorkflowRequest.class, workflows);
    }

    /** These services for all requests but those of one type. */
    default NodeServices except(Class<? extends Request> type, NodeServices special) {
        NodeServices others = this;
        return new NodeServices() {
            @Override
            public Endpoint connect(InstanceSpec instance, Link link) {
                Endpoint ofType = special.connect(instance, link);
                Endpoint ofOthers = others.connect(instance, link);
                return request -> (type.isInstance(request) ? ofType : ofOthers).ask(request);
            }

            @Override
            public void learn(List<CallableRole> roles, PackageClasses packages) {
                special.learn(roles, packages);
                others.learn(roles, packages);
            }
        };
    }
}
