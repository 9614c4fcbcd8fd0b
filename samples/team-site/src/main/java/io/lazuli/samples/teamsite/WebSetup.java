package io.lazuli.samples.teamsite;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.people.Person;
import io.lazuli.samples.teamsite.sites.Gate;
import io.lazuli.samples.teamsite.sites.Membership;
import io.lazuli.samples.teamsite.web.Post;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.core.MethodParameter;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.stereotype.Component;
import org.springframework.util.DigestUtils;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Puts the {@link Gate} before all handlers, and lets them take a {@link Person}, a {@link Membership} and a {@link Post}. */
@Component
final class WebSetup implements WebMvcConfigurer, HandlerMethodArgumentResolver {

    private final Gate gate;
    private final Db db;

    WebSetup(Gate gate, Db db) {
        this.gate = gate;
        this.db = db;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(gate).order(-1);
    }

    /** The files of all versions have the same date, so only a digest tells a browser of an update. */
    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler("/assets/**").addResourceLocations("classpath:/assets/")
                .setCacheControl(CacheControl.noCache()).setUseLastModified(false).setEtagGenerator(WebSetup::digest);
    }

    private static String digest(Resource file) {
        try {
            return DigestUtils.md5DigestAsHex(file.getContentAsByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return List.of(Person.class, Membership.class, Post.class).contains(parameter.getParameterType());
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter, ModelAndViewContainer model, NativeWebRequest request, WebDataBinderFactory binders) {
        Class<?> type = parameter.getParameterType();
        Object checked = Objects.requireNonNull(
                request.getAttribute(type == Membership.class ? Gate.MEMBERSHIP : Gate.PERSON, RequestAttributes.SCOPE_REQUEST));
        return type == Post.class ? new Post(db, (Person) checked, Optional.ofNullable(request.getHeader(Post.KEY_HEADER)))
                : checked;
    }
}
