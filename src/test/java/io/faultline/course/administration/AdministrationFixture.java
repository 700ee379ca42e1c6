package io.faultline.course.administration;

import io.faultline.account.access.Oversight;
import io.faultline.course.access.PeriodicJob;
import io.faultline.course.store.CourseTables;
import io.faultline.testing.Wiring;
import org.springframework.boot.DefaultApplicationArguments;

/// Gives tests in other packages the package-private beans of class administration.
public final class AdministrationFixture {

    public static final Class<? extends PeriodicJob> UNDO_EXPIRY = UndoHandlers.class;

    private AdministrationFixture() {}

    /// Creates the first class as a server does at startup, unless there is one.
    public static void createFirstClass(Wiring wiring) {
        wiring.get(FirstClass.class).run(new DefaultApplicationArguments());
    }

    public static Oversight oversight(CourseTables tables) {
        return new ClassOversight(tables);
    }
}
