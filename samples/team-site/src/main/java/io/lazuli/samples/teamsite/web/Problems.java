package io.lazuli.samples.teamsite.web;

import com.azure.core.exception.ClientAuthenticationException;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Management;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.servlet.autoconfigure.MultipartProperties;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.transaction.TransactionException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.multipart.MaxUploadSizeExceededException;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.view.json.JacksonJsonView;
import org.springframework.web.util.DisconnectedClientHelper;

/** Turns each failure into a sentence: a page for a browser that navigates, and JSON for the site's scripts. */
@ControllerAdvice
final class Problems {

    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    private static final int BUSY = 503;
    private static final int MAX_CAUSES = 20;
    /** A lock was not free in time, and a server only reads. */
    private static final Set<String> TRANSIENT_STATES = Set.of("55P03", "25006");

    private final String maxUpload;

    Problems(MultipartProperties uploads) {
        maxUpload = Formats.bytes(uploads.getMaxFileSize().toBytes());
    }

    @ExceptionHandler(Exception.class)
    ModelAndView answer(Exception failure, HttpServletRequest request, HttpServletResponse response) throws Exception {
        if (response.isCommitted()) {
            // The server then cuts the connection, so that half a download does not look whole.
            throw failure;
        }
        Refusal refusal = refusalOf(failure, request);
        response.reset();
        SecurityHeaders.addTo(response);
        if (refusal.status() == BUSY) {
            response.setHeader(HttpHeaders.RETRY_AFTER, "2");
        }
        boolean page = Objects.toString(request.getHeader(HttpHeaders.ACCEPT), "").contains(MediaType.TEXT_HTML_VALUE);
        ModelAndView answer = page ? new ModelAndView("problem").addObject("status", refusal.status())
                .addObject("retry", refusal.status() == BUSY && request.getMethod().equals("GET"))
                : new ModelAndView(new JacksonJsonView()).addObject("field", refusal.field())
                        .addObject("newValues", refusal.newValues());
        answer.setStatus(HttpStatus.valueOf(refusal.status()));
        return answer.addObject("message", refusal.getMessage());
    }

    private Refusal refusalOf(Exception failure, HttpServletRequest request) {
        return switch (failure) {
            case Refusal refusal -> refusal;
            case MaxUploadSizeExceededException e -> Refusal.tooLarge("This form takes a file of up to " + maxUpload + ".");
            case InvalidParameterException e ->
                Refusal.of(e.getErrorCode(), "The form is too large, or its text is not UTF-8.");
            case TypeMismatchException e -> Refusal.invalid("“" + e.getPropertyName() + "” has a value that is not allowed.");
            case ErrorResponse e when e.getStatusCode().isSameCodeAs(HttpStatus.NOT_FOUND) -> Refusal.notFound();
            case ErrorResponse e when e.getStatusCode().is4xxClientError() ->
                Refusal.of(e.getStatusCode().value(), Objects.toString(e.getBody().getDetail(), "The request is not allowed."));
            default -> {
                if (isTransient(failure) || DisconnectedClientHelper.isClientDisconnectedException(failure)) {
                    LOG.warn("{} {} has to be repeated: {}", request.getMethod(), route(request), failure.toString());
                    yield Refusal.busy("The site cannot reach its data just now. Please try again in a moment.");
                }
                LOG.error("{} {} has failed", request.getMethod(), route(request), failure);
                yield Refusal.of(500, "Something has gone wrong. The log of the site tells its operator more.");
            }
        };
    }

    private static Object route(HttpServletRequest request) {
        return request.getAttribute(HandlerMapping.BEST_MATCHING_PATTERN_ATTRIBUTE);
    }

    /** Whether a failover or a lost node can explain it. Libraries wrap such a cause in exceptions of their own. */
    private static boolean isTransient(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).anyMatch(cause -> switch (cause) {
            case BlobStorageException e -> e.getStatusCode() >= 500;
            case ClientAuthenticationException e -> true;
            case DataAccessResourceFailureException e -> true;
            case TransientDataAccessException e -> true;
            case RecoverableDataAccessException e -> true;
            case TransactionException e -> true;
            case SQLException e -> TRANSIENT_STATES.contains(String.valueOf(e.getSQLState()));
            case Management.Failure e -> e.isTransient();
            case IOException e -> true;
            case TimeoutException e -> true;
            default -> false;
        });
    }
}
