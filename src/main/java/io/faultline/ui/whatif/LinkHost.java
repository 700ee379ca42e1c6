package io.faultline.ui.whatif;

import com.vaadin.flow.component.Component;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.ui.workshop.ChangeListeners;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Keeps the values and the disabled rules of a page in its link, and nowhere else.
final class LinkHost implements WhatIfHost {

    private static final WhatIfOption OFF = WhatIfOption.list("off", "", "");

    /// Tells a cleared form from a link without values, which opens the worked example.
    private static final WhatIfOption BLANK = WhatIfOption.text("blank", "", "");

    private final WhatIfTopic topic;
    private final WorkshopServices services;
    private final ChangeListeners listeners = new ChangeListeners();
    private final List<String> unknown;
    private WhatIfValues values;
    private List<String> off;

    LinkHost(WhatIfTopic topic, WhatIfValues parameters, WorkshopServices services) {
        this.topic = topic;
        this.services = services;
        WhatIfQuestion<?> question = topic.question();
        WhatIfValues entered = parameters.only(question.options());
        values = entered.isEmpty() && parameters.get(BLANK).isEmpty() ? question.example() : entered;
        List<String> known = services.advisors().current().library().ids();
        off = parameters.all(OFF).stream().filter(known::contains).distinct().toList();
        Stream<String> otherNames = parameters.without(OFF).without(BLANK).byName().keySet().stream()
                .filter(name -> !entered.byName().containsKey(name) && !name.equals(SandboxDialog.PARAMETER));
        Stream<String> overridden = question.options().stream()
                .filter(option -> !option.repeated())
                .flatMap(option -> entered.all(option).stream()
                        .filter(value -> !value.equals(entered.all(option).getLast()))
                        .map(value -> option.name() + "=" + value));
        unknown = Stream.of(otherNames, parameters.all(OFF).stream().filter(rule -> !known.contains(rule)), overridden)
                .flatMap(names -> names)
                .toList();
    }

    /// Returns the parameters and rule IDs of the opened link that mean nothing on this page or are overridden.
    List<String> unknown() {
        return unknown;
    }

    @Override
    public WhatIfValues values() {
        return values;
    }

    @Override
    public void setValues(WhatIfValues changed) {
        values = changed;
        listeners.notifyChange();
    }

    @Override
    public WhatIfRules rules() {
        return WhatIfRules.of(services.advisors().current()).withOff(off);
    }

    @Override
    public Optional<Consumer<String>> ruleDisabler() {
        return Optional.of(rule -> setOff(Stream.concat(off.stream(), Stream.of(rule))));
    }

    @Override
    public Optional<Consumer<String>> ruleEnabler() {
        return Optional.of(rule -> setOff(off.stream().filter(other -> !other.equals(rule))));
    }

    @Override
    public String address() {
        return "/" + topic.path(values.with(BLANK, values.isEmpty() ? "1" : "").with(OFF, off));
    }

    @Override
    public WorkshopServices services() {
        return services;
    }

    @Override
    public void observe(Component owner, Runnable listener) {
        listeners.observe(owner, listener);
    }

    private void setOff(Stream<String> rules) {
        off = rules.distinct().toList();
        listeners.notifyChange();
    }
}
