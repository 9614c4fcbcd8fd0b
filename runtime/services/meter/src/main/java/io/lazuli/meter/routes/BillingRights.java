package io.lazuli.meter.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.meter.bill.Audience;
import io.lazuli.meter.budget.Budget;
import io.lazuli.meter.budget.BudgetStatus;
import io.lazuli.meter.project.Payer;
import io.lazuli.meter.project.Payers;
import io.lazuli.service.usage.Owner;
import java.util.Optional;

/**
 * What one caller may see and change of bills, tags and budgets. Pure.
 *
 * @param project that the request names
 */
record BillingRights(Caller caller, Optional<String> project) {

    static BillingRights of(Call call) {
        return new BillingRights(call.caller(), call.project());
    }

    static ApiException forbidden(String message) {
        return new ApiException(403, "Forbidden", message);
    }

    boolean ownsCloud() {
        return caller.mayInCloud(Permission.OWN);
    }

    /** What the caller may read, narrowed to the request's project. */
    Audience audience(Payers payers) {
        return new Audience(payers, holding -> isAskedFor(payers.projectOf(holding)) && may(Permission.READ, holding, payers));
    }

    /** A grant on a single deployment or account does not reach its time in other projects. */
    boolean may(Permission needed, String holding, Payers payers) {
        String paying = payers.projectOf(holding);
        if (caller.mayInCloud(needed) || caller.mayInProject(needed, paying)) {
            return true;
        }
        Owner owner = Owner.parse(Payer.ownerOf(holding));
        Resource resource = switch (owner.kind()) {
            case ACCOUNT -> Resource.account(owner.name());
            case DEPLOYMENT -> Resource.deployment(owner.name());
            case DATABASE -> Resource.database(owner.name());
        };
        return payers.isLatest(holding) && caller.may(needed, resource, paying);
    }

    /** A project's readers also see the budgets that the cloud has set for that project. */
    boolean sees(BudgetStatus budget) {
        Optional<String> about = Optional.ofNullable(budget.project()).or(budget.scope()::project);
        return about.map(this::isAskedFor).orElse(true) && (caller.mayInCloud(Permission.READ)
                || about.filter(name -> caller.mayInProject(Permission.READ, name)).isPresent());
    }

    void requireOwnerOf(String name, Budget budget, Payers payers) {
        if (budget.project() == null && !ownsCloud()) {
            throw forbidden("only an owner of the cloud changes its budget '" + name + "'; for a budget of a project, name the "
                    + "project and take another name");
        }
        if (!ownsCloud() && !caller.mayInProject(Permission.OWN, payers.nameOf(budget.project()))) {
            throw forbidden("only an owner of its project changes the budget '" + name + "'");
        }
    }

    private boolean isAskedFor(String name) {
        return project.orElse(name).equals(name);
    }
}
