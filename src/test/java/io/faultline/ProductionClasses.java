package io.faultline;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.Stream;

/// The classes of `src/main`, imported once for all architecture tests of a JVM.
final class ProductionClasses {
    private static WeakReference<JavaClasses> cached = new WeakReference<>(null);

    private ProductionClasses() {}

    /// Returns the classes in these packages and their sub-packages.
    static synchronized JavaClasses in(String... packages) {
        JavaClasses all = cached.get();
        if (all == null) {
            all = new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("io.faultline");
            cached = new WeakReference<>(all);
        }
        return all.that(DescribedPredicate.describe(
                "are in " + List.of(packages),
                (JavaClass type) ->
                        Stream.of(packages).anyMatch(name -> type.getName().startsWith(name + "."))));
    }
}
