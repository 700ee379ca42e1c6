package io.faultline.ui.lti;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.web.SecurityFilterChain;

/// Opens `/lti` to everybody. A platform posts to it from another site, without a session or a CSRF token; each
/// request carries a signed token, a ticket or the state of its launch instead.
@Configuration(proxyBeanMethods = false)
class LtiSecurityConfiguration {

    @Bean
    @Order(1)
    SecurityFilterChain ltiRoutes(HttpSecurity http) {
        return http.securityMatcher("/lti/**")
                .authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .csrf(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                // SecurityHeaders writes them, and PlainPage replaces those about frames and forms.
                .headers(AbstractHttpConfigurer::disable)
                .build();
    }
}
