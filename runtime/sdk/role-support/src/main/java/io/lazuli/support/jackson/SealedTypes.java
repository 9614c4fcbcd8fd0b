package io.lazuli.support.jackson;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import io.lazuli.support.json.Json;
import io.lazuli.support.json.Subtypes;
import java.util.List;
import java.util.stream.Stream;

/** Treats a sealed type without annotations as if it listed its subtypes by their simple names. */
final class SealedTypes extends JacksonAnnotationIntrospector {

    @Override
    public TypeResolverBuilder<?> findTypeResolver(MapperConfig<?> config, AnnotatedClass type, JavaType base) {
        return isPlain(type)
                ? new StdTypeResolverBuilder().init(JsonTypeInfo.Id.NAME, null).inclusion(JsonTypeInfo.As.PROPERTY)
                        .typeProperty(Json.TYPE)
                : super.findTypeResolver(config, type, base);
    }

    @Override
    public List<NamedType> findSubtypes(Annotated annotated) {
        List<NamedType> listed = super.findSubtypes(annotated);
        if (listed != null || !(annotated instanceof AnnotatedClass type) || !Subtypes.areNamed(type.getRawType())) {
            return listed;
        }
        return isPlain(type)
                ? Subtypes.byName(type.getRawType()).entrySet().stream()
                        .map(subtype -> new NamedType(subtype.getValue(), subtype.getKey())).toList()
                : Stream.of(type.getRawType().getPermittedSubclasses()).map(NamedType::new).toList();
    }

    /** Sealed types of the JDK, such as {@code ZoneId}, have serializers of their own. */
    private boolean isPlain(AnnotatedClass type) {
        return Subtypes.areNamed(type.getRawType()) && !type.getName().startsWith("java.")
                && !type.hasAnnotation(JsonTypeInfo.class) && findDeserializer(type) == null;
    }
}
