package io.faultline.ui.admission;

import jakarta.servlet.Filter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

/// Places the [BusyPageFilter] on both sides of the security filters, and the [PageRequestOrderFilter] behind them.
@Configuration(proxyBeanMethods = false)
class AdmissionConfiguration {
    private static final int SECURITY_FILTER_ORDER = -100;

    /// Without cookies nobody can be recognized, so the refusal does without the cost of the security filters.
    @Bean
    FilterRegistrationBean<BusyPageFilter> busyPageForNewVisitors(PageAdmission admission) {
        return register(new BusyPageFilter(admission, false), SECURITY_FILTER_ORDER - 1);
    }

    @Bean
    FilterRegistrationBean<BusyPageFilter> busyPageForKnownVisitors(PageAdmission admission) {
        return register(new BusyPageFilter(admission, true), SECURITY_FILTER_ORDER + 1);
    }

    /// Comes last, so that a held request has found its session before a sign-in changes the session's ID.
    @Bean
    FilterRegistrationBean<PageRequestOrderFilter> pageRequestOrder() {
        return register(new PageRequestOrderFilter(), Ordered.LOWEST_PRECEDENCE);
    }

    private static <F extends Filter> FilterRegistrationBean<F> register(F filter, int order) {
        var registration = new FilterRegistrationBean<>(filter);
        registration.setOrder(order);
        return registration;
    }
}
