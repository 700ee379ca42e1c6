package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Everything that a rule could import or call in the last release still has the same signature.
class ReleasedSignaturesTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/rule-signatures.txt");

    public enum Vendor {
        INTEL
    }

    public record Original(int hosts, List<Vendor> vendors) {}

    public record Extended(int hosts, List<Vendor> vendors, int cores) {
        public Extended(int hosts, List<Vendor> vendors) {
            this(hosts, vendors, 0);
        }
    }

    public record Renamed(int nodes, List<Vendor> vendors) {}

    public record Retyped(long hosts, List<String> vendors) {}

    @Test
    void noReleasedSignatureIsRemovedOrChanged() throws IOException {
        PublicSignatures released = PublicSignatures.parse(Files.readString(RELEASED));
        PublicSignatures current = PublicSignatures.reachableFromRules();

        assertThat(released.byType()).containsKeys("advisor.Need", "advisor.drools.Report", "fabric.vm.VmSpec");
        assertThat(released.missingFrom(current))
                .as("Released rules can use these signatures. Restore them, and add the new ones beside them")
                .isEmpty();
        if (Boolean.getBoolean("faultline.release")) {
            Files.writeString(RELEASED, current.text());
        }
    }

    @Test
    void additionsPass() {
        assertThat(asFact(Original.class).missingFrom(asFact(Extended.class))).isEmpty();
    }

    @Test
    void removedAndRenamedMembersFail() {
        assertThat(asFact(Extended.class).missingFrom(asFact(Original.class)))
                .containsExactly("Fact: cores() int", "Fact: new(int, List<Vendor>, int)");
        assertThat(asFact(Original.class).missingFrom(asFact(Renamed.class))).containsExactly("Fact: hosts() int");
    }

    @Test
    void changedTypesAndTypeArgumentsFail() {
        assertThat(asFact(Original.class).missingFrom(asFact(Retyped.class)))
                .containsExactly(
                        "Fact: hosts() int", "Fact: new(int, List<Vendor>)", "Fact: vendors() List<Vendor>", "Vendor");
    }

    @Test
    void aRemovedConstantOfAnExposedTypeFails() {
        assertThat(PublicSignatures.parse("Vendor\n  AMD\n  INTEL\n").missingFrom(asFact(Original.class)))
                .containsExactly("Vendor: AMD");
    }

    /// Returns the signatures of a record as if it were a version of one type, `Fact`.
    private static PublicSignatures asFact(Class<?> version) {
        return PublicSignatures.parse(PublicSignatures.reachableFrom(List.of(version.getName()))
                .text()
                .replace("advisor.ReleasedSignaturesTest$", "")
                .replace(version.getSimpleName(), "Fact"));
    }
}
