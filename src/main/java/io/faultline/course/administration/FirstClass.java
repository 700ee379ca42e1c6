package io.faultline.course.administration;

import io.faultline.account.FirstInstructor;
import io.faultline.course.store.CourseTables;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Makes a course with one class on first start, so that a stranger can join within a minute, and prints its code.
/// A join code is written on blackboards: it is no secret, and each start prints it while it admits anyone.
@Component
@Order(20)
final class FirstClass implements ApplicationRunner {

    private static final Logger LOG = LoggerFactory.getLogger(FirstClass.class);

    private final CourseTables tables;
    private final FirstInstructor instructor;
    private final TransactionOperations transactions;
    private final RandomGenerator random;
    private final InstantSource clock;

    FirstClass(
            CourseTables tables,
            FirstInstructor instructor,
            TransactionOperations transactions,
            RandomGenerator random,
            InstantSource clock) {
        this.tables = tables;
        this.instructor = instructor;
        this.transactions = transactions;
        this.random = random;
        this.clock = clock;
    }

    @Override
    public void run(ApplicationArguments arguments) {
        var owner = instructor.id();
        if (tables.coursesOf(owner).isEmpty()) {
            transactions.executeWithoutResult(_ -> tables.addFirstCourse(owner, clock.instant())
                    .ifPresent(course ->
                            tables.addClass(course.id(), "First class", tables.freshCode(random), clock.instant())));
        }
        tables.classesTaughtBy(owner).stream()
                .filter(one -> one.isOpen() && !one.rosterOnly())
                .findFirst()
                .ifPresent(first -> LOG.info("Learners join “{}” with the class code {}", first.name(), first.code()));
    }
}
