package io.faultline.coordination;

import io.faultline.coordination.gate.WorkGate;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Chooses the implementations for one server or for several.
@Configuration(proxyBeanMethods = false)
class CoordinationConfiguration {
    @Bean
    @ConditionalOnMissingBean
    Deployment deployment() {
        return Deployment.SINGLE;
    }

    @Bean
    ChangeFeed changeFeed(DataSource database, Deployment deployment) {
        return deployment.shared() ? PostgresChangeFeed.start(database, deployment) : ChangeFeed.NONE;
    }

    @Bean
    WorkGate workGate() {
        return new WorkGate();
    }

    @Bean
    JobScheduler jobScheduler() {
        return new JobScheduler();
    }

    @Bean
    JobLocks jobLocks(DataSource database, Deployment deployment) {
        return deployment.shared() ? new DatabaseJobLocks(database, deployment) : JobLocks.NONE;
    }
}
