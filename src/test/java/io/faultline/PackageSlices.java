package io.faultline;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Assigns classes to slices as `slices().matching(pattern)` does, but once per package. ArchUnit compiles the pattern
/// again for every reference.
@NullMarked
final class PackageSlices implements SliceAssignment {
    private final String pattern;
    private final Map<String, SliceIdentifier> sliceByPackage = new HashMap<>();

    PackageSlices(String pattern) {
        this.pattern = pattern;
    }

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        return sliceByPackage.computeIfAbsent(
                type.getPackageName(),
                name -> PackageMatcher.of(pattern)
                        .match(name)
                        .map(PackageMatcher.TO_GROUPS)
                        .map(SliceIdentifier::of)
                        .orElseGet(SliceIdentifier::ignore));
    }

    @Override
    public String getDescription() {
        return pattern;
    }
}
