package io.faultline.ui.admission;

import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Places the [BusyPageFilter] on both sides of the security filters.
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

    private static FilterRegistrationBean<BusyPageFilter> register(BusyPageFilter filter, int order) {
        var registration = new FilterRegistrationBean<>(filter);
        registration.setOrder(order);
        return registration;
    }
}
