package io.faultline.oidc;

import io.faultline.account.CurrentPerson;
import io.faultline.account.Door;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.authentication.builders.AuthenticationManagerBuilder;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer;
import org.springframework.security.config.annotation.web.configurers.LogoutConfigurer;
import org.springframework.security.config.annotation.web.configurers.RequestCacheConfigurer;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestRedirectFilter;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.client.web.OAuth2LoginAuthenticationFilter;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.context.NullSecurityContextRepository;

/// The filter chain of the two OpenID Connect paths.
///
/// Both are top-level GET requests, so the `SameSite=Lax` session cookie is sent with them and the `form-action` of
/// the content security policy does not apply. `response_mode=form_post` would lose the cookie.
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(OidcSettings.class)
class OidcConfiguration {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /// `oauth2Login` finds this bean as its `JwtDecoderFactory`.
    @Bean
    OpenIdProvider openIdProvider(OidcSettings settings, InstantSource clock) {
        return new OpenIdProvider(settings, clock, TIMEOUT);
    }

    @Bean
    SignedOutCookie signedOutCookie() {
        return new SignedOutCookie();
    }

    @Bean
    @Order(10)
    SecurityFilterChain openIdConnect(
            HttpSecurity http,
            OidcSettings settings,
            OpenIdProvider provider,
            OrganizationAccounts accounts,
            SessionEntry entry,
            Door door,
            CurrentPerson current,
            ObjectProvider<SecurityContextHolderStrategy> strategies,
            InstantSource clock) {
        ClientRegistrationRepository registrations =
                _ -> provider.registration().orElse(null);
        var contexts = strategies.getIfUnique(SecurityContextHolder::getContextHolderStrategy);
        var start = new SignInStart(provider, registrations, current);
        var callback = new SignInCallback(settings, provider, accounts, entry, contexts, clock);
        // The application's manager refuses everything, which would hide the reason for a rejected token.
        http.getSharedObject(AuthenticationManagerBuilder.class).parentAuthenticationManager(null);
        return http.securityMatcher(OidcPaths.START, OidcPaths.CALLBACK)
                .authorizeHttpRequests(requests -> requests.anyRequest().denyAll())
                .addFilterBefore(door.rememberedVisitors(), OAuth2AuthorizationRequestRedirectFilter.class)
                .oauth2Login(login -> login.clientRegistrationRepository(registrations)
                        .authorizedClientRepository(new DiscardedTokens())
                        .loginPage("/" + OidcPaths.PAGE)
                        .loginProcessingUrl(OidcPaths.CALLBACK)
                        .authorizationEndpoint(endpoint -> endpoint.authorizationRequestResolver(start))
                        .tokenEndpoint(endpoint -> endpoint.accessTokenResponseClient(provider.tokenClient()))
                        // Only the signed ID token counts, so the UserInfo endpoint is not called.
                        .userInfoEndpoint(endpoint ->
                                endpoint.oidcUserService(user -> new DefaultOidcUser(List.of(), user.getIdToken())))
                        .successHandler(callback)
                        .failureHandler(callback)
                        .addObjectPostProcessor(new FilterSettings(start)))
                .requestCache(RequestCacheConfigurer::disable)
                .logout(LogoutConfigurer::disable)
                // A servlet filter writes the security headers of every response.
                .headers(HeadersConfigurer::disable)
                .build();
    }

    /// Sets what the `oauth2Login` DSL does not offer, or overwrites.
    private record FilterSettings(SignInStart start) implements ObjectPostProcessor<Object> {

        @Override
        public <O> O postProcess(O filter) {
            if (filter instanceof OAuth2AuthorizationRequestRedirectFilter redirect) {
                redirect.setAuthenticationFailureHandler(start);
            } else if (filter instanceof OAuth2LoginAuthenticationFilter login) {
                // Stored in the session, the provider's user would count as signed in without having an account.
                login.setSecurityContextRepository(new NullSecurityContextRepository());
            }
            return filter;
        }
    }

    /// Keeps no access or refresh token, because no API is called on the user's behalf.
    private static final class DiscardedTokens implements OAuth2AuthorizedClientRepository {

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // The interface declares it.
        public <T extends OAuth2AuthorizedClient> @Nullable T loadAuthorizedClient(
                String registrationId, Authentication principal, HttpServletRequest request) {
            return null;
        }

        @Override
        public void saveAuthorizedClient(
                OAuth2AuthorizedClient client,
                Authentication principal,
                HttpServletRequest request,
                HttpServletResponse response) {}

        @Override
        public void removeAuthorizedClient(
                String registrationId,
                Authentication principal,
                HttpServletRequest request,
                HttpServletResponse response) {}
    }
}
