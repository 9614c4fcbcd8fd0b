package io.lazuli.image.pull;

import io.lazuli.net.client.FixedAddressCall;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageJson;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the failures of registries, with their remedies. */
final class RegistryErrors {

    private static final int MAX_CAUSES = 10;

    private RegistryErrors() {}

    static String listing(HttpOrigin origin, String options) {
        return "; the cloud's owner can allow it with 'lazuli registry add " + origin + options + "'";
    }

    static boolean isLasting(IOException failure) {
        return failure instanceof UnknownHostException || speaksNoTls(failure) || certificateFault(failure).isPresent();
    }

    static RegistryException unreachable(HttpOrigin origin, IOException failure) {
        if (failure instanceof UnknownHostException) {
            return new RegistryException("the node cannot look up " + origin.host()
                    + "; check the name and the node's DNS, or deploy the file of 'docker save'");
        }
        if (speaksNoTls(failure)) {
            return new RegistryException(origin + " does not speak HTTPS" + listing(origin, " --http"));
        }
        return new RegistryException(certificateFault(failure)
                .map(fault -> "the certificate of " + origin + " is not trusted: " + reason(fault)
                        + listing(origin, " --ca-file FILE") + " if it has a private CA")
                .orElseGet(() -> "the node gets no answer from " + origin + ": " + reason(failure)
                        + "; check that it runs, and that the nodes reach it without a proxy"));
    }

    static String reason(Throwable failure) {
        return ImageException.quote(Objects.toString(failure.getMessage(), failure.getClass().getSimpleName()));
    }

    private static boolean speaksNoTls(IOException failure) {
        return causes(failure).anyMatch(cause -> cause.getClass().getSimpleName().equals("NotSslRecordException"));
    }

    private static Optional<Throwable> certificateFault(IOException failure) {
        return causes(failure).filter(GeneralSecurityException.class::isInstance).reduce((outer, inner) -> inner);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    static RegistryException denied(String address, Optional<RegistryCredentials> credentials) {
        return new RegistryException(credentials
                .map(sent -> address + " refuses " + sent + ", or has no such image; check both, and whether they have expired")
                .orElseGet(() -> address + " has no such image, or wants credentials; check the name, or " + storing(address)));
    }

    /** For an answer of a registry, or of a server to which it has led. */
    static RegistryException answered(HttpOrigin origin, FixedAddressCall call, String what, String address) {
        return new RegistryException(switch (call.status()) {
            case 404 -> origin + " does not have " + what + "; check the name and the tag, or push the image again";
            case 429 -> origin + " limits the rate of pulls; try later, use a mirror, or " + storing(address);
            default -> origin + " answers " + call.status() + " for " + what + detail(call)
                    + (call.status() >= 500 ? "; try again later" : "")
                    + (call.status() == 400 && origin.plain() ? "; if it speaks HTTPS, list it without --http" : "");
        });
    }

    private static String storing(String address) {
        return "store USER:PASSWORD with 'lazuli secret set " + RegistryCredentials.conventionalName(address) + "'";
    }

    /** Only the code of the error, because its text may repeat the request's credentials. */
    private static String detail(FixedAddressCall call) {
        try {
            String code = ImageJson.parse(call.readNBytes(PullLimits.MAX_ANSWER_BYTES), "the error")
                    .at("/errors/0/code").asText();
            return code.matches("[A-Z_]{1,40}") ? " (" + code + ")" : "";
        } catch (IOException | ImageException noDetail) {
            return "";
        }
    }
}
