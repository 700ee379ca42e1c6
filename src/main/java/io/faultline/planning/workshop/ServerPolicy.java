package io.faultline.planning.workshop;

import io.faultline.account.person.PersonId;
import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Decides whose advice the policy of `run --policy` applies to. Answer keys never ask for it.
@Component
public final class ServerPolicy {
    private final Optional<PolicyFile> file;
    private final Advisors advisors;
    private final Workbench workbench;

    ServerPolicy(Optional<PolicyFile> file, Advisors advisors, Workbench workbench) {
        this.file = file;
        this.advisors = advisors;
        this.workbench = workbench;
    }

    /// Returns the policy with the current rules; empty if the server has none.
    public Optional<StandardPolicy> find() {
        return file.map(
                content -> new StandardPolicy(content, advisors.current().library()));
    }

    /// Returns whether the policy is suspended for a person, whose advice must agree with an assignment's answer key.
    public boolean isSuspendedFor(PersonId person) {
        return file.isPresent() && workbench.isWorkingOnScenario(person);
    }
}
