package io.faultline.planning.whatif.recovery;

import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfSandbox;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// The RPO of Hyper-V Replica for each frequency, what its link must carry, and the RTO of a host and a site failure.
///
/// @param frequencies the shortest first
/// @param selected    the entered frequency; otherwise the default, unless only the shortest meets the RPO
public record RecoveryAnswer(
        RecoveryCase entered,
        Map<WhatIfOption, String> readings,
        String headline,
        String assumptions,
        List<Check> trace,
        List<FrequencyRpo> frequencies,
        FrequencyRpo selected,
        LinkFigures link,
        FailureRto host,
        FailureRto site)
        implements WhatIfAnswer {

    @Override
    public List<String> details() {
        return RecoveryReport.lines(this);
    }

    @Override
    public ObjectNode json() {
        return RecoveryReport.json(this);
    }

    @Override
    public Optional<WhatIfSandbox> sandbox() {
        return RecoverySandbox.of(this);
    }
}
