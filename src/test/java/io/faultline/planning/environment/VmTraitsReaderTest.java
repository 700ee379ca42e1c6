package io.faultline.planning.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Workload;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class VmTraitsReaderTest {

    @ParameterizedTest
    @ValueSource(strings = {"wsptstdc01", "PRODDC2", "londc-01", "DC1", "corp-rodc"})
    void aNameSuggestsADomainController(String name) {
        assertThat(suspected(name)).contains(Workload.Kind.DOMAIN_CONTROLLER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"broadcast01", "wspedcapp01", "DC1-web", "oidc01", "sddc01", "adc01", "ctxddc01", "londc"})
    void otherNamesSuggestNothing(String name) {
        assertThat(suspected(name)).isEmpty();
    }

    private static Optional<Workload.Kind> suspected(String name) {
        return VmTraitsReader.read(TestInventories.vm(name, "", 4)).suspectedKind();
    }
}
