package io.faultline.ui.lab.pane;

import io.faultline.fabric.VmId;
import io.faultline.lab.Step;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.time.ExpectedReturns;
import io.faultline.workbench.view.LearnerView;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Takes what it is asked for, and remembers it.
public final class QuietBench implements Bench {
    public final List<String> typed = new ArrayList<>();
    public final List<Step.Panel> opened = new ArrayList<>();
    public final List<String> copied = new ArrayList<>();
    public final List<String> answered = new ArrayList<>();
    public final Map<String, String> drafts = new TreeMap<>();
    public Consumer<Consumer<Boolean>> commit = stored -> stored.accept(true);
    public Optional<String> locked = Optional.empty();
    public Optional<Thing> selected = Optional.empty();
    public LearnerView view = LearnerView.SANDBOX;

    @Override
    public LearnerView view() {
        return view;
    }

    @Override
    public void type(String line) {
        typed.add(line);
    }

    @Override
    public void copy(String line) {
        copied.add(line);
    }

    @Override
    public void answer(String check, String value, Consumer<Boolean> stored) {
        answered.add(check + "=" + value);
        commit.accept(stored);
    }

    @Override
    public void openPanel(Step.Panel panel) {
        opened.add(panel);
    }

    @Override
    public void pass(String check) {}

    @Override
    public String draft(String check) {
        return drafts.getOrDefault(check, "");
    }

    @Override
    public void keepDraft(String check, String typed) {
        drafts.put(check, typed);
    }

    @Override
    public void hint(String step, int number) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> locked() {
        return locked;
    }

    @Override
    public void select(Optional<Thing> thing) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<Thing> selected() {
        return selected;
    }

    @Override
    public Map<VmId, String> expectedReturns(Glance glance) {
        return ExpectedReturns.of(glance.view(), LocalTime.of(10, 0));
    }
}
