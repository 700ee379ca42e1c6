package io.faultline.account;

import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.Deployment;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.crypto.factory.PasswordEncoderFactories;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.context.HttpSessionSecurityContextRepository;

/// Wires this room, and switches on the rules that services declare, for all rooms.
@Configuration(proxyBeanMethods = false)
@EnableMethodSecurity
class AccountConfiguration {

    /// bcrypt at cost 10, with the algorithm's name before each hash, so that a later release can raise it.
    @Bean
    PasswordEncoder passwordEncoder() {
        return PasswordEncoderFactories.createDelegatingPasswordEncoder();
    }

    /// Yields to any other clock in the application, so that a test may stop it.
    @Bean
    @Fallback
    Clock wallClock() {
        return Clock.systemUTC();
    }

    @Bean
    SecureRandom random() {
        return new SecureRandom();
    }

    @Bean
    RateLimitTable rateLimitTable(DataSource database, InstantSource clock) {
        return new RateLimitTable(database, clock);
    }

    @Bean
    Guesses guesses(RateLimitTable table, Deployment deployment) {
        return new Guesses(deployment.shared() ? table : new BufferedTryCounter(table, System::nanoTime));
    }

    @Bean
    KnownBrowsers knownBrowsers(RateLimitTable table, RandomGenerator random) {
        return new KnownBrowsers(table, random);
    }

    @Bean
    AccountTransactions accountTransactions(DataSource database) {
        return new AccountTransactions(database);
    }

    @Bean
    People people(JdbcClient sql, AccountTransactions transactions) {
        return new People(sql, transactions);
    }

    @Bean
    LostPassword lostPassword(People people, Secrets secrets, Guesses guesses, RandomGenerator random) {
        return new LostPassword(people, secrets, guesses, random);
    }

    @Bean
    Computers computers(JdbcClient sql) {
        return new Computers(sql);
    }

    @Bean
    Visits visits(JdbcClient sql, InstantSource clock, AccountTransactions transactions, ChangeFeed feed) {
        return Visits.following(feed, Thread::startVirtualThread, new StoredSignIns(sql, clock), transactions);
    }

    @Bean
    Secrets secrets(
            People people,
            Computers computers,
            Visits visits,
            PasswordEncoder hashes,
            AccountTransactions transactions) {
        return new Secrets(people, computers, visits, hashes, transactions);
    }

    @Bean
    CurrentPerson currentPerson(ObjectProvider<SecurityContextHolderStrategy> contexts) {
        return new CurrentPerson(strategy(contexts));
    }

    @Bean
    GuestAccounts guestAccounts(People people, Secrets secrets, CurrentPerson current, InstantSource clock) {
        return new GuestAccounts(people, secrets, current, clock);
    }

    @Bean
    Door door(
            ObjectProvider<SecurityContextHolderStrategy> contexts,
            Visits visits,
            Computers computers,
            People people,
            KnownBrowsers browsers,
            RandomGenerator random,
            InstantSource clock,
            Deployment deployment) {
        return new Door(
                strategy(contexts),
                new HttpSessionSecurityContextRepository(),
                visits,
                people,
                new Remembrance(computers, people, random, clock),
                browsers,
                deployment);
    }

    private static SecurityContextHolderStrategy strategy(ObjectProvider<SecurityContextHolderStrategy> contexts) {
        return contexts.getIfUnique(SecurityContextHolder::getContextHolderStrategy);
    }
}
