package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.fabric.api.BuildResults;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.Projects;
import io.lazuli.spec.packages.PackageSource;

/** Finds the builds that a request means. Several projects may have built under a name that nobody owns. Methods block. */
record BuildLookup(BuildCatalog catalog, Projects projects, PackageSource packages) {

    String projectOf(String deployment, Call call) {
        return call.admittedIn().or(() -> Blocking.await(projects.of(Resource.deployment(deployment)))).or(call::project)
                .orElse(Resource.DEFAULT_PROJECT);
    }

    BuildRecord get(String deployment, int number, Call call) {
        return catalog.find(projectOf(deployment, call), deployment, number).orElseThrow(() -> notFound(deployment, number));
    }

    BuildRecord current(BuildRecord known) {
        return catalog.current(known).orElseThrow(() -> notFound(known.deployment(), known.number()));
    }

    /** A grant on a deployment shows only the builds of the project that has it. */
    static boolean isVisible(BuildRecord build, View view) {
        Resource deployment = Resource.deployment(build.deployment());
        return view.sees(Resource.project(build.project()))
                || (view.ownerOf(deployment).equals(build.project()) && view.sees(deployment));
    }

    /** As {@code BuildResults.find}. */
    BuildResults.Result resultFor(Call call, String deployment, int number, String packageDigest) {
        BuildRecord build = get(deployment, number, call);
        BuildProduct product = catalog.product(build).orElseThrow(() ->
                new ApiException(409, "BuildNotSucceeded", build + " has no result; its state is " + build.state().word()));
        if (product.images().isEmpty() ? !product.packageDigest().equals(packageDigest) : !hasImages(packageDigest, product)) {
            throw ApiException.invalid("the package is not the result of " + build);
        }
        return new BuildResults.Result(build.origin().commit(), build.origin().baseline().revision());
    }

    private boolean hasImages(String packageDigest, BuildProduct product) {
        return Blocking.await(packages.keep(packageDigest)) && Blocking.await(packages.manifest(packageDigest)).roles().stream()
                .map(role -> role.options().image().manifests()).toList()
                .containsAll(product.images().values().stream().map(BuildProduct.Image::manifests).toList());
    }

    private static ApiException notFound(String deployment, int number) {
        return new ApiException(404, "BuildNotFound", "'" + deployment + "' has no build " + number + ", or no longer keeps it");
    }
}
