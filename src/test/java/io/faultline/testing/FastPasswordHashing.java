package io.faultline.testing;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.DelegatingPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/// Makes each `@SpringBootTest` hash with bcrypt's lowest cost. Server processes and benchmarks use the real cost.
@NullMarked
public final class FastPasswordHashing implements ContextCustomizerFactory {
    private static final int LOWEST_COST = 4;

    @Override
    public ContextCustomizer createContextCustomizer(Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return new EncoderReplacement();
    }

    /// A record, because tests share a context only if their customizers are equal.
    private record EncoderReplacement() implements ContextCustomizer, BeanPostProcessor {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getBeanFactory().addBeanPostProcessor(this);
        }

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof PasswordEncoder real)) {
                return bean;
            }
            var fast =
                    new DelegatingPasswordEncoder("bcrypt", Map.of("bcrypt", new BCryptPasswordEncoder(LOWEST_COST)));
            fast.setDefaultPasswordEncoderForMatches(real);
            return fast;
        }
    }
}
