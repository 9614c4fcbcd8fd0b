package io.lazuli.identity.web;

import io.lazuli.identity.token.Claims;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a client asks for. Rights come from grants, so a scope only names an audience: it is {@code RESOURCE/ANYTHING}. Pure.
 *
 * @param words as they were asked for. One that names no resource and is not known is left out, as OpenID Connect advises
 */
record Scopes(List<String> words, String audience) {

    /** Of a token that is asked for without a resource. It is good only for the user's own claims. */
    static final String USERINFO = "urn:lazuli:userinfo";
    static final List<String> OF_OPENID = List.of("openid", "profile", "email", "offline_access", "groups", "address", "phone");

    private static final int MAX_LENGTH = 1_024;

    /**
     * @param resource the parameter of that name, which AD FS and RFC 8707 have
     * @throws OAuthException if they name several resources
     */
    static Scopes parse(String scope, String resource) {
        if (scope.length() + resource.length() > MAX_LENGTH || !(scope + resource).matches("[ !#-\\[\\]-~]*")) {
            throw invalid("a scope has at most " + MAX_LENGTH + " characters of ASCII");
        }
        List<String> words = Stream.of(scope.split(" ")).filter(word -> OF_OPENID.contains(word) || word.contains("/"))
                .distinct().toList();
        List<String> audiences = Stream.concat(Stream.of(resource).filter(any -> !any.isEmpty()).map(Claims::audience),
                words.stream().filter(word -> !OF_OPENID.contains(word)).map(Scopes::audienceOf)).distinct().toList();
        if (audiences.size() > 1) {
            throw invalid("a token is for one resource, and the scope names several");
        }
        if (!audiences.stream().allMatch(Claims::isResource)) {
            throw invalid("only a gateway makes assertions");
        }
        return new Scopes(words, audiences.isEmpty() ? USERINFO : audiences.getFirst());
    }

    private static String audienceOf(String word) {
        int slash = word.lastIndexOf('/');
        if (slash < 1 || word.substring(0, slash).endsWith(":/")) {
            throw invalid("the scope '" + word + "' is not known; one for a resource is RESOURCE/.default");
        }
        return Claims.audience(word.substring(0, slash));
    }

    static OAuthException invalid(String description) {
        return new OAuthException(400, "invalid_scope", description);
    }

    boolean has(String word) {
        return words.contains(word);
    }
}
