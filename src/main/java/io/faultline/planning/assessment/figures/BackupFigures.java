package io.faultline.planning.assessment.figures;

import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.LARGEST_VM;
import static io.faultline.advisor.ScenarioField.RESTORE_HOSTS;
import static io.faultline.advisor.ScenarioField.RESTORE_RATE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.ActualLayout.HostDetails;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.BackupRestore;
import io.faultline.advisor.facts.PrerequisiteFact;
import io.faultline.advisor.facts.RestoreHosts;
import io.faultline.planning.assessment.check.BackupLoad;
import io.faultline.planning.assessment.check.CheckContext;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.design.GroupFigure;
import io.faultline.planning.design.VmGroup;
import io.faultline.planning.result.verdict.RecoveryEstimate;
import java.util.function.Predicate;

/// Calculates what off-site backup needs: a link, hosts to restore to and a restore rate.
final class BackupFigures {

    private final CheckContext context;

    private BackupFigures(CheckContext context) {
        this.context = context;
    }

    static void addTo(DesignFigures figures) {
        new BackupFigures(figures.context).calculate(figures);
    }

    private void calculate(DesignFigures figures) {
        Predicate<Requirement> scope = requirement -> requirement.uses(Technology.BACKUP);
        if (context.any(scope)) {
            figures.add(hosts(), scope);
            figures.add(BackupLoad.of(context), scope);
            figures.add(restore(figures.estimator().restore()), scope);
            if (BackupLoad.usesWanLink(context) && context.any(Requirement::usesSecondSite)) {
                figures.add(
                        new PrerequisiteFact.SharedBackupLink(context.values.get(ScenarioField.BETWEEN_SITES)),
                        Requirement::usesSecondSite);
            }
        }
    }

    private RestoreHosts hosts() {
        GroupFigure.Total memory =
                context.design.totals().memory(group -> group.technologies().containsKey(Need.SITE_DISASTER));
        boolean possible = !context.values.isNo(SECOND_SITE) && !context.values.isNo(SECOND_SITE_CAPACITY);
        boolean sized = possible
                && context.values.isStated(SECOND_SITE_HOSTS)
                && context.values.isStated(SECOND_SITE_HOST_MEMORY)
                && memory.complete();
        boolean stated = !sized
                && context.values.isYes(SECOND_SITE)
                && context.values.given().told(SECOND_SITE_CAPACITY) == Told.YES;
        long perHost = sized
                ? Math.max(
                        0,
                        context.values.get(SECOND_SITE_HOST_MEMORY)
                                - context.values.stated().hostReserveBytes(context.limits))
                : 0;
        long residents = context.design.layout().hosts().values().stream()
                .mapToLong(HostDetails::residentBytes)
                .sum();
        return new RestoreHosts(
                context.values.isYes(RESTORE_HOSTS) || stated,
                sized ? Math.max(0, perHost * context.values.get(SECOND_SITE_HOSTS) - residents) : 0,
                context.grown(memory.amount()),
                perHost,
                context.values.get(LARGEST_VM));
    }

    /// The restore hosts are taken to have the network of the primary site, and to be as many unless they are stated.
    private BackupRestore restore(RecoveryEstimate.Part restore) {
        long bytes = context.diskBytes(VmGroup::usesBackup);
        long seconds = restore.assumed() ? 0 : Math.max(1, restore.length().toSeconds());
        int atSecondSite = context.values.count(SECOND_SITE_HOSTS);
        int hosts = Math.max(
                atSecondSite,
                atSecondSite == 0 || context.values.isYes(RESTORE_HOSTS) ? context.values.count(HOSTS) : 0);
        return new BackupRestore(
                bytes,
                seconds,
                seconds == 0 ? 0 : Math.ceilDiv(bytes, seconds),
                context.stated(RESTORE_RATE),
                hosts * (context.stated(STORAGE_NETWORK) / Byte.SIZE));
    }
}
