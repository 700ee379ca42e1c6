package io.faultline.planning.runbook.rehearse;

import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import java.util.Map;
import java.util.Set;

/// Which scripts of a procedure have had their effects, whatever commands were used. Checks have none.
///
/// @param done    the scripts whose effects were all achieved in the rehearsal
/// @param missing for each script, in order, the effects that are due and have not occurred, as sentences
/// @param blocked the scripts whose effects count only after those of an earlier script, with that script
public record RehearsalProgress(Set<ScriptId> done, Map<ScriptId, String> missing, Map<ScriptId, ScriptId> blocked) {

    public static final RehearsalProgress NONE = new RehearsalProgress(Set.of(), Map.of(), Map.of());
}
