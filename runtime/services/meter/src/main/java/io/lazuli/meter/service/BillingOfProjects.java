package io.lazuli.meter.service;

import io.lazuli.api.Resource;
import io.lazuli.meter.bill.Billing;
import io.lazuli.meter.bill.Scope;
import io.lazuli.meter.budget.Budgets;
import io.lazuli.meter.project.OwnershipHistory;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.service.usage.Owner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows changes of ownership. Usage and tags are never forgotten, because they stay on the bills of their time. */
record BillingOfProjects(OwnershipHistory tenures, Billing billing, Budgets budgets) implements ProjectData {

    @Override
    public CompletionStage<?> forget(Resource resource) {
        return CompletableFuture.runAsync(() -> budgets.forget(new Scope(resource.toString())), Thread::startVirtualThread);
    }

    @Override
    public CompletionStage<?> arrived(Resource resource, boolean moved) {
        return CompletableFuture.runAsync(() -> {
            tenures.note(resource);
            if (moved) {
                billing.carryTags(Owner.parse(resource.toString()));
            }
        }, Thread::startVirtualThread);
    }
}
