package io.faultline.ui.lab.storage;

import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.storage.StoragePool;
import io.faultline.pool.VolumePlan;
import io.faultline.ui.lab.forms.WizardDialog;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.NewVolumeWizard;
import io.faultline.ui.lab.words.Chosen;
import java.util.Optional;
import java.util.function.Consumer;

/// The New Volume form beside the pool, with a forecast of the volume's footprint and fault tolerance.
final class NewVolumeDialog {
    private NewVolumeDialog() {}

    /// Creates the dialog for the selected pool.
    ///
    /// @param preview        receives the planned volume; nothing while the form is invalid or closed
    /// @param showsTolerance false while a lab asks the learner to predict which failures a volume tolerates
    static WizardDialog of(Bench bench, Glance glance, Consumer<Optional<VolumePlan>> preview, boolean showsTolerance) {
        FabricState state = glance.view().state();
        StoragePool pool = Chosen.pool(state, bench.selected());
        NewVolumeWizard wizard = new NewVolumeWizard(state, pool.id());
        VolumeForecast forecast = new VolumeForecast(showsTolerance);
        return new WizardDialog(bench, glance, wizard.create())
                .withDetails(forecast)
                .beside(() -> preview.accept(Optional.empty()))
                .onChange(values -> {
                    Optional<VolumePlan> plan = values.isValid() ? Optional.of(wizard.plan(values)) : Optional.empty();
                    plan.ifPresentOrElse(volume -> forecast.show(state, pool, volume), forecast::clear);
                    preview.accept(plan);
                });
    }
}
