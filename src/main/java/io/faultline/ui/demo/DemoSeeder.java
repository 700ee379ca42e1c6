package io.faultline.ui.demo;

import io.faultline.account.DemoAccounts;
import io.faultline.account.FirstInstructor;
import io.faultline.account.person.PersonId;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.ui.course.Desk;
import java.io.IOException;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/// Creates the sample data and prints the links to it. It runs after the first instructor and class were created.
@Order(30)
final class DemoSeeder implements ApplicationRunner {
    private static final int STEPS = SampleAssignment.ALL.size() + 2;

    private final DemoAccounts accounts;
    private final FirstInstructor firstInstructor;
    private final SampleClassSeeder classSeeder;
    private final SampleWorkshopSeeder workshopSeeder;
    private final DemoLinks links;
    private final Environment environment;
    private int step;

    DemoSeeder(
            DemoAccounts accounts,
            FirstInstructor firstInstructor,
            SampleClassSeeder classSeeder,
            SampleWorkshopSeeder workshopSeeder,
            DemoLinks links,
            Environment environment) {
        this.accounts = accounts;
        this.firstInstructor = firstInstructor;
        this.classSeeder = classSeeder;
        this.workshopSeeder = workshopSeeder;
        this.links = links;
        this.environment = environment;
    }

    @Override
    public void run(ApplicationArguments arguments) throws IOException {
        if (links.restore()) {
            return;
        }
        PersonId instructor = firstInstructor.id();
        String password = accounts.assignPassword(instructor);
        var sample = accounts.callAs(instructor, () -> classSeeder.seed(this::printProgress));
        printProgress("Creating the sample workshop");
        WorkshopId workshop = accounts.callAs(instructor, workshopSeeder::seed);

        System.out.printf("%nOpen a link to sign in:%n");
        printLink("Gradebook:", instructor, Desk.path(sample.courseClass(), "grades"));
        printLink("Workshop:", instructor, "/workshops/" + workshop + "/today");
        printLink("Learner:", sample.firstLearner(), "/");
        System.out.printf("Or sign in as instructor with the password %s%n", password);
        System.out.printf(
                "New learners join with the class code %s%n%n",
                sample.courseClass().code());
        links.save();
    }

    private void printProgress(String activity) {
        step++;
        System.out.println("[" + step + "/" + STEPS + "] " + activity);
    }

    private void printLink(String label, PersonId person, String page) {
        String server = environment.resolveRequiredPlaceholders("http://${server.address}:${local.server.port}");
        System.out.printf("  %-10s %s%s%n", label, server, links.create(person, page));
    }
}
