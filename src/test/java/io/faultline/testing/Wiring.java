package io.faultline.testing;

import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import io.faultline.coordination.JobLocks;
import io.faultline.workbench.library.Advisors;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.BeanUtils;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.util.ClassUtils;

/// Constructor injection without an application context, so that a test creates only the objects that it uses and
/// method security is off. A class is created once; an interface or a `List` stands for the components that
/// implement it.
public final class Wiring {

    private static final class Components {
        static final List<Class<?>> ALL = List.of("course", "account", "privacy", "authoring", "lti").stream()
                .flatMap(module -> new ClassPathScanningCandidateComponentProvider(true)
                        .findCandidateComponents("io.faultline." + module).stream())
                .map(found -> String.valueOf(found.getBeanClassName()))
                .<Class<?>>map(name -> ClassUtils.resolveClassName(name, Wiring.class.getClassLoader()))
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    private final List<Object> instances = new ArrayList<>();

    /// Registers objects that are used instead of new ones.
    public Wiring with(Object... objects) {
        instances.addAll(List.of(objects));
        return this;
    }

    public <T> T get(Class<T> type) {
        for (Object instance : instances) {
            if (type.isInstance(instance)) {
                return type.cast(instance);
            }
        }
        for (Object single : List.of(Deployment.SINGLE, ChangeFeed.NONE, JobLocks.NONE)) {
            if (type.isInstance(single)) {
                return type.cast(single);
            }
        }
        if (type == Advisors.class) {
            var shipped = new Advisors(Optional.empty(), Runnable::run, get(InstantSource.class));
            return with(shipped).get(type);
        }
        if (Modifier.isAbstract(type.getModifiers())) {
            return type.cast(all(type).stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("Register an instance of " + type.getName())));
        }
        Constructor<T> constructor = BeanUtils.getResolvableConstructor(type);
        Object[] arguments = Arrays.stream(constructor.getGenericParameterTypes())
                .map(this::argument)
                .toArray();
        T created = BeanUtils.instantiateClass(constructor, arguments);
        instances.add(created);
        return created;
    }

    private Object argument(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return all((Class<?>) list.getActualTypeArguments()[0]);
        }
        if (type instanceof ParameterizedType optional && optional.getRawType() == Optional.class) {
            return instances.stream()
                    .filter(((Class<?>) optional.getActualTypeArguments()[0])::isInstance)
                    .findFirst();
        }
        return get((Class<?>) type);
    }

    private List<Object> all(Class<?> type) {
        return Components.ALL.stream()
                .filter(type::isAssignableFrom)
                .<Object>map(this::get)
                .toList();
    }
}
