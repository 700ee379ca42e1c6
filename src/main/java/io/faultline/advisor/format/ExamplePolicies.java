package io.faultline.advisor.format;

import io.faultline.advisor.OrganizationPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The example policies of the manual.
public final class ExamplePolicies {

    public static final List<OrganizationPolicy> ALL = Stream.of("small-office.yaml", "production.yaml")
            .map(ExamplePolicies::read)
            .toList();

    private ExamplePolicies() {}

    private static OrganizationPolicy read(String name) {
        try (InputStream file = ExamplePolicies.class.getResourceAsStream("/docs/examples/policies/" + name)) {
            String text = new String(Objects.requireNonNull(file, name).readAllBytes(), StandardCharsets.UTF_8);
            return OrganizationPolicyReader.read(name, text).policy();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
